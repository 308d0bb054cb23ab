import { catalog } from "#library/catalog.ts";
import { isLabeledSynchronous, leadsToStandby } from "#src/analysis/inference/names/role-hints.ts";
import { hasTrait } from "#src/analysis/inference/traits/traits.ts";
import { unlimitedRate } from "#src/core/component-api/captions.ts";
import type { Design, DesignEdge, DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import { confirmGuesses, factRule, userSettings } from "#src/core/design/guesses.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { filterKeys, mapValues } from "#src/core/util/collections.ts";
import { mapNodes } from "../../questions/map-design.ts";
import { categoryOf, isIn } from "../node-queries.ts";
import { fillsAny, hasReplica, isDistributedDatabase, isPartitioned } from "../roles/shared-roles.ts";
import type { JourneyPath } from "../sketch-reading.ts";
import { passesThrough } from "./find-flaws.ts";

/**
 * How a component grows with its load:
 * - `elastic`: a provider scales it.
 * - `scaled`: it gets as much capacity as its load needs.
 * - `fixed`: it's one machine, as large as they commonly come.
 */
export type Scaling = "elastic" | "scaled" | "fixed";

export interface AssumedDesign {
  readonly design: Design;
  readonly scaling: ReadonlyMap<string, Scaling>;
  /** IDs of the components that the diagram leaves without a second instance or a replica. */
  readonly singleIds: ReadonlySet<string>;
}

/** Rules of thumb for the largest single machine. They're estimates, on the generous side. */
const largestPrimary: Settings = { capacityPerSecond: 25_000, writeWork: 2.5 };
const largestServer: Settings = { capacityPerSecond: 5000 };

const managedKinds: ReadonlySet<string> = new Set([
  "cdn",
  "dns",
  "object-storage",
  "serverless-function",
  "client-side-cache",
  "internet-gateway",
]);
/** These scale like managed services, but the candidate can still make one a single instance. */
const usuallyManagedKinds: ReadonlySet<string> = new Set(["load-balancer", "api-gateway", "queue", "pub-sub"]);
/** Estimates for a typical API call, and for a small object in the same region. */
const [thirdPartyLatencyMs, objectStorageLatencyMs] = [150, 30];
/** A function that gets steady traffic stays warm, and runs the same code as a service. */
const warmFunction: Settings = { latencyMs: 10, coldRatio: 0 };
/** The `guessed` value that marks an assumed setting. It's never saved with the design. */
const assumedRule = "interview";
/** An estimate of how much faster than its default a data store or a third party can be. */
const bestSpeedup = 3;
/** An interviewer assumes that the vendor raises a CDN's quota to any traffic. */
const raisedTransferGbps = 1e9;
const backgroundBatch = 100;
const maxAutoscaledInstances = 10_000;

export const hasSetting = ({ kind }: DesignNode, key: string): boolean =>
  catalog.get(kind)?.form.some(({ name }) => name === key) === true;

export const hasAssumedStandby = (node: DesignNode | undefined): boolean => node?.guessed?.["standbys"] === assumedRule;

export const hasAssumedCount = (node: DesignNode): boolean => node.guessed?.["instances"] === assumedRule;

export const hasAssumedCapacity = (node: DesignNode): boolean => node.guessed?.["capacityPerSecond"] === assumedRule;

/** Sets each value that the component's type accepts and that the candidate didn't set. */
export function withAssumed(node: DesignNode, values: Settings): DesignNode {
  const typed = userSettings(node);
  return withValues(
    node,
    filterKeys(values, (key) => !Object.hasOwn(typed, key)),
  );
}

/** Sets each value that the component's type accepts and that no fact states. */
export function withValues(node: DesignNode, values: Settings, rule: string = assumedRule): DesignNode {
  const kind = catalog.get(node.kind);
  const settings: Record<string, JsonValue> = { ...node.settings };
  const guessed = { ...node.guessed };
  for (const [key, value] of Object.entries(values)) {
    if (guessed[key] === factRule || !hasSetting(node, key)) continue;
    if (kind?.check({ ...settings, [key]: value }).length !== 0) continue;
    settings[key] = value;
    guessed[key] = rule;
  }
  // An assumed value can fall outside a range, and the judge ignores ranges.
  const { ranges: _ranges, ...bare } = node;
  return { ...bare, settings, guessed };
}

/**
 * Replaces the defaults that a candidate never sees with what an interviewer assumes: components are redundant and have
 * no rate limit, unless the diagram as a whole ignores scale or failure.
 */
export function assumeSettings(
  design: Design,
  paths: readonly JourneyPath[],
  publicJourneys: readonly string[],
): AssumedDesign {
  const all = [...design.nodes.values()];
  const isFleet = (node: DesignNode): boolean =>
    categoryOf(node) === "server" && (hasTrait(node, "fleet") || Number(userSettings(node)["instances"]) > 1);
  const spreadsLoad = all.some((node) => isFleet(node) || fillsAny(design, node, ["load-balancer", "queue"]));
  const waitedFor = new Set(paths.flatMap(({ nodes }) => nodes));
  const scaling = new Map<string, Scaling>();
  const singleIds = new Set<string>();

  const assume = (node: DesignNode): DesignNode => {
    const kind = catalog.get(node.kind);
    const serving = kind?.check(node.settings).length === 0 ? kind.serving(node.settings) : null;
    if (kind === undefined || serving === null) return node;
    const typed = userSettings(node);
    const hasLimit = kind.rateLimit(node.settings) !== null;
    const open = withAssumed(withPartitions(withLabeledReplication(node, design)), {
      ...(kind.role === "external" && { latencyMs: thirdPartyLatencyMs, variability: 0 }),
      ...(kind.id === "serverless-function" && warmFunction),
      ...(kind.id === "object-storage" && { latencyMs: objectStorageLatencyMs, variability: 0 }),
      ...(kind.id === "cdn" && { transferQuota: raisedTransferGbps }),
      ...(hasLimit && { rateLimitPerSecond: kind.role === "external" ? null : unlimitedRate }),
      ...(serving.autoscaling && { maxInstances: maxAutoscaledInstances }),
    });
    const runsOnClients =
      hasTrait(node, "clientSide") && edgesTo(design, node.id).some(({ source }) => isIn(design, source, "source"));
    if (kind.role === "external" || managedKinds.has(kind.id) || runsOnClients) {
      scaling.set(node.id, "elastic");
      const isUncached =
        kind.id === "cdn" &&
        passesThrough(design, node) &&
        !paths.some(({ journey, nodes }) => publicJourneys.includes(journey) && nodes.includes(node.id));
      return isUncached ? withAssumed(open, { hitRatio: 0 }) : open;
    }
    const isManaged = kind.reliability(node.settings).basis === "service-level";
    const isRelational = ["relational-database", "shard"].includes(kind.id) && !isDistributedDatabase(node, design);
    if (isRelational) {
      // Background writes can be batched, so only a primary that requests wait for has a limit.
      const isFixed = waitedFor.has(node.id) && !isPartitioned(node, design) && !hasTrait(node, "appendOnly");
      scaling.set(node.id, isFixed ? "fixed" : "scaled");
      const sized = typed["capacityPerSecond"] === undefined ? withAssumed(open, largestPrimary) : open;
      if (hasReplica(node, design) || isManaged) return sized;
      singleIds.add(node.id);
      return sized;
    }
    const isLoneServer =
      !spreadsLoad &&
      typed["instances"] === undefined &&
      ["service", "web-server", "websocket-gateway"].includes(kind.id);
    if (isLoneServer && waitedFor.has(node.id)) {
      scaling.set(node.id, "fixed");
      singleIds.add(node.id);
      return confirmGuesses(withAssumed(open, { ...largestServer, instances: 1 }), ["instances"]);
    }
    scaling.set(node.id, isManaged || usuallyManagedKinds.has(kind.id) ? "elastic" : "scaled");
    if (isManaged) return open;
    if (typed["instances"] === 1 && !hasReplica(node, design) && serving.autoscaling === undefined) {
      singleIds.add(node.id);
      return open;
    }
    return withRedundancy(open, design);
  };
  const nodes = mapValues(design.nodes, assume);
  const isToPrimary = ({ target }: DesignEdge): boolean =>
    scaling.get(target) === "fixed" && isIn(design, target, "store");
  // Background work batches its writes, whether it makes them directly or through the database's service.
  const withBatches = (edge: DesignEdge): DesignEdge =>
    (isToPrimary(edge) ||
      design.nodes.get(edge.target)?.kind === "file-storage" ||
      (waitedFor.has(edge.target) && edgesFrom(design, edge.target).some(isToPrimary))) &&
    isIn(design, edge.source, "server") &&
    !waitedFor.has(edge.source)
      ? { ...edge, settings: { batch: backgroundBatch, ...edge.settings } }
      : edge;
  const edges = mapValues(design.edges, (edge) => withBatches(withFailOpen(edge)));
  return { design: { ...design, nodes, edges }, scaling, singleIds };
}

/** Lifts the limit on one machine's size, and lowers every latency that is only a default. */
export function assumeBest({ design, scaling, singleIds }: AssumedDesign): AssumedDesign {
  const speedUp = (node: DesignNode): DesignNode => {
    const latencyMs = catalog.get(node.kind)?.serving(node.settings)?.latencyMs ?? 0;
    return withAssumed(node, {
      latencyMs: categoryOf(node) === "server" ? Math.min(latencyMs, 1) : latencyMs / bestSpeedup,
      variability: 0,
    });
  };
  return {
    design: mapNodes(design, speedUp),
    scaling: mapValues(scaling, (how) => (how === "fixed" ? "scaled" : how)),
    singleIds,
  };
}

/** Partitions limit a stream's consumers, and like any count, they grow with the load. */
const withPartitions = (node: DesignNode): DesignNode =>
  withValues(node, { partitions: Math.max(Number(node.settings?.["partitions"] ?? 1), 256) });

/**
 * The mode is a setting of the database, but a whiteboard shows it as a label on the connection to a replica. A drawn
 * standby without a label is synchronous, like a typed one.
 */
function withLabeledReplication(node: DesignNode, design: Design): DesignNode {
  const isCopy = ({ target }: DesignEdge): boolean =>
    isIn(design, target, "replica") || design.nodes.get(target)?.kind === node.kind;
  const copies = edgesFrom(design, node.id).filter(isCopy);
  const mode = { replication: "synchronous" };
  if (copies.some(isLabeledSynchronous)) return withValues(node, mode);
  const isStandby = (edge: DesignEdge): boolean => leadsToStandby(design, edge);
  return copies.length > 0 && copies.every(isStandby) ? withAssumed(node, mode) : node;
}

function withRedundancy(node: DesignNode, design: Design): DesignNode {
  const kind = catalog.get(node.kind);
  const instances = kind?.serving(node.settings)?.instances ?? 1;
  if (hasSetting(node, "standbys")) return hasReplica(node, design) ? node : withAssumed(node, { standbys: 1 });
  if (hasSetting(node, "members")) return node;
  return withAssumed(node, { instances: Math.max(instances, kind?.role === "broker" ? 3 : 2), copies: 2 });
}

function withFailOpen(edge: DesignEdge): DesignEdge {
  return hasTrait(edge, "failsOpen") ? { ...edge, settings: { optional: true, ...edge.settings } } : edge;
}
