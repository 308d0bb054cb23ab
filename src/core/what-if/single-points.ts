import type { PreparedAnalysis } from "#src/core/compile/analyze.ts";
import type { ResolvedDesign } from "#src/core/compile/resolve/resolved-design.ts";
import { runsInZones } from "#src/core/compile/resolve/zone-placement.ts";
import { failsRequests } from "./format-what-if.ts";
import type { Consequence } from "./outage-impact-types.ts";
import { nodeWaitsFor } from "./waits-for.ts";

/** Whether a provider runs the component on machines that the user doesn't choose, and so can't make redundant. */
export function isProviderRun({ nodeById }: ResolvedDesign, id: string): boolean {
  const node = nodeById.get(id);
  return node !== undefined && !node.kind.isContainer && (node.kind.role === "external" || !runsInZones(node));
}

/** Whether the user could give the component a spare instance, and hasn't. */
export function lacksSpare(resolved: ResolvedDesign, id: string): boolean {
  const node = resolved.nodeById.get(id);
  if (node === undefined || node.kind.isContainer || isProviderRun(resolved, id)) return false;
  const { units, unitsNeeded, mttrMinutes } = node.kind.reliability(node.rawSettings);
  return units <= unitsNeeded && mttrMinutes > 0;
}

/** Whether an outage fails no requests, but stops consumers until the repair for lack of a spare, not of capacity. */
export function stallsWork(analysis: PreparedAnalysis, consequence: Consequence): boolean {
  const { loss, backlogs, saturated } = consequence;
  const overloadAt = new Map(saturated.map(({ node, growthPerSecond }) => [node, growthPerSecond]));
  const stalled = backlogs.filter(
    ({ node, growthPerSecond }) =>
      growthPerSecond > 1.01 * (overloadAt.get(node) ?? 0) && nodeWaitsFor(analysis, node, loss.target),
  );
  const overloadsOthers = saturated.some(({ node }) => !stalled.some((backlog) => backlog.node === node));
  const isStalled = stalled.length > 0 && !overloadsOthers && !failsRequests(consequence);
  return isStalled && loss.isLeast && lacksSpare(analysis.compiled.resolved, loss.target);
}
