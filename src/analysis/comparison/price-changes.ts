import { costsByElement } from "#src/analysis/metrics/cost-text.ts";
import type { Design } from "#src/core/design/document.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { descending, sumBy } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { costRowRounding, estimateDigits } from "#src/core/util/precision.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { ComparedVersion } from "./compared-version.ts";
import type { ChangeLine } from "./design-change.ts";
import type { PricedChange } from "./option-comparison.ts";

interface PricedVersion {
  readonly design: Design;
  readonly report: AnalysisReport;
}

interface CostChange {
  readonly id: string;
  readonly name: string;
  monthlyCost: number;
}

/** Further indirect costs share one line. */
const maxIndirectLines = 3;

const toCents = (dollars: number): number => Math.round(100 * dollars) / 100;

/**
 * Gives each change the cost of the components and connections that it edits, and adds lines for the others whose cost
 * follows. Each line is rounded like a row of the Cost tab.
 */
export function priceChanges(
  lines: readonly ChangeLine[],
  { design: earlier, report: earlierReport }: ComparedVersion,
  { design: later, report: laterReport }: ComparedVersion,
): readonly PricedChange[] {
  if (earlierReport === null || laterReport === null) return lines.map((line) => ({ ...line, monthlyCost: null }));
  const before = { design: earlier, report: earlierReport };
  const after = { design: later, report: laterReport };
  const costs = findCostChanges(before, after);
  const byLine = Map.groupBy(costs, ({ id }) => findCause(id, lines, earlier, later));
  const direct = lines.map((line): PricedChange => {
    const own = byLine.get(line);
    return { ...line, monthlyCost: own === undefined ? null : totalOf(own) };
  });
  const indirect = describeIndirectCosts(byLine.get(undefined) ?? [], before, after);
  return roundCosts([...direct, ...indirect]);
}

const totalOf = (items: readonly Pick<PricedChange, "monthlyCost">[]): number =>
  sumBy(items, ({ monthlyCost }) => monthlyCost ?? 0);

/** Returns the components and connections whose cost differs, largest difference first. */
function findCostChanges(before: PricedVersion, after: PricedVersion): readonly CostChange[] {
  const changes = new Map<string, CostChange>();
  function add({ design, report }: PricedVersion, sign: number): void {
    for (const { id, of, name, monthlyCost } of costsByElement(design, report)) {
      const owner = of === "node" ? ownerId(id) : id;
      changes.getOrInsertComputed(owner, () => ({ id: owner, name, monthlyCost: 0 })).monthlyCost += sign * monthlyCost;
    }
  }
  add(after, 1);
  add(before, -1);
  return [...changes.values()]
    .filter(({ monthlyCost }) => toCents(monthlyCost) !== 0)
    .sort(descending(({ monthlyCost }) => Math.abs(monthlyCost)));
}

/** Returns the line that edits an element. A rename or a move isn't the cause of a different cost. */
function findCause(id: string, lines: readonly ChangeLine[], before: Design, after: Design): ChangeLine | undefined {
  const lineOf = (element: string) => lines.find(({ elementIds }) => elementIds.includes(element));
  const pricedFields = ({ nodes, edges }: Design): unknown => {
    const node = nodes.get(id);
    if (node !== undefined) return [node.kind, node.settings ?? {}, node.monthlyCost ?? null, node.parent ?? null];
    const edge = edges.get(id);
    return edge === undefined ? null : [edge.source, edge.target, edge.settings ?? {}];
  };
  if (sameJson(pricedFields(before), pricedFields(after))) return undefined;
  // The connections of an added or removed component have no line of their own.
  const { source = "", target = "" } = after.edges.get(id) ?? before.edges.get(id) ?? {};
  const end = [target, source].find((node) => before.nodes.has(node) !== after.nodes.has(node));
  return lineOf(id) ?? lineOf(end ?? "");
}

function describeIndirectCosts(
  costs: readonly CostChange[],
  before: PricedVersion,
  after: PricedVersion,
): readonly PricedChange[] {
  const namedCount = costs.length > maxIndirectLines ? maxIndirectLines - 1 : maxIndirectLines;
  const named = costs.slice(0, namedCount).map(({ id, name, monthlyCost }): PricedChange => {
    const [from, to] = [before, after].map(({ report }) => itemById(report.nodes, id)?.instances);
    const effect =
      from && to && from !== to
        ? `${name}: ${formatCount(from)} → ${formatCount(to)} instances`
        : `${name} costs ${monthlyCost > 0 ? "more" : "less"}`;
    return { changeType: "changed", text: `As a result, ${effect}`, elementIds: [id], monthlyCost };
  });
  const others = costs.slice(namedCount);
  if (others.length === 0) return named;
  const text = `As a result, ${others.length} other costs change`;
  return [...named, { changeType: "changed", text, elementIds: [], monthlyCost: totalOf(others) }];
}

function roundCosts(changes: readonly PricedChange[]): readonly PricedChange[] {
  const costs = changes.flatMap(({ monthlyCost }) => monthlyCost ?? []);
  const round = costRowRounding(costs, estimateDigits);
  return changes.map((change) => ({ ...change, monthlyCost: change.monthlyCost && round(change.monthlyCost) }));
}
