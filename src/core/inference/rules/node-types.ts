import { catalog, kindDirectory } from "#library/catalog.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { parseName } from "../names/parse-name.ts";
import { recognizeName } from "../names/recognize-name.ts";
import {
  depthsFrom,
  forwards,
  isService,
  isStore,
  isTelemetrySink,
  roleOf,
  type Sketch,
  type SketchEdge,
  type SketchNode,
} from "../sketch.ts";
import { baseName, hasAny, tokenize } from "../tokens.ts";
import { isFanOut } from "./guess-from-labels.ts";
import { isServing, servesRequests } from "./serving-nodes.ts";
import { serviceName } from "./target-groups.ts";

const unknown = "undecided";

/**
 * Guesses each node's type from its name, and identifies clients. Runs before reply detection, which depends on these
 * types.
 */
export function guessTypesByName({ nodes }: Sketch): void {
  const guessable = [...nodes.values()].filter(({ record }) => isGuessed(record, "kind"));
  for (const node of guessable) {
    // A generic box can't have an instance count, so an unrecognized node that sets one becomes a service.
    if (!setType(node, namedKind(node.record) ?? routedKind(node) ?? unknown, false)) setType(node, "service", true);
  }
  for (const node of guessable) {
    if (node.hasJourney && sendsOnly(node)) setType(node, "client", node.kind !== "client");
    else if (node.role === "source" && !node.hasJourney && isServing(node)) setType(node, "service", true);
    else if (
      [isNamedForItsData, isApplicationServer, isGatewayService, isSelfHosted, isCoordinator, isAggregator].some(
        (rule) => rule(node),
      )
    )
      setType(node, "service", true);
    // A data store's calls to others would be read as replication.
    else if (isStore(node) && servesRequests(node)) setType(node, "service", true);
    else if (isCacheProxy(node)) setType(node, "shard-router", true);
    else if (isDatabaseReplica(node)) setType(node, "read-replica", true);
    else if (isWholeCluster(node) || isProjection(node) || storesRecords(node))
      setType(node, "relational-database", true);
  }
  for (const node of guessable) {
    const broker = brokerKindOf(node);
    if (broker !== null) setType(node, broker, true);
    else if (isAuthorizer(node)) setType(node, "authentication-service", true);
  }
  for (const node of guessable) if (checksRequests(node)) setType(node, "api-gateway", true);
}

/**
 * Guesses types from connections for nodes with unrecognized names. A generic box with no traffic stays generic, unless
 * it's imported with connections, because an import often has no traffic yet.
 */
export function guessTypesByPosition({ nodes }: Sketch): void {
  const reached = depthsFrom([...nodes.values()].filter(({ hasJourney }) => hasJourney));
  const guessable = [...reached.keys()].filter(({ record }) => isGuessed(record, "kind"));
  const imported = [...nodes.values()].filter(
    ({ record, incoming, outgoing }) =>
      record.from !== undefined && isGuessed(record, "kind") && incoming.length + outgoing.length > 0,
  );
  for (const node of new Set([...guessable, ...imported])) {
    if (
      node.kind === unknown ||
      (node.isTypedByPosition && namedKind(node.record) === null && node.kind === "service")
    ) {
      const isFed =
        node.incoming.length > 0 && node.incoming.every(({ source }) => source.role === "broker" || isStore(source));
      if (!(isFed && setType(node, "worker", true))) setType(node, "service", true);
    }
  }
  for (const node of new Set([...guessable, ...imported])) if (servesRequests(node)) setType(node, "service", true);
  for (const node of guessable) if (isExternalApi(node)) setType(node, "external-api", true);
  for (const node of guessable) if (isEventBus(node)) setType(node, "pub-sub", true);
}

const records = tokenize("metadata state offset url session user account order rule config configuration message");

/** "Storage" means files, unless the name says that it holds records. */
function storesRecords({ kind, name, record }: SketchNode): boolean {
  return (
    kind === "object-storage" &&
    record.product === undefined &&
    name.size === 2 &&
    name.has("storage") &&
    hasAny(name, records)
  );
}

/** A route's meaning depends on which components are routers, caches, and so on, so a name without a type keeps that. */
function routedKind({ record, listed, incoming }: SketchNode): string | null {
  const isRouted = listed.size > 0 || incoming.some(({ isListed }) => isListed);
  return isRouted && record.guessed?.["kind"] === "name" && roleOf(record.kind) !== "server" ? record.kind : null;
}

const namedKinds = new WeakMap<DesignNode, string | null>();

export function namedKind(record: DesignNode): string | null {
  if (!namedKinds.has(record)) {
    // The product stands in for a name without a type, so that Redis stays a cache if it's renamed to "Sessions".
    const kind = recognizeName(record.name ?? "").kind ?? recognizeName(record.product ?? "").kind;
    // Saved designs have poolers that were guessed to be shard routers. A pool would change their results.
    const isSavedRouter =
      kind === "connection-pooler" && record.kind === "shard-router" && record.settings?.["keyPlacement"] === undefined;
    const named = kind === null || kindDirectory.isContainer(kind) ? null : kind;
    namedKinds.set(record, isSavedRouter ? record.kind : named);
  }
  return namedKinds.get(record) ?? null;
}

/** Returns false, and changes nothing, if the user's settings or routes are invalid for the new type. */
function setType(node: SketchNode, kind: string, isByPosition: boolean): boolean {
  const { record } = node;
  const role = roleOf(kind);
  // A listed call can't become a push to a client, or replication.
  if (
    node.incoming.some(
      ({ isListed, source }) => isListed && (role === "source" || (role === "replica" && isStore(source))),
    )
  )
    return false;
  const settings = kind === record.kind ? {} : userSettings(record);
  const hasRanges = kind !== record.kind && record.ranges !== undefined;
  if (hasRanges || (Object.keys(settings).length > 0 && kindDirectory.checkSettings(kind, settings).length > 0))
    return false;
  node.kind = kind;
  node.role = role;
  node.isTypedByPosition = isByPosition;
  return true;
}

/**
 * Returns true if a node with a request rate is a client, such as "dashboards", "partner API", or "upstream services".
 * A node such as "API" or "Kafka" is the design's entry point instead.
 */
function sendsOnly(node: SketchNode): boolean {
  if (node.role === "source" || node.kind === unknown) return true;
  if (node.incoming.length > 0) return false;
  return (
    node.role === "external" ||
    isTelemetrySink(node) ||
    isNamedForItsSenders(node) ||
    isNamedLikeInfrastructure(node) ||
    (node.role === "broker" && [...node.name].at(-1) === "event") ||
    ((isService(node) || node.role === "router") &&
      /(?:service|er|or|gateway|app|job|api|backend)s$/i.test(node.record.name ?? ""))
  );
}

/** "Brokers" and "stores" are users if they call an API, and infrastructure if they feed consumers. */
function isNamedLikeInfrastructure(node: SketchNode): boolean {
  if (node.kind === "task-scheduler" || isProduct(node)) return false;
  const isPlural = /[a-rt-z]s$/.test(node.record.name ?? "");
  const holdsData = node.role === "broker" || isStore(node);
  return node.outgoing.some(({ target }) =>
    isPlural
      ? target.kind !== "worker" && target.kind !== "stream-processor" && !isStore(target)
      : holdsData && forwards(target),
  );
}

function isProduct({ record }: SketchNode): boolean {
  return (
    record.product !== undefined ||
    parseName(record.name ?? "").entries.some(({ nameClass }) => nameClass === "product")
  );
}

/** In a name such as "teams with pipelines", the plural before the preposition says who sends the requests. */
function isNamedForItsSenders({ record }: SketchNode): boolean {
  const [, head] = /^(.*?(?:[^s ]s|people|staff)) (?:of|with|on|in|at|from|using|via) /i.exec(record.name ?? "") ?? [];
  return head !== undefined && (recognizeName(head).kind ?? "client") === "client";
}

const serviceNouns = tokenize("api service server gateway");
const thirdParties = tokenize("external third 3rd partner vendor");

/**
 * Only its operator knows a service's instance count and dependencies, so they override a name that merely suggests a
 * third party.
 */
function isSelfHosted(node: SketchNode): boolean {
  const { role, name, record, outgoing } = node;
  if (role !== "external" || userSettings(record)["instances"] === undefined) return false;
  return !isProduct(node) && (hasAny(name, serviceNouns) || outgoing.length > 0) && !hasAny(name, thirdParties);
}

/** Any cluster can have a "master" or "leader". It isn't a database if it directs others and replicates to none. */
function isCoordinator({ kind, record, outgoing }: SketchNode): boolean {
  if (kind !== "relational-database" || record.product !== undefined) return false;
  const { entries } = parseName(record.name ?? "");
  const isDirected = (target: SketchNode): boolean =>
    catalog.get(target.kind)?.category === "coordination" || baseName(target.name) === "worker";
  return (
    entries.every(({ nameClass }) => nameClass === "unit") &&
    outgoing.some(({ target }) => isDirected(target)) &&
    outgoing.every(({ target }) => target.role !== "replica")
  );
}

const replicas = tokenize("replica standby follower secondary");

function isDatabaseReplica({ name, role, incoming }: SketchNode): boolean {
  return role === "server" && replicas.has([...name].at(-1) ?? "") && incoming.some(({ source }) => isStore(source));
}

/** Data that's read is written somewhere. A "read DB" that a consumer fills is a database, and not a replica. */
function isProjection({ role, incoming }: SketchNode): boolean {
  const isFeed = ({ source }: SketchEdge): boolean => isStore(source) || source.role === "broker";
  const fills = ({ source }: SketchEdge): boolean => source.incoming.some(isFeed) && source.outgoing.length === 1;
  return role === "replica" && !incoming.some(isFeed) && incoming.some(fills);
}

const shardedDatabases = tokenize("citus vitess");

/** A product such as Citus or Vitess represents the whole database if the diagram has no shards behind it. */
function isWholeCluster({ kind, name, outgoing }: SketchNode): boolean {
  return kind === "shard-router" && outgoing.length === 0 && hasAny(name, shardedDatabases);
}

/** A "ticket server" or "file server" that takes requests and calls a data store is application code. */
function isApplicationServer({ kind, name, incoming, outgoing }: SketchNode): boolean {
  return (
    [...name].at(-1) === "server" &&
    ["id-generator", "queue", "file-storage", "worker"].includes(kind) &&
    incoming.some(({ source }) => source.role === "source" || source.role === "router") &&
    outgoing.some(({ target }) => isStore(target) || target.role === "cache")
  );
}

const domains = tokenize("ledger catalog inventory");

/** Detects a service that is named after its data, such as "ledger" in "ledger -> ledger db". */
function isNamedForItsData({ role, name, outgoing }: SketchNode): boolean {
  return (
    role === "store" &&
    name.size === 1 &&
    hasAny(name, domains) &&
    outgoing.some(({ target }) => target.role === "store" && target.kind !== "data-warehouse")
  );
}

const internal = tokenize("internal backend our core read write query public private rest graphql web");

function isExternalApi({ kind, role, name, record, incoming, outgoing }: SketchNode): boolean {
  const isNamedApi = name.size > 1 && [...name].at(-1) === "api" && !hasAny(name, internal);
  if (outgoing.length > 0 || incoming.length === 0 || !incoming.every(({ source }) => isService(source))) return false;
  if (/\((?:external|third.party)\)/i.test(record.name ?? "")) return role === "server" || kind === "api-gateway";
  const isBackend = incoming.some(({ source }) => source.kind === "web-server");
  // A caller knows that a third party is slow, but not how it's deployed.
  const isOpaque = Object.entries(userSettings(record)).every(
    ([key, value]) => key === "latencyMs" && Number(value) >= 300,
  );
  return kind === "service" && isNamedApi && !isBackend && isOpaque;
}

/**
 * Detects a service that is named like a gateway. An API gateway picks one target per request, but an "LLM gateway"
 * calls a cache and then a provider.
 */
function isGatewayService({ kind, name, incoming, outgoing }: SketchNode): boolean {
  if (kind !== "api-gateway" || name.size < 2 || name.has("api") || [...name].at(-1) !== "gateway") return false;
  if (incoming.length > 0 && incoming.every(({ source }) => source.role === "broker")) return true;
  return (
    outgoing.length > 1 &&
    !outgoing.some(({ target }) => isService(target) || target.kind === unknown || target.role === "router")
  );
}

function isCacheProxy({ kind, outgoing }: SketchNode): boolean {
  return kind === "reverse-proxy" && outgoing.length > 0 && outgoing.every(({ target }) => target.kind === "cache");
}

/** A gateway that calls all of its targets for each request, as in GraphQL federation, works like a service. */
function isAggregator({ kind, record, outgoing, listed }: SketchNode): boolean {
  return (
    kind === "api-gateway" &&
    (listed.size === 0 || record.kind !== kind) &&
    outgoing.filter((edge) => isFanOut(edge) || edge.target.name.has("subgraph")).length > 1
  );
}

const enqueuing = tokenize("enqueue lpush rpush");
const publishing = tokenize("publish pubsub pub");

/** Returns the type of broker that a cache is used as, or null if it's only a cache. */
function brokerKindOf({ kind, name, incoming, outgoing }: SketchNode): string | null {
  if (kind !== "cache" || name.has("cache")) return null;
  const consumers = outgoing.filter(({ target }) => !incoming.some(({ source }) => source === target));
  if (consumers.length > 0 && incoming.some(({ label }) => hasAny(label, publishing))) return "pub-sub";
  const isQueue =
    incoming.some(({ label }) => hasAny(label, enqueuing)) || consumers.some(({ target }) => target.kind === "worker");
  return isQueue ? "queue" : null;
}

const events = tokenize("event topic bus exchange fanout broadcast broker rabbitmq activemq");

/** Returns the service of each consumer among which a queue divides its messages, unless the user chose that split. */
export function competingServices({ kind, record: stored, outgoing, listed }: SketchNode): readonly string[] {
  // A route was written for the type that the node had then.
  if (kind !== "queue" || (listed.size > 0 && stored.kind === kind)) return [];
  const isOpen = ({ record }: SketchEdge): boolean =>
    record.guessed !== undefined && ["weight", "targetGroup"].every((key) => userSettings(record)[key] === undefined);
  const consumers = outgoing.filter(({ target }) => isService(target));
  return consumers.every(isOpen) ? consumers.map(({ target }) => serviceName(target.name)) : [];
}

/** Different services each need every event. SQS can't deliver a message to more than one. */
function isEventBus(node: SketchNode): boolean {
  const services = competingServices(node);
  if (services.length < 2 || new Set(services).size < services.length || node.name.has("sqs")) return false;
  // An event is named in the past tense, as in "order placed".
  return (
    hasAny(node.name, events) ||
    node.incoming.some(({ label }) => hasAny(label, events) || /[^e]ed$/.test([...label].at(-1) ?? ""))
  );
}

const authorizing = tokenize("authorize authorizer authenticate authz authn jwt opa");
const checking = tokenize("auth check verify validate");

function isAuthorizer({ role, name, incoming }: SketchNode): boolean {
  return (
    role === "server" &&
    incoming.length > 0 &&
    incoming.every(
      ({ source, label }) =>
        source.role === "router" &&
        source.outgoing.length > 1 &&
        (hasAny(name, authorizing) || hasAny(label, authorizing)),
    )
  );
}

/** A load balancer only picks a target. One that also checks a token or a counter for each request is a gateway. */
function checksRequests({ kind, outgoing }: SketchNode): boolean {
  const isCheck = ({ target, label }: SketchEdge): boolean =>
    target.kind === "authentication-service"
      ? hasAny(target.name, authorizing) || hasAny(label, authorizing) || hasAny(label, checking)
      : target.kind === "cache" && (label.has("limit") || target.name.has("limit"));
  return kind === "load-balancer" && outgoing.some(isCheck) && !outgoing.every(isCheck);
}
