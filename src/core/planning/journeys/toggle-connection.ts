import { catalog } from "#library/catalog.ts";
import { rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import { setEdgeSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design, DesignEdge, Journey, JsonValue, Settings } from "#src/core/design/document.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { confirmGuesses, type Guessable } from "#src/core/design/guesses.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { callsFrom, kindOfNode } from "#src/core/design/queries.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { type JourneySteps, journeySteps } from "#src/core/metrics/journey-steps.ts";
import type { RoutingReport } from "#src/core/results/journey-flow-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { succeed } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";

export interface ConnectionEdit {
  readonly action: "add" | "remove";
  /** The settings to store, by edge ID. A router's other connections can need changes to keep their traffic. */
  readonly settingsByEdge: ReadonlyMap<string, Settings>;
  /** IDs of the components whose outgoing traffic must stay as it is, because other journeys use them. */
  readonly sharedNodeIds: readonly string[];
}

export type ConnectionToggle = ConnectionEdit | { readonly action: null; readonly reason: string };

type Paths = ReadonlyMap<string, JourneySteps>;

/**
 * Plans adding a connection to a journey, or removing it if the journey already uses it. If neither is possible, returns
 * the reason. `report` must include the journeys' flows.
 */
export function planConnectionToggle(
  design: Design,
  report: RoutingReport,
  journeyId: string,
  edgeId: string,
): ConnectionToggle {
  const reject = (reason: string): ConnectionToggle => ({ action: null, reason });
  const paths = new Map(report.journeys.flatMap(({ id, flow }) => (flow ? [[id, journeySteps(flow)] as const] : [])));
  const [edge, journey, path] = [design.edges.get(edgeId), design.journeys.get(journeyId), paths.get(journeyId)];
  if (edge?.drawnOnly === true) return reject("This connection is display-only, so it carries no traffic.");
  const edgeReport = itemById(report.edges, edgeId);
  if (!edge || !journey || !path || !edgeReport) return reject("The analysis hasn't finished yet.");
  if (edgeReport.mode === "replication") return reject("Replication carries the writes of every journey.");

  const action = path.edgeIds.has(edgeId) ? "remove" : "add";
  const peers = routerPeersOf(design, edge);
  const counts = callCounts(design, edge);
  const count = counts.get(journeyId) ?? 0;
  const { condition } = edgeReport;
  const isFiltered =
    action === "add" &&
    (condition === "read" || condition === "write") &&
    (count > 0 || condition !== (journey.operation ?? "read"));
  if (action === "add") {
    const reason = findObstacle(design, journey, path, edge, condition);
    if (reason !== null) return reject(reason);
    if (count > 0 && !isFiltered && !peers.some(listsJourneys))
      return reject(`The settings of ${nodeName(design, edge.source)} make this journey skip the connection.`);
  }

  const others = new Map([...paths].filter(([id]) => id !== journeyId));
  if (isFiltered || peers.length > 0) excludeNonUsers(counts, others, edge);
  // Lifting "reads only" or "writes only" must not let in the other journeys that it excluded.
  if (isFiltered)
    for (const { id, operation = "read" } of design.journeys.values()) {
      if (operation !== condition && others.get(id)?.edgeIds.has(edgeId) === false) counts.set(id, 0);
    }
  counts.set(journeyId, action === "remove" ? 0 : count || 1);
  const calls = (peers.some(listsJourneys) ? null : sharedCount(counts)) ?? listOf(counts);
  const settingsByEdge = new Map<string, Settings>([[edgeId, { ...(isFiltered && { condition: "always" }), calls }]]);
  // Some routers prefer a connection that lists a journey. If journeys share their requests between this connection and
  // another, that one must list them too.
  for (const peer of typeof calls === "number" || listsJourneys(edge) ? [] : peers) {
    const isShared = [...others.values()].some(({ edgeIds }) => edgeIds.has(edgeId) && edgeIds.has(peer.id));
    if (isShared && !listsJourneys(peer))
      settingsByEdge.set(peer.id, { calls: listOf(excludeNonUsers(callCounts(design, peer), paths, peer)) });
  }
  const sharedNodeIds = unique([edge.source, ...[...others.values()].flatMap(({ nodeIds }) => [...nodeIds])]);
  return { action, settingsByEdge, sharedNodeIds };
}

/** Returns the reason that no call count can make a journey use a connection, or null if there is none. */
function findObstacle(
  design: Design,
  { id, operation = "read" }: Journey,
  path: JourneySteps,
  edge: DesignEdge,
  reportedCondition: string,
): string | null {
  const name = journeyName(design, id);
  const settings = edgeSettingsOf(edge);
  const [condition, cacheId = ""] = reportedCondition.split(" of ");
  if (!path.nodeIds.has(edge.source)) return `${name} doesn't reach ${nodeName(design, edge.source)} yet.`;
  if (condition === "fallback") return "This fallback is used only if another call fails.";
  if (settings.weight === 0) return "This connection has a weight of 0, so it gets no traffic.";
  if ((settings.operation ?? operation) === "write" && !acceptsWrites(design, edge.target))
    return `${nodeName(design, edge.target)} doesn't take writes.`;
  const readsCache = operation === "read" && path.nodeIds.has(cacheId);
  const needsCache = settings.condition === "hit" || (settings.condition === "miss" && operation === "read");
  return needsCache && !readsCache ? `This connection needs a cache ${condition}, and ${name} reads no cache.` : null;
}

/** Returns the other calls of a connection's source, if it's a router. */
function routerPeersOf(design: Design, edge: DesignEdge): readonly DesignEdge[] {
  if (kindOfNode(design, catalog, edge.source)?.role !== "router") return [];
  return callsFrom(design, edge.source).filter(({ id }) => id !== edge.id);
}

function listsJourneys({ settings }: DesignEdge): boolean {
  return isPlainRecord(settings?.["calls"]);
}

/** Returns a connection's calls per request, by journey ID. */
function callCounts({ journeys }: Design, edge: DesignEdge): Map<string, number> {
  const { calls = 1 } = edgeSettingsOf(edge);
  const countOf = (id: string): number =>
    typeof calls === "number" ? calls : Object.hasOwn(calls, id) ? (calls[id] ?? 0) : 0;
  return new Map([...journeys.keys()].map((id) => [id, countOf(id)]));
}

/** Sets the count to 0 for each journey that reaches the connection but doesn't use it. */
function excludeNonUsers(counts: Map<string, number>, paths: Paths, edge: DesignEdge): Map<string, number> {
  for (const [id, { nodeIds, edgeIds }] of paths)
    if (nodeIds.has(edge.source) && !edgeIds.has(edge.id)) counts.set(id, 0);
  return counts;
}

/** Returns the count if it's the same for all journeys. Storing one number makes it apply to new journeys too. */
function sharedCount(counts: ReadonlyMap<string, number>): number | null {
  const [first = 0, ...rest] = counts.values();
  return first > 0 && rest.every((count) => count === first) ? first : null;
}

function listOf(counts: ReadonlyMap<string, number>): JsonValue {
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
export const applyConnectionEdit: Command<ConnectionEdit> = (design, { settingsByEdge, sharedNodeIds }) => {
  // A guessed write journey would disappear with the last connection that treats writes differently.
  let current: Design = {
    ...design,
    journeys: new Map([...design.journeys].map(([id, item]) => [id, confirmAll(item)])),
  };
  for (const [id, settings] of settingsByEdge) {
    const edge = current.edges.get(id);
    if (edge === undefined) return rejectUnknownId("edges", id);
    current = withEdges(current, [confirmAll(edge)]);
    for (const [key, value] of Object.entries(settings)) {
      const outcome = setEdgeSetting(current, { id, key, value });
      if (!outcome.ok) return outcome;
      current = outcome.value;
    }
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

function confirmAll<Item extends Guessable>(record: Item): Item {
  return confirmGuesses(record, Object.keys(record.guessed ?? {}));
}

function withEdges(design: Design, edges: readonly DesignEdge[]): Design {
  return { ...design, edges: new Map([...design.edges, ...edges.map((edge) => [edge.id, edge] as const)]) };
}
