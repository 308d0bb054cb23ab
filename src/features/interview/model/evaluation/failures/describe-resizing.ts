import { catalog } from "#library/catalog.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { recommendInstances } from "#src/core/engine/sizing/sizing-policy.ts";
import { componentState } from "#src/core/results/component-state.ts";
import { joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { formatCount, formatRateOf } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import type { AnalyzedDesign } from "../analyzed-design.ts";
import { namesOf } from "../node-queries.ts";

interface Undersized {
  readonly demandPerSecond: number;
  /** The capacity of one instance, as drawn. */
  readonly capacityPerSecond: number;
  readonly neededInstances: number;
}

/** Returns null unless a typed single instance serves its load only because the analysis gave it a larger machine. */
export function findUndersized({ design, report, sketch }: AnalyzedDesign, id: string): Undersized | null {
  if (!sketch?.singleIds.has(id) || sketch.scaling.get(id) === "fixed") return null;
  const [capacityPerSecond, sizedPerSecond] = [sketch.drawn, design].map(({ nodes }) => {
    const node = nodes.get(id);
    const kind = node && catalog.get(node.kind);
    return kind?.check(node?.settings).length === 0 ? kind.serving(node?.settings)?.capacityPerSecond : undefined;
  });
  const row = itemById(report.nodes, id);
  if (
    !row ||
    !capacityPerSecond ||
    !sizedPerSecond ||
    userSettings(sketch.drawn.nodes.get(id) ?? {})["instances"] !== 1
  )
    return null;
  const utilization = ((row.demandUtilization ?? 0) * sizedPerSecond) / capacityPerSecond;
  const isOverloaded = componentState({ utilization }) === "overloaded";
  if (!isOverloaded || sizedPerSecond <= capacityPerSecond) return null;
  return { demandPerSecond: row.demandPerSecond, capacityPerSecond, neededInstances: recommendInstances(utilization) };
}

/** Returns sentences about the typed sizes that the analysis raised, or "" if it raised none. */
export function describeResizing(analyzed: AnalyzedDesign, ids: Iterable<string>): string {
  const { design, sketch } = analyzed;
  const distinctIds = unique([...ids]);
  const raised = distinctIds.flatMap((id) => {
    const typed = Number(userSettings(sketch?.drawn.nodes.get(id) ?? {})["instances"]);
    const used = Number(design.nodes.get(id)?.settings?.["instances"]);
    return used > typed ? `${nodeName(design, id)} from ${formatCount(typed)} to ${formatCount(used)}` : [];
  });
  const counts =
    raised.length > 0 && `To handle normal peak load, the analysis raises the instances of ${joinWithAnd(raised)}.`;
  return joinNonEmpty([counts, ...distinctIds.map((id) => describeUndersized(analyzed, id))], " ");
}

/** Names the components whose typed size the analysis raised. Returns null if there are none. */
export function nameResized(analyzed: AnalyzedDesign): string | null {
  const { design } = analyzed;
  const resized = [...design.nodes.keys()].filter((id) => describeResizing(analyzed, [id]) !== "");
  return resized.length === 0 ? null : namesOf(design, resized);
}

function describeUndersized(analyzed: AnalyzedDesign, id: string): string {
  const size = findUndersized(analyzed, id);
  if (size === null) return "";
  const load = `gets ${formatRateOf(size.demandPerSecond)}, and its one instance handles ${formatRateOf(size.capacityPerSecond)}`;
  const fix = `It needs ${formatCount(size.neededInstances)} instances, or the larger machine that the analysis assumes.`;
  return `${nodeName(analyzed.design, id)} ${load}. ${fix}`;
}
