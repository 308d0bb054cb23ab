import { catalog } from "#library/catalog.ts";
import { rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import { setEdgeSetting } from "#src/core/design/commands/set-edge-setting.ts";
import type { Command, Design, DesignEdge, JsonValue, Settings } from "#src/core/design/document.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { confirmGuesses } from "#src/core/design/guesses.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { journeySteps } from "#src/core/metrics/journey-steps.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { succeed } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";

export interface ConnectionEdit {
  readonly action: "add" | "remove";
  readonly edgeId: string;
  readonly settings: Settings;
  /** IDs of the components whose outgoing traffic must stay as it is, because other journeys use them. */
  readonly sharedNodeIds: readonly string[];
}

export type ConnectionToggle = ConnectionEdit | { readonly action: null; readonly reason: string };

/**
 * Plans adding a connection to a journey, or removing it if the journey already uses it. If neither is possible, returns
 * the reason. `report` must include the journeys' flows.
 */
export function planConnectionToggle(
  design: Design,
  report: Pick<AnalysisReport, "journeys" | "edges">,
  journeyId: string,
  edgeId: string,
): ConnectionToggle {
  const reject = (reason: string): ConnectionToggle => ({ action: null, reason });
  const paths = new Map(report.journeys.flatMap(({ id, flow }) => (flow ? [[id, journeySteps(flow)] as const] : [])));
  const [edge, journey, path] = [design.edges.get(edgeId), design.journeys.get(journeyId), paths.get(journeyId)];
  if (edge?.drawnOnly === true) return reject("This connection is display-only, so it carries no traffic.");
  const edgeReport = report.edges.find(({ id }) => id === edgeId);
  if (!edge || !journey || !path || !edgeReport) return reject("The analysis hasn't finished yet.");
  if (edgeReport.mode === "replication") return reject("Replication carries every write, whatever its journey.");

  const { calls = 1, weight, condition: setCondition } = edgeSettingsOf(edge);
  const counts = new Map(
    [...design.journeys.keys()].map((id) => [id, typeof calls === "number" ? calls : countOf(calls, id)]),
  );
  const others = [...paths].filter(([id]) => id !== journeyId);
  const sharedNodeIds = [...new Set([edge.source, ...others.flatMap(([, { nodeIds }]) => [...nodeIds])])];
  if (path.edgeIds.has(edgeId))
    return { action: "remove", edgeId, sharedNodeIds, settings: { calls: callsOf(counts.set(journeyId, 0)) } };

  const [name, source] = [journeyName(design, journeyId), nodeName(design, edge.source)];
  const [condition, cacheId = ""] = edgeReport.condition.split(" of ");
  const { operation = "read" } = journey;
  if (!path.nodeIds.has(edge.source)) return reject(`${name} doesn't reach ${source} yet.`);
  if (condition === "fallback") return reject("This fallback is used only if another call fails.");
  if (weight === 0) return reject("This connection has a weight of 0, so it gets no traffic.");
  if ((edgeSettingsOf(edge).operation ?? operation) === "write" && !acceptsWrites(design, edge.target))
    return reject(`${nodeName(design, edge.target)} doesn't take writes.`);
  const count = counts.get(journeyId) ?? 0;
  const needsCache = setCondition === "hit" || (setCondition === "miss" && operation === "read");
  if (needsCache && (count > 0 || operation === "write" || !path.nodeIds.has(cacheId)))
    return reject(`This connection is used only on a cache ${setCondition}, which ${name} never has.`);
  const isFiltered = (condition === "read" || condition === "write") && (count > 0 || condition !== operation);
  if (count > 0 && !isFiltered) return reject(`The settings of ${source} make ${name} skip this connection.`);

  counts.set(journeyId, count > 0 ? count : 1);
  if (!isFiltered) return { action: "add", edgeId, sharedNodeIds, settings: { calls: callsOf(counts) } };
  // Lifting "reads only" or "writes only" must not let in the other journeys that it excluded.
  for (const [id, { edgeIds, nodeIds }] of others) {
    const isExcluded = nodeIds.has(edge.source) || (design.journeys.get(id)?.operation ?? "read") !== condition;
    if (isExcluded && !edgeIds.has(edgeId)) counts.set(id, 0);
  }
  return { action: "add", edgeId, sharedNodeIds, settings: { condition: "always", calls: callsOf(counts) } };
}

function countOf(calls: Readonly<Record<string, number>>, journeyId: string): number {
  return Object.hasOwn(calls, journeyId) ? (calls[journeyId] ?? 0) : 0;
}

/** Returns the `calls` setting: one number if all journeys make the same calls, so that new journeys do too. */
function callsOf(counts: ReadonlyMap<string, number>): JsonValue {
  const [first = 0, ...rest] = counts.values();
  if (first > 0 && rest.every((count) => count === first)) return first;
  return Object.fromEntries([...counts].filter(([, count]) => count > 0));
}

function acceptsWrites({ nodes }: Design, id: string): boolean {
  const node = nodes.get(id);
  const kind = catalog.get(node?.kind ?? "");
  if (kind?.role === "cache") return kind.edges(node?.settings ?? {}).writes !== "around";
  return kind?.role !== "replica";
}

/** Settings that have the same effect as leaving them unset, but stop inference from guessing. */
const neutralSettings: Settings = { condition: "always", calls: 1, weight: 1, batch: 1 };
/** Pinning one connection can change the guesses downstream of it, so repeat up to this many times. */
const maxRounds = 8;

/** Applies a planned edit as confirmed values. It also confirms any guess whose change would reroute other journeys. */
export const applyConnectionEdit: Command<ConnectionEdit> = (design, { edgeId, settings, sharedNodeIds }) => {
  const edge = design.edges.get(edgeId);
  if (edge === undefined) return rejectUnknownId("edges", edgeId);
  let current = withEdges(design, [confirmAll(edge)]);
  for (const [key, value] of Object.entries(settings)) {
    const outcome = setEdgeSetting(current, { id: edgeId, key, value });
    if (!outcome.ok) return outcome;
    current = outcome.value;
  }
  const shared = new Set(sharedNodeIds);
  for (let round = 0; round < maxRounds; round += 1) {
    const inferred = inferTraffic(current);
    const pinned = [...current.edges.values()].flatMap((before) => {
      const after = inferred.edges.get(before.id);
      if (after === undefined || !shared.has(before.source) || sameJson(after.settings, before.settings)) return [];
      const neutral = Object.entries(neutralSettings).filter(([key]) => after.guessed?.[key] !== undefined);
      return [{ ...confirmAll(before), settings: { ...Object.fromEntries(neutral), ...before.settings } }];
    });
    if (pinned.length === 0) return succeed(inferred);
    current = withEdges(current, pinned);
  }
  return succeed(inferTraffic(current));
};

function confirmAll(edge: DesignEdge): DesignEdge {
  return confirmGuesses(edge, Object.keys(edge.guessed ?? {}));
}

function withEdges(design: Design, edges: readonly DesignEdge[]): Design {
  return { ...design, edges: new Map([...design.edges, ...edges.map((edge) => [edge.id, edge] as const)]) };
}
