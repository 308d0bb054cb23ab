import { hasAny, tokenize } from "#src/core/component-api/names/tokens.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import {
  clientsOf,
  depthsFrom,
  forwards,
  isConsumerKind,
  isStore,
  type SketchEdge,
  type SketchNode,
} from "../sketch.ts";
import { isChangeStream } from "./background-calls.ts";
import { hasUserHitRate, holdsSeparateData } from "./cache-contents.ts";
import { labeledOperation } from "./guess-from-labels.ts";
import { isPossibleCall, namesVariousRequests, namesWriteStep } from "./imported-calls.ts";
import { isOverhead, type Operation } from "./node-traffic.ts";
import { namedKind } from "./node-types.ts";
import type { Mix } from "./read-write-split.ts";
import { operationInName } from "./routing.ts";
import { isDashboard, isSideEffect } from "./side-calls.ts";
import { isAdmissionCall } from "./weighted-calls.ts";

const devices = tokenize(
  "sensor device iot camera meter tracker beacon thermostat vehicle agent host producer publisher webhook uploader writer",
);
const audiences = tokenize("reader viewer watcher listener searcher analyst dashboard");
const machines = tokenize("sdk terminal pos atm truck car scanner machine system sender source event");
/** These stand for all of a product's users, who both read and write. */
const everyone = tokenize(
  "user customer client browser app mobile web visitor member shopper buyer player tenant employee people internet traffic",
);
const personal = tokenize("mobile user customer support");

/** Guesses whether a rate is reads, writes, or both. Labels and the graph's shape outrank the client's name. */
export function guessMix(source: SketchNode): Mix {
  const calls = callsFrom(source, () => true);
  const isBuiltForReads = calls.some(expectsReads);
  const entry = entryOperation(source, isBuiltForReads);
  if (entry !== null) return `${entry}s`;
  // A server with a job queue also has pages, but a function or an event producer may do nothing else.
  const isOptional = (edge: SketchEdge): boolean =>
    isPossibleCall(edge) &&
    (edge.target.role === "broker"
      ? edge.target.kind === "queue" && edge.source.kind !== "serverless-function"
      : !namesWriteStep(edge)) &&
    hasAny(source.name, everyone);
  if (calls.some((edge) => isForWrites(edge) && !isOptional(edge)) && !hasDataToRead(source)) return "writes";
  if (hasAny(source.name, audiences)) return calls.some((edge) => isOwnQueue(source, edge)) ? "both" : "reads";
  if (isBuiltForReads) return "both";
  if (hasAny(source.name, devices) && !hasAny(source.name, personal)) return "writes";
  if (source.outgoing.length > 0 && source.outgoing.every(({ target }) => isDashboard(target))) return "reads";
  if (hasAny(source.name, everyone)) return "both";
  // A machine sends one type of request, so the side effects in the diagram belong to all of them.
  const isMachine =
    hasAny(source.name, machines) ||
    (source.role === "source"
      ? (namedKind(source.record) ?? "client") !== "client"
      : source.kind !== "service" && !forwards(source));
  const hasSideEffects = calls.some(
    (edge) => isForWrites(edge) || edge.values.get("transaction") === true || edge.target.outgoing.some(feedsConsumer),
  );
  return isMachine && hasSideEffects ? "writes" : "both";
}

/** Returns the calls that are part of a source's requests, which end at brokers and data stores. */
function callsFrom(source: SketchNode, follows: (edge: SketchEdge) => boolean): readonly SketchEdge[] {
  const isInRequest = (edge: SketchEdge): boolean =>
    (edge.source === source || (edge.source.role !== "broker" && !isStore(edge.source))) &&
    (edge.source.kind !== "cdn" || clientsOf(edge.source).includes(source)) &&
    isMainCall(source, edge) &&
    follows(edge);
  return [...depthsFrom([source], isInRequest).keys()].flatMap(({ outgoing }) => outgoing.filter(isInRequest));
}

/** Whether a call enqueues work that no other client can cause. Without writes, every read would enqueue it. */
function isOwnQueue(client: SketchNode, edge: SketchEdge): boolean {
  if (edge.target.kind !== "queue" || !isForWrites(edge) || !isSideEffect(edge)) return false;
  const upstream = reachableFrom([edge.source], ({ incoming }) => incoming.map(({ source }) => source));
  return [...upstream].every((node) => node === client || !node.hasJourney);
}

function isMainCall(client: SketchNode, edge: SketchEdge): boolean {
  // A gateway's rate limit counter serves no reads, so they would end in a broker beside it.
  const isCounter = isAdmissionCall(edge) && edge.source.outgoing.some(({ target }) => target.role === "broker");
  return !isOverhead(edge) && !isCounter && !edge.skippedBy.has(client.record.id);
}

function explicitOperation(edge: SketchEdge): Operation | null {
  const condition = edge.values.get("condition");
  return condition === "read" || condition === "write" ? condition : labeledOperation(edge);
}

/** Returns the operation that all entry points take. Requests with the other one would end at a router. */
function entryOperation(source: SketchNode, isBuiltForReads: boolean): Operation | null {
  const operations = new Set<Operation | null>();
  const reached = new Set([source]);
  for (const node of reached) {
    for (const edge of forwards(node) ? node.outgoing : []) {
      if (!isMainCall(source, edge)) continue;
      if (namesVariousRequests(edge)) return null;
      const [explicit, { target }] = [explicitOperation(edge), edge];
      const isWriter = changesData(edge) || (!isBuiltForReads && operationInName(target) === "write");
      if (explicit === null && forwards(target) && target.outgoing.length > 0) reached.add(target);
      else operations.add(explicit ?? (isWriter ? "write" : null));
    }
  }
  return operations.size === 1 ? ([...operations][0] ?? null) : null;
}

/** A client's service that has its own data also serves reads, whatever its name suggests. */
function changesData(call: SketchEdge): boolean {
  const { role, outgoing } = call.target;
  const hasData = role === "server" && outgoing.some(({ target }) => isStore(target) || target.role === "cache");
  return isSideEffect(call) && !(hasData && forwards(call.source));
}

function isForWrites(edge: SketchEdge): boolean {
  if (edge.source.role === "broker") return true;
  // A percentage or a condition says that other requests exist.
  if (Number(edge.values.get("calls")) < 1 || edge.values.has("condition")) return false;
  return edge.target.role === "broker" || labeledOperation(edge) === "write" || changesData(edge);
}

const feedsConsumer = (edge: SketchEdge): boolean => isChangeStream(edge) && !isStore(edge.target);

const guards = tokenize("limit limiter ratelimit quota dedup dedupe deduplication idempotency schema");

function hasDataToRead(source: SketchNode): boolean {
  // Next to a direct upload, a service without data only signs the URL.
  const uploads = source.outgoing.some((edge) => isStore(edge.target) && isForWrites(edge));
  // If a service's writes have a destination in the diagram, its data for reads would be there too.
  const storesWrites = ({ role, outgoing }: SketchNode): boolean =>
    role === "server" &&
    outgoing.some((edge) => isForWrites(edge) && (isStore(edge.target) || edge.target.role === "broker"));
  return callsFrom(source, (edge) => !isForWrites(edge)).some(
    ({ source: caller, target, label }) =>
      (isStore(target) ||
        target.role === "broker" ||
        (target.outgoing.every(isOverhead) && !(target.role === "server" && (uploads || storesWrites(caller))))) &&
      !hasAny(target.name, guards) &&
      !hasAny(label, guards),
  );
}

function expectsReads(edge: SketchEdge): boolean {
  const { source, target, values } = edge;
  if (target.kind === "cdn") return forwards(source);
  // A worker's lookups are steps of its jobs.
  if (isConsumerKind(source.kind)) return false;
  const isOrigin = (other: SketchEdge): boolean => isStore(other.target) || other.values.get("condition") === "miss";
  if (target.kind === "cache")
    return hasUserHitRate(target) || (!holdsSeparateData(edge) && source.outgoing.some(isOrigin));
  return target.role === "replica" || values.get("condition") === "read" || values.get("condition") === "write";
}
