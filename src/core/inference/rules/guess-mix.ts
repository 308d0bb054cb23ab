import type { Journey } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { clientsOf, depthsFrom, forwards, isStore, type Sketch, type SketchEdge, type SketchNode } from "../sketch.ts";
import { hasAny, tokenize } from "../tokens.ts";
import { isChangeStream } from "./background-calls.ts";
import { hasUserHitRate } from "./cache-calls.ts";
import { labeledOperation } from "./guess-from-labels.ts";
import { isPossibleCall } from "./imported-calls.ts";
import { isOverhead, type Operation } from "./node-traffic.ts";
import { namedKind } from "./node-types.ts";
import type { Mix } from "./read-write-split.ts";
import { everyone, excludedClients, operationInName } from "./routing.ts";
import { isSideEffect } from "./side-calls.ts";

const devices = tokenize(
  "sensor device iot camera meter tracker beacon thermostat vehicle agent host producer publisher webhook uploader writer",
);
const personal = tokenize("mobile user customer support");
const audiences = tokenize("reader viewer watcher listener searcher analyst dashboard");
const machines = tokenize("sdk terminal pos atm truck car scanner machine system sender source event");

/** Guesses whether a rate without an explicit mix is reads, writes, or both. */
export function guessMix(sketch: Sketch, source: SketchNode, journeys: readonly Journey[]): Mix {
  if (hasAny(source.name, devices) && !hasAny(source.name, personal)) return "writes";
  const entry = entryOperation(source);
  if (entry !== null) return `${entry}s`;
  const calls = callsFrom(source, () => true);
  const isOptional = (edge: SketchEdge): boolean =>
    isPossibleCall(edge) && edge.target.role !== "broker" && hasAny(source.name, everyone);
  if (calls.some((edge) => isForWrites(edge) && !isOptional(edge)) && !hasDataToRead(source)) return "writes";
  if (hasAny(source.name, audiences)) return "reads";
  if (hasAny(source.name, everyone) || calls.some(expectsReads)) return "both";
  // A machine sends one type of request, so the side effects in the diagram belong to all of them.
  const isMachine =
    hasAny(source.name, machines) ||
    (source.role === "source"
      ? (namedKind(source.record) ?? "client") !== "client"
      : source.kind !== "service" && !forwards(source));
  const hasSideEffects = calls.some(
    (edge) => isForWrites(edge) || edge.values.get("transaction") === true || edge.target.outgoing.some(feedsConsumer),
  );
  return (isMachine && hasSideEffects) || suppliesReaders(sketch, source, journeys) ? "writes" : "both";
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

function isMainCall(client: SketchNode, edge: SketchEdge): boolean {
  return !isOverhead(edge) && excludedClients(edge.source).get(edge)?.includes(client.record.id) !== true;
}

function explicitOperation(edge: SketchEdge): Operation | null {
  const condition = edge.values.get("condition");
  return condition === "read" || condition === "write" ? condition : labeledOperation(edge);
}

/** Returns the operation that all entry points take. Requests with the other one would end at a router. */
function entryOperation(source: SketchNode): Operation | null {
  const operations = new Set<Operation | null>();
  const reached = new Set([source]);
  for (const node of reached) {
    for (const edge of forwards(node) ? node.outgoing : []) {
      if (!isMainCall(source, edge)) continue;
      const [explicit, { target }] = [explicitOperation(edge), edge];
      if (explicit === null && forwards(target) && target.outgoing.length > 0) reached.add(target);
      else operations.add(explicit ?? (changesData(edge) || operationInName(target) === "write" ? "write" : null));
    }
  }
  return operations.size === 1 ? ([...operations][0] ?? null) : null;
}

/** A service that only queries data that a consumer writes serves reads, whatever its name suggests. */
function changesData(call: SketchEdge): boolean {
  const { role, outgoing } = call.target;
  const isConsumer = ({ source }: SketchEdge): boolean => source.incoming.some((edge) => edge.source.role === "broker");
  const onlyQueries =
    role === "server" &&
    outgoing.length > 0 &&
    outgoing.every(({ target }) => isStore(target) && target.incoming.some(isConsumer));
  return isSideEffect(call) && !onlyQueries;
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

function expectsReads({ source, target, values }: SketchEdge): boolean {
  if (target.kind === "cdn") return forwards(source);
  return target.role === "replica" || hasUserHitRate(target) || (values.get("condition") ?? "fallback") !== "fallback";
}

/** Data that's read is written somewhere. Returns true if the other clients only read, and this one reaches their data. */
function suppliesReaders({ nodes }: Sketch, source: SketchNode, journeys: readonly Journey[]): boolean {
  const readers: SketchNode[] = [];
  for (const journey of journeys) {
    const other = nodes.get(journey.source);
    if (other === undefined || other === source) continue;
    if (isGuessed(journey, "operation") ? hasAny(other.name, audiences) : journey.operation !== "write")
      readers.push(other);
    else if (!isGuessed(journey, "operation")) return false;
  }
  const read = depthsFrom(
    readers,
    (edge) =>
      edge.target.role !== "broker" && !isStore(edge.source) && readers.some((reader) => isMainCall(reader, edge)),
  );
  const own = callsFrom(source, () => true);
  // A client that shares the readers' services, or has a cache in front of a database, reads too.
  const hasCachedStore = own.some(({ target }) => target.kind === "cache") && own.some(({ target }) => isStore(target));
  if (hasCachedStore || own.some(({ target }) => target.role === "server" && read.has(target))) return false;
  return [...depthsFrom([source]).keys()].some((node) => (isStore(node) || node.kind === "cache") && read.has(node));
}
