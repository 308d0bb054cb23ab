import { nodeCaption } from "#src/analysis/appearance/node-appearance.ts";
import { drawnReaders, withoutReplacedStandbys } from "#src/analysis/compile/resolve/replica-topology.ts";
import { describeRejections, essentialLimits, type LimitRow, limitRows } from "#src/analysis/metrics/limit-rows.ts";
import { chartedJourneys } from "#src/analysis/metrics/rank-journeys.ts";
import { isVendorScaled, saturatingResource } from "#src/analysis/metrics/text/resource-text.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { formatCount, formatUtilization } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { required } from "#src/core/util/required.ts";
import { type Blocks, type Cell, caption, heading, sizedTable } from "../document.ts";
import { groupIdenticalNodes } from "../group-identical-nodes.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";
import { nodeAnchors } from "../report-diagram.ts";
import { loadTones } from "../tables/data-table.ts";
import { limitCell, loadColumnsOf } from "../tables/limit-table.ts";

/** Enough components to fill the table after identical ones are merged. */
const maxCandidates = 200;

/** Shows the table of limits, with each component's size and utilization. Identical components share a row. */
export function limitSection(context: ReportContext, limit: RowLimit): Blocks {
  const { design, report, curve } = context;
  const all = limitRows(design, report);
  const essential = essentialLimits(all, curve === undefined ? [] : chartedJourneys(context));
  const rows = all.filter((row, index) => index < maxCandidates || essential.includes(row));
  const groups = groupIdenticalNodes(
    rows.map((row, index) => {
      const { members, id, ...metrics } = row;
      return { ...metrics, ...describeComponent(context, row), id: String(index) };
    }),
  ).map(({ name, row, all: alike }) => ({
    ...row,
    name,
    limits: alike.map(({ id }) => required(rows[Number(id)], "limit")),
  }));
  const shown = groups
    .filter(({ limits }, index) => index < limit(6) || limits.some((row) => essential.includes(row)))
    .map(({ limits, ...group }) => ({ ...group, members: limits.flatMap(({ members }) => members), limits }));
  const [first] = shown;
  if (first === undefined) return [];
  const loadColumns = loadColumnsOf(report, shown);
  const anchorOf = nodeAnchors(design);
  const anchors = shown.map(({ members }) => members.flatMap((id) => anchorOf.get(ownerId(id)) ?? []));
  return [
    heading(2, "Limits"),
    ...sizedTable(
      [
        ["Limit", 135],
        ["Size", 108],
        ["Utilization", 88, "number"],
        ...Object.keys(loadColumns(first)).map((title) => [title, 78, "number"] as const),
        ["Instances needed", 62, "number"],
      ],
      shown.map((row) => [
        limitCell({ ...row, name: row.resource === null ? row.name : `${row.name}: ${row.resource}` }),
        row.size,
        utilizationCell(row),
        ...Object.values(loadColumns(row)),
        row.needed,
      ]),
    ).map((block) => ({ ...block, anchors })),
    ...caption(
      "Each rate is the design's total traffic when it reaches that limit.",
      describeRejections(
        design,
        report,
        shown.flatMap(({ limits }) => limits),
      ),
      shown.some(({ needed }) => needed !== "")
        ? `The needed instances keep utilization within ${formatUtilization(utilizationTarget)}, and include any spares for a failure.`
        : "",
    ),
  ];
}

interface ComponentCells {
  readonly resource: string | null;
  readonly size: string;
  readonly needed: string;
}

function describeComponent(
  { design, catalog, report }: ReportContext,
  { id, members, usage }: LimitRow,
): ComponentCells {
  const record = design.nodes.get(ownerId(id));
  const kind = catalog.get(record?.kind ?? "");
  if (usage === null || record === undefined || kind === undefined) return { resource: null, size: "", needed: "" };
  const { instances = null, instancesNeeded = null, instancesRecommended } = itemById(report.nodes, id) ?? {};
  const size = nodeCaption(withoutReplacedStandbys(record, drawnReaders(design, catalog, record.id)), kind, instances);
  const needsMore = !isVendorScaled(record) && (instancesNeeded ?? 0) > (instances ?? Number.POSITIVE_INFINITY);
  return {
    resource: saturatingResource(report, id),
    size: members.length > 1 && size !== "" ? `${size} each` : size,
    needed: needsMore ? formatCount(instancesRecommended ?? instancesNeeded) : "",
  };
}

function utilizationCell({ usage }: LimitRow): Cell {
  if (usage === null) return "";
  const { utilization, state, isBlocked } = usage;
  return { text: isBlocked ? "Blocked" : formatUtilization(utilization), meter: utilization, tone: loadTones[state] };
}
