import {
  analyticsKinds,
  applicationKinds,
  backgroundKinds,
  coordinatorKinds,
  databaseKinds,
  fileKinds,
  kindsWhere,
  messageBrokerKinds,
} from "#library/families.ts";
import { isNamedLike } from "#src/analysis/inference/names/role-hints.ts";
import { hasTrait } from "#src/analysis/inference/traits/traits.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import type { TraitId } from "#src/core/design/traits.ts";
import type { SharedRoleId } from "../../questions/question.ts";
import { categoryOf, isIn, sourcesOf } from "../node-queries.ts";

type NodeTest = (node: DesignNode, design: Design) => boolean;

interface SharedRole {
  /** A lowercase noun phrase. */
  readonly name: string;
  readonly isFilledBy: NodeTest;
}

function ofKind(kinds: string): NodeTest {
  return inFamily(new Set(kinds.split(" ")));
}

function inFamily(kinds: ReadonlySet<string>): NodeTest {
  return ({ kind }) => kinds.has(kind);
}

function withTrait(trait: TraitId<"nodes">, isEligible: NodeTest): NodeTest {
  return (node, design) => hasTrait(node, trait) && isEligible(node, design);
}

const anyOf =
  (...tests: readonly NodeTest[]): NodeTest =>
  (node, design) =>
    tests.some((test) => test(node, design));

const isService = anyOf(inFamily(applicationKinds), inFamily(backgroundKinds));
const handlesRequests: NodeTest = (node) => categoryOf(node) === "server" || categoryOf(node) === "router";
const isRelational = ofKind("relational-database shard read-replica");
/** An in-memory product loses acknowledged writes in a failover, unless it's set up not to. */
const isInMemory: NodeTest = (node) => hasTrait(node, "inMemory") && !hasTrait(node, "durable");
const durable =
  (test: NodeTest): NodeTest =>
  (node, design) =>
    test(node, design) && !isInMemory(node, design);
/** A search index and a warehouse have only copies of other databases' data. */
const isPrimaryStore: NodeTest = ({ kind }) =>
  databaseKinds.has(kind) && kind !== "search-index" && kind !== "data-warehouse";
const isDatabase = durable(anyOf(isRelational, isPrimaryStore));

/** Application code runs in the background if a broker, a change stream, or an async call feeds it, or nothing does. */
function runsInBackground(node: DesignNode, design: Design): boolean {
  const calls = edgesTo(design, node.id).filter(({ drawnOnly }) => drawnOnly !== true);

  // A server that loads its data from a store still serves requests.
  const isFed = calls.some(
    ({ source, settings }) =>
      isIn(design, source, "broker") || (settings?.["mode"] === "asynchronous" && !isIn(design, source, "store")),
  );
  return isService(node, design) && (isFed || calls.every(({ source }) => isIn(design, source, "store")));
}

/** A gateway that a broker or a worker sends to must have open connections to deliver on. */
function receivesPushes(node: DesignNode, design: Design): boolean {
  const senders = sourcesOf(design, node.id);
  return (
    handlesRequests(node, design) &&
    senders.some((sender) => categoryOf(sender) === "broker" || runsInBackground(sender, design))
  );
}

/** An arrow to a client is a push, unless it only replies to that client's call. */
function pushesToClient(node: DesignNode, design: Design): boolean {
  const isPush = (edge: DesignEdge): boolean =>
    isIn(design, edge.target, "source") &&
    (hasTrait(edge, "persistentConnections") || !edgesTo(design, node.id).some(({ source }) => source === edge.target));
  return (handlesRequests(node, design) || categoryOf(node) === "broker") && edgesFrom(design, node.id).some(isPush);
}

/** Unlike the rate limiter role, this excludes a gateway that the diagram gives no limit. */
const controlsAdmission: NodeTest = anyOf(
  ofKind("rate-limiter"),
  withTrait("rateLimiting", (node) => categoryOf(node) !== "source"),
  (node) => categoryOf(node) !== "external" && userSettings(node)["rateLimitPerSecond"] !== undefined,
);

function guardsCall(node: DesignNode, design: Design): boolean {
  return edgesFrom(design, node.id).some(
    (edge) =>
      edge.settings?.["condition"] === "fallback" ||
      ["timeoutMs", "circuitBreaker", "optional"].some((key) => Boolean(edge.settings?.[key])) ||
      hasTrait(edge, "guarded"),
  );
}

/** Databases that partition and replicate their data without being told to. */
export const isDistributedDatabase: NodeTest = anyOf(
  durable(inFamily(kindsWhere(({ tags }) => tags.includes("distributed")))),
  withTrait("distributed", isDatabase),
  // An interviewer takes a generic NoSQL database to scale out.
  (node) => node.kind === "document-store" && node.product === undefined && isGuessed(node, "kind"),
);

/** Returns true if the settings or the diagram give the node a replica or a standby, or if it is one. */
export function hasReplica(node: DesignNode, design: Design): boolean {
  const settings = node.settings ?? {};
  const replicates = [...edgesFrom(design, node.id), ...edgesTo(design, node.id)].some(
    ({ target, settings: edge }) => edge?.["mode"] === "replication" || isIn(design, target, "replica"),
  );
  return (
    (replicates && !handlesRequests(node, design)) ||
    ["standbys", "replicasPerShard"].some((key) => Number(settings[key]) > 0) ||
    Number(settings["replicas"]) > 1 ||
    (node.kind !== "shard" && Number(userSettings(node)["instances"]) > 1)
  );
}

export function isPartitioned(node: DesignNode, design: Design): boolean {
  const isBehindRouter = sourcesOf(design, node.id).some(({ kind }) =>
    ["shard-router", "consistent-hash-ring"].includes(kind),
  );
  return (
    node.kind === "shard" ||
    Number(node.settings?.["shards"]) > 1 ||
    isBehindRouter ||
    hasTrait(node, "partitioned") ||
    isDistributedDatabase(node, design)
  );
}

const isProvider =
  (kind: string): NodeTest =>
  (node) =>
    node.kind === kind || (node.kind === "external-api" && isNamedLike(node, kind));

const role = (name: string, ...tests: readonly NodeTest[]): SharedRole => ({ name, isFilledBy: anyOf(...tests) });

export const sharedRoles: Readonly<Record<SharedRoleId, SharedRole>> = {
  service: role("service", isService),
  worker: role("background worker", inFamily(backgroundKinds), runsInBackground),
  "connection-holder": role(
    "server for persistent connections",
    ofKind("websocket-gateway"),
    withTrait("persistentConnections", handlesRequests),
    withTrait("gateway", receivesPushes),
    pushesToClient,
    (node, design) =>
      handlesRequests(node, design) && edgesTo(design, node.id).some((edge) => hasTrait(edge, "persistentConnections")),
  ),
  "load-balancer": role(
    "load balancer",
    ofKind("load-balancer api-gateway reverse-proxy service-mesh-proxy dns consistent-hash-ring shard-router"),
  ),
  "rate-limiter": role("rate limiter", ofKind("api-gateway"), controlsAdmission),
  "admission-control": role("waiting room or rate limit", controlsAdmission),
  "circuit-breaker": role("circuit breaker or timeout", ofKind("circuit-breaker service-mesh-proxy"), guardsCall),
  cache: role(
    "cache",
    inFamily(kindsWhere(({ category }) => category === "cache")),
    withTrait("caches", ofKind("reverse-proxy forward-proxy key-value-store")),
    (node) => hasTrait(node, "inMemory") && (categoryOf(node) === "store" || node.kind === "lock-service"),
    (node) => node.kind === "reverse-proxy" && Number(node.settings?.["hitRatio"]) > 0,
  ),
  cdn: role("CDN", ofKind("cdn")),
  database: role("database", isDatabase),
  "replicated-database": role(
    "replicated database",
    isDistributedDatabase,
    (node, design) => isDatabase(node, design) && (!isRelational(node, design) || hasReplica(node, design)),
  ),
  "partitioned-database": role(
    "partitioned database",
    (node, design) => isDatabase(node, design) && isPartitioned(node, design),
  ),
  "blob-store": role("object storage", inFamily(fileKinds)),
  "search-index": role("search index", (node) => node.kind === "search-index" && !hasTrait(node, "vectorSearch")),
  "analytics-store": role("analytics database", inFamily(analyticsKinds)),
  "graph-store": role("graph database", ofKind("graph-database")),
  queue: role("queue or stream", inFamily(messageBrokerKinds), ofKind("log-pipeline")),
  "dead-letter-queue": role("dead-letter queue", ofKind("dead-letter-queue")),
  coordinator: role("coordination service", durable(inFamily(coordinatorKinds))),
  monitor: role(
    "monitor",
    ofKind("monitoring heartbeat-monitor"),
    withTrait("watchdog", (node) => ["server", "external"].includes(categoryOf(node) ?? "")),
  ),
  "third-party": role("third-party service", (node) => categoryOf(node) === "external"),
  "payment-provider": role(
    "payment provider",
    isProvider("payment-provider"),
    withTrait("confirmedWrites", ofKind("external-api")),
  ),
  "notification-provider": role(
    "notification provider",
    isProvider("notification-provider"),
    // Amazon SNS is a topic, but without subscribers in the diagram it stands for its push, SMS, and email delivery.
    withTrait("notifies", (node, design) => edgesFrom(design, node.id).length === 0),
  ),
  partner: role("third-party service", ofKind("external-api")),
};

export function fillsAny(design: Design, node: DesignNode, ids: readonly SharedRoleId[]): boolean {
  return ids.some((id) => sharedRoles[id].isFilledBy(node, design));
}

export const isSharedRole = (id: string): id is SharedRoleId => Object.hasOwn(sharedRoles, id);
