import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { distanceBetween } from "#src/core/design/geometry/box.ts";
import { isExplicitlyDisplayOnly } from "#src/core/design/guesses.ts";
import { recordName } from "#src/core/design/names.ts";
import { ascending, minBy } from "#src/core/util/collections.ts";
import { tierOf } from "./orient-lines.ts";
import { labeledOperation } from "./rules/guess-from-labels.ts";
import {
  createSketch,
  depthsFrom,
  forwards,
  isConsumerKind,
  isService,
  isStore,
  isTelemetrySink,
  type SketchEdge,
  type SketchNode,
} from "./sketch.ts";
import { hasAny, stemsOf, tokenize } from "./tokens.ts";

/** A call that would bring traffic to `target`, which gets none. */
export interface Proposal {
  readonly source: SketchNode;
  readonly target: SketchNode;
  /** The existing connection, if it only points the wrong way. */
  readonly reverses?: SketchEdge;
  readonly reason: string;
  /** False if the source is only the most plausible of several callers. */
  readonly isLikely: boolean;
}

/** Each proposal needs a pass over the design. */
const maxNodes = 200;

/** Proposes calls until traffic reaches all that it plausibly can. A later proposal can depend on the earlier ones. */
export function proposeConnections(design: Design): readonly Proposal[] {
  if (design.nodes.size > maxNodes) return [];
  const sketch = createSketch(design, [...design.journeys.values()], { keepsGuesses: true });
  const nodes = [...sketch.nodes.values()].sort(ascending(({ kind }) => tierOf(kind) || 0));
  const starts = nodes.filter(({ hasJourney }) => hasJourney);
  // A component that has only display-only connections, such as an image registry, is idle on purpose.
  const displayOnly = new Set(
    sketch.edges
      .flatMap(({ record, source, target }) => (isExplicitlyDisplayOnly(record) ? [source, target] : []))
      .filter(({ incoming, outgoing }) => incoming.length + outgoing.length === 0),
  );
  const proposals: Proposal[] = [];
  while (starts.length > 0) {
    const reached = depthsFrom([...starts, ...proposals.map(({ target }) => target)]);
    const idle = nodes.filter((node) => !reached.has(node) && needsTraffic(node) && !displayOnly.has(node));
    const reversals = sketch.edges.flatMap((edge) =>
      reached.has(edge.target) && idle.includes(edge.source) ? (proposeReversal(edge) ?? []) : [],
    );
    const callers = [...reached.keys()];
    const calls = idle.flatMap((node) =>
      node.incoming.some(
        ({ source }) => source.role === "source" || (needsTraffic(source) && !holdsData(source)) || holdsData(node),
      )
        ? []
        : (proposeCall(node, callers) ?? []),
    );
    const next = reversals[0] ?? calls.find(({ isLikely }) => isLikely) ?? calls[0];
    if (next === undefined) break;
    next.target.outgoing = next.target.outgoing.filter((edge) => edge !== next.reverses);
    const isLikely = next.isLikely && proposals.every((earlier) => earlier.isLikely);
    proposals.push({ ...next, isLikely });
  }
  return proposals;
}

const nameOf = ({ record }: SketchNode): string => recordName(record);
const holdsData = (node: SketchNode): boolean => isStore(node) || node.kind === "cache";
const isCode = (node: SketchNode): boolean => isService(node) || ["undecided", "websocket-gateway"].includes(node.kind);
const isFront = (node: SketchNode): boolean => tierOf(node.kind) < tierOf("service");
const isDeadEnd = ({ outgoing }: SketchNode): boolean => !outgoing.some(({ target }) => needsTraffic(target));

/** Returns null unless both positions are known, and are relative to the same group. */
function distance({ record: first }: SketchNode, { record: second }: SketchNode): number | null {
  if (!first.position || !second.position || first.parent !== second.parent) return null;
  return distanceBetween(second.position, first.position);
}

const chores = tokenize("cron crond backup cleanup scheduler migration");

function needsTraffic({ role, kind, name }: SketchNode): boolean {
  const isOffPath = ["support", "coordination", "zones"].includes(catalog.get(kind)?.category ?? "");
  return (
    role !== "source" &&
    !hasAny(name, chores) &&
    !isOffPath &&
    !["task-scheduler", "orchestrator", "nat-gateway"].includes(kind)
  );
}

/** Many diagrams show the direction of the data, which is opposite to the call for a read. */
function proposeReversal(edge: SketchEdge): Proposal | null {
  const { source: idle, target: caller } = edge;
  const propose = (reason: string): Proposal => ({
    source: caller,
    target: idle,
    reverses: edge,
    reason,
    isLikely: true,
  });
  if (edge.isListed || isTelemetrySink(caller) || isExplicitlyDisplayOnly(edge.record)) return null;
  if (holdsData(idle) && (isCode(caller) || caller.role === "cache"))
    return propose(`${nameOf(caller)} probably reads from ${nameOf(idle)}`);
  if (idle.kind === "payment-provider" && isCode(caller))
    return propose(`${nameOf(idle)} probably responds to ${nameOf(caller)}`);
  if (caller.role === "broker") {
    const isConsumer = isConsumerKind(idle.kind) || (isCode(idle) && isDeadEnd(caller));
    return isConsumer && idle.incoming.length === 0 && labeledOperation(edge) !== "write"
      ? propose(`${nameOf(idle)} probably consumes from ${nameOf(caller)}`)
      : null;
  }
  const isBackend = idle.incoming.length === 0 && idle.outgoing.some(({ target }) => holdsData(target));
  const isServed = isFront(caller) && tierOf(idle.kind) >= tierOf(caller.kind) && (isFront(idle) || isCode(idle));
  return isServed && (isDeadEnd(caller) || (caller.role === "source" ? isFront(idle) : isBackend))
    ? propose(`${nameOf(idle)} probably responds to ${nameOf(caller)}`)
    : null;
}

const genericTerms = tokenize(
  "service svc server api app application db database data store storage cache queue worker main primary prod aws amazon azure google cloud the",
);

function proposeCall(target: SketchNode, reached: readonly SketchNode[]): Proposal | null {
  const name = nameOf(target);
  const downstream = depthsFrom([target]);
  const callers = reached.filter((node) => !downstream.has(node));
  const propose = (source: SketchNode | undefined, reason: string, isLikely: boolean): Proposal | null =>
    source === undefined ? null : { source, target, reason, isLikely };
  // A word in many names is the project's name.
  const isRare = (word: string): boolean => callers.filter((node) => stemsOf(nameOf(node)).has(word)).length < 3;
  const subject = new Set([...stemsOf(name, genericTerms)].filter(isRare));
  const namesakeIn = (nodes: readonly SketchNode[]): Proposal | null => {
    const [first, second] = nodes.filter((node) => hasAny(stemsOf(nameOf(node), genericTerms), subject));
    return first && !second
      ? propose(first, `Nothing calls ${name}, and ${nameOf(first)} has a similar name`, true)
      : null;
  };
  const brokers = callers.filter((node) => node.role === "broker" && needsTraffic(node) && isDeadEnd(node));
  if (isConsumerKind(target.kind))
    return namesakeIn(brokers) ?? propose(brokers[0], `Nothing gives ${name} work`, brokers.length === 1);
  if (target.role === "replica") {
    const primaries = callers.filter(({ kind }) => kind === "relational-database");
    return namesakeIn(primaries) ?? propose(primaries[0], `${name} has no primary`, primaries.length === 1);
  }
  const services = callers.filter(isCode);
  if (!isFront(target) && !isCode(target)) {
    // A third party or a data store that only sends is a source of events.
    if (target.role !== "broker" && target.outgoing.some((edge) => !holdsData(edge.target))) return null;
    const backends = services.some(({ kind }) => kind !== "web-server")
      ? services.filter(({ kind }) => kind !== "web-server")
      : services;
    const neighbors = backends.filter(({ record }) => record.parent === target.record.parent);
    const candidates = neighbors.length > 0 ? neighbors : backends;
    const source = minBy(candidates, (node) => distance(node, target) ?? Number(!isDeadEnd(node)));
    // Buckets and topics also serve logs, schedules, and alarms.
    const isEssential =
      !["object-storage", "pub-sub"].includes(target.kind) && (holdsData(target) || !isDeadEnd(target));
    return (
      namesakeIn(backends) ?? (isEssential ? propose(source, `Nothing uses ${name}`, candidates.length === 1) : null)
    );
  }
  // Code that only publishes has its own source of work.
  if (
    isCode(target) &&
    !isDeadEnd(target) &&
    target.outgoing.every((edge) => edge.target.role === "broker") &&
    reached.some((node) => downstream.has(node))
  )
    return null;
  const fronts = callers.filter((node) => isFront(node) || node.kind === "web-server");
  // A proxy or web server next to other targets of a router serves the static files.
  const isFileServer = ({ role, incoming }: SketchNode): boolean =>
    role !== "router" && incoming.some(({ source }) => source.role !== "source" && source.outgoing.length > 1);
  const deadEnd = fronts.findLast(
    (node) => isDeadEnd(node) && node.kind !== "dns" && !isFileServer(node) && !(isFront(target) && isDeadEnd(target)),
  );
  if (deadEnd !== undefined)
    return propose(
      deadEnd,
      `Requests end at ${nameOf(deadEnd)}, and nothing calls ${name}`,
      forwards(deadEnd) || !isDeadEnd(target),
    );
  // A firewall is often drawn next to the entry point that it's attached to.
  if (isDeadEnd(target) || target.outgoing.some((edge) => isFront(edge.target) && reached.includes(edge.target)))
    return null;
  const preferred = isFront(target)
    ? ["client"]
    : ["api-gateway", "reverse-proxy", "web-server", "load-balancer", "client"];
  const source = minBy(
    fronts.filter(({ kind }) => preferred.includes(kind)),
    ({ kind }) => preferred.indexOf(kind),
  );
  return propose(source, `Nothing calls ${name}`, false);
}
