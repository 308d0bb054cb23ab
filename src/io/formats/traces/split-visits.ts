import { reachableFrom } from "#src/core/util/graph.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { Operation } from "#src/io/import/operation-verbs.ts";
import { coveredMs, type Interval } from "./intervals.ts";
import type { SpanNode } from "./link-spans.ts";
import { explicitOperation, messagingStepOf } from "./operations.ts";
import { brokerOf, cleanName, type Peer, peerOf } from "./peers.ts";
import { attributeOf, endOf, type Span } from "./span.ts";
import { type TracedComponent, TracedComponents } from "./traced-components.ts";

/** One request as one component handles it. */
export interface Visit {
  readonly component: TracedComponent;
  /** The span in which a service starts to handle the request, or the caller's span for a peer. */
  readonly span: Span;
  /** Time that isn't spent waiting for a call. Null if no span measures it. */
  selfMs: number | null;
  readonly isError: boolean;
  /** The number of real requests that this sampled one represents. */
  readonly weight: number;
  readonly calls: Call[];
}

/** The interval is the caller's wait, by the caller's clock. */
export interface Call extends Interval {
  readonly target: Visit;
  /** The part of the caller's wait that the target's span doesn't cover. */
  readonly networkMs: number;
  readonly isAsync: boolean;
  readonly isError: boolean;
  /** Set for a call to a data store or a broker. */
  readonly operation: Operation | null;
  /** The topic or queue of a message. */
  readonly topic: string;
}

/** Every visit of one request. The root comes first. */
export type TracedRequest = readonly [Visit, ...Visit[]];

/** Splits each tree of spans into visits. */
export function splitVisits(roots: readonly SpanNode[]): readonly TracedRequest[] {
  const nodes = [...reachableFrom(roots, ({ children }) => children)];
  const [components, peers] = [new TracedComponents(nodes), findPeers(nodes)];
  // Jaeger tags only the first span of a trace, so an orphan uses that span's rate.
  const rates = new Map(roots.flatMap(({ span }) => (span.samplingRate ? [[span.traceId, span.samplingRate]] : [])));
  return roots.map((root) =>
    splitRequest(root, root.span.samplingRate ?? rates.get(root.span.traceId) ?? 1, components, peers),
  );
}

/** How directly a span shows a call's target. If spans nest, as a driver does in an ORM, the most direct one counts. */
const evidence = { none: 0, address: 1, product: 2, remoteSpan: 3 } as const;

/** Returns the spans that stand for a call to a peer. `nodes` must list parents before their children. */
function findPeers(nodes: readonly SpanNode[]): ReadonlyMap<SpanNode, Peer> {
  const peers = new Map<SpanNode, Peer>();
  const evidenceBelow = new Map<SpanNode | null, number>();
  for (const node of nodes.toReversed()) {
    // Some tracers report a database as a service of its own, with client spans that name that service as the peer.
    const peer = node.parent !== null && isEntry(node) ? null : peerOf(node.span);
    const own = peer === null ? evidence.none : peer.isTyped ? evidence.product : evidence.address;
    const below = evidenceBelow.get(node) ?? evidence.none;
    if (peer !== null && own > below) peers.set(node, peer);
    // A consumer is behind the broker, so it doesn't replace the broker as the target.
    const remote = node.span.kind === "consumer" ? evidence.none : evidence.remoteSpan;
    const total = isEntry(node) ? remote : Math.max(own, below);
    evidenceBelow.set(node.parent, Math.max(total, evidenceBelow.get(node.parent) ?? evidence.none));
  }
  return peers;
}

function splitRequest(
  root: SpanNode,
  samplingRate: number,
  components: TracedComponents,
  peers: ReadonlyMap<SpanNode, Peer>,
): TracedRequest {
  const weight = roundToDigits(1 / samplingRate, 4);
  const visits: Visit[] = [];
  const pending: { readonly entry: SpanNode; readonly visit: Visit }[] = [];

  function add(component: TracedComponent, span: Span, selfMs: number | null, isError: boolean): Visit {
    const visit = { component, span, selfMs, isError, weight, calls: [] };
    visits.push(visit);
    return visit;
  }

  function enter(entry: SpanNode): Visit {
    const { span } = entry;
    const visit = add(components.service(span.service, span), span, null, span.isError);
    pending.push({ entry, visit });
    return visit;
  }

  /** Adds a consumer behind the broker that its producer or its own span names. Null if neither names one. */
  function deliver(consumer: SpanNode, sentTo: Visit | null): Visit | null {
    const { span } = consumer;
    const peer = span.kind === "consumer" ? brokerOf(span) : null;
    const broker = sentTo ?? (peer === null ? null : add(components.peer(peer, span), span, null, false));
    broker?.calls.push({ ...callAt(span, enter(consumer)), isAsync: true, topic: topicOf(span) });
    return broker;
  }

  function findCalls(entry: SpanNode, visit: Visit): void {
    const steps = [{ node: entry, isDetached: false, isInPeer: false, sentTo: null as Visit | null }];
    for (const step of steps) {
      const { node, isDetached, isInPeer } = step;
      const { span } = node;
      const peer = isInPeer ? undefined : peers.get(node);
      const isAsync = isDetached || (node !== entry && outlasts(span, entry.span));
      let { sentTo } = step;
      const component = peer === undefined ? undefined : components.peer(peer, span);
      if (peer !== undefined && component !== undefined && component !== visit.component) {
        // A service's own spans measure it better than a call whose server span is missing.
        const target = add(component, span, component.peer === null ? null : span.durationMs, span.isError);
        const isMessage = brokerOf(span) !== null;
        if (isMessage) sentTo = target;
        const operation = isMessage ? "write" : peer.isTyped ? explicitOperation(span) : null;
        visit.calls.push({ ...callAt(span, target), isAsync, operation, topic: topicOf(span) });
      }
      const below = { isInPeer: isInPeer || peer !== undefined, sentTo };
      for (const child of node.children) {
        if (!isEntry(child)) steps.push({ node: child, isDetached: isAsync || child.span.isFollower, ...below });
        else if (child.span.kind === "consumer" && sentTo !== null) deliver(child, sentTo);
        else visit.calls.push(callRemote(node, child, isAsync));
      }
    }
    const waits = visit.calls.flatMap(({ isAsync, startMs, endMs }) =>
      isAsync ? [] : { startMs: Math.max(startMs, entry.span.startMs), endMs: Math.min(endMs, endOf(entry.span)) },
    );
    visit.selfMs = Math.max(0, entry.span.durationMs - coveredMs(waits));
  }

  /** Compares only durations across processes, and never timestamps, so clock skew has no effect. */
  function callRemote(parent: SpanNode, child: SpanNode, isDetached: boolean): Call {
    const [caller, callee] = [parent.span, child.span];
    const broker = deliver(child, null);
    if (broker !== null)
      return {
        ...callAt(caller, broker),
        endMs: caller.startMs,
        isError: false,
        operation: "write",
        topic: topicOf(callee),
      };
    const call = callAt(callee, enter(child));
    const isAsync =
      isDetached ||
      callee.isFollower ||
      callee.kind === "consumer" ||
      caller.kind === "producer" ||
      (!caller.isError && callee.durationMs > maxOverrun * caller.durationMs + timerResolutionMs);
    if (caller.kind === "client" && parent.children.length === 1) {
      const networkMs = isAsync && !isDetached ? 0 : Math.max(0, caller.durationMs - callee.durationMs);
      return { ...callAt(caller, call.target), networkMs, isAsync, isError: caller.isError || callee.isError };
    }
    const startMs = Math.max(caller.startMs, Math.min(callee.startMs, endOf(caller) - callee.durationMs));
    return { ...call, startMs, endMs: startMs + callee.durationMs, isAsync };
  }

  const first = deliver(root, null) ?? enter(root);
  // Use a work list, because a trace can be deeper than the call stack.
  for (const { entry, visit } of pending) findCalls(entry, visit);
  return [first, ...visits.filter((visit) => visit !== first)];
}

/** A callee that takes more than this multiple of its caller's time continues after the response. */
const maxOverrun = 1.5;
/** Some tracers round times to whole milliseconds. */
const timerResolutionMs = 1;

/** Whether a span starts a visit. Nested server or consumer spans of one service are layers of one handler. */
function isEntry({ span, parent }: SpanNode): boolean {
  if (parent === null || parent.span.service !== span.service) return true;
  const isSent = parent.span.kind === "producer" || messagingStepOf(parent.span) === "send";
  return span.kind === "consumer" && (isSent || parent.span.traceId !== span.traceId);
}

/** Whether most of a span runs after the response that its own process sent. */
function outlasts(span: Span, entry: Span): boolean {
  return endOf(span) - endOf(entry) > span.durationMs / 2 + timerResolutionMs;
}

function callAt(span: Span, target: Visit): Call {
  const { startMs, isError } = span;
  return { target, startMs, endMs: endOf(span), networkMs: 0, isAsync: false, isError, operation: null, topic: "" };
}

function topicOf({ attributes }: Span): string {
  if (attributes.get("messaging.destination.temporary") === "true") return "";
  const keys = ["messaging.destination.name", "messaging.destination", "message_bus.destination"];
  const topic = cleanName(attributeOf(attributes, ...keys) ?? "");
  return /\d{3}/.test(topic) ? "" : topic;
}
