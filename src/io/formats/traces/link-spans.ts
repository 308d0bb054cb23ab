import { ascending, lookUpAll } from "#src/core/util/collections.ts";
import { messagingStepOf } from "./operations.ts";
import { attributeOf, endOf, type Span } from "./span.ts";

export interface SpanNode {
  readonly span: Span;
  parent: SpanNode | null;
  readonly children: SpanNode[];
}

interface SpanForest {
  readonly roots: readonly SpanNode[];
  /** Number of roots that name a parent which is missing from their trace. */
  readonly orphanCount: number;
}

/** Limits the search for an orphan's parent, which would otherwise be quadratic. */
const maxAdoptionCandidates = 200;

/** Arranges spans into trees. It drops duplicates, follows message links, adopts orphans, and breaks cycles. */
export function linkSpans(spans: readonly Span[]): SpanForest {
  const { nodes, byId } = deduplicate(spans);
  for (const node of nodes) node.parent ??= findParent(node, byId);
  adoptOrphans(nodes);
  const sends = findSends(nodes, byId);
  for (const node of nodes) if (node.span.kind === "consumer") node.parent = sends.get(node.parent) ?? node.parent;
  breakCycles(nodes);
  const kept = withoutBookkeeping(nodes, sends);
  for (const node of kept) node.parent?.children.push(node);
  const roots = kept.filter(({ parent }) => parent === null).sort(ascending((item) => item.span.startMs));
  // If no span of a trace is a true root, the trace only began in an uninstrumented caller, and nothing is missing.
  const complete = new Set(roots.flatMap(({ span }) => (span.parentId === null ? span.traceId : [])));
  const orphans = roots.filter(({ span }) => span.parentId !== null && complete.has(span.traceId));
  return { roots, orphanCount: orphans.length };
}

/** Zipkin-style tracers give both sides of a call one ID, so a client and a server span with one ID aren't duplicates. */
function deduplicate(spans: readonly Span[]): { nodes: SpanNode[]; byId: ReadonlyMap<string, SpanNode> } {
  const unique = new Map<string, SpanNode>();
  for (const span of spans) {
    const key = span.kind === "server" ? `${span.id} server` : span.id;
    unique.getOrInsertComputed(key, () => ({ span, parent: null, children: [] }));
  }
  const byId = new Map<string, SpanNode>();
  for (const node of unique.values()) {
    const { id, kind } = node.span;
    if (kind === "server") node.parent = unique.get(id) ?? null;
    if (kind === "server" || !byId.has(id)) byId.set(id, node);
  }
  return { nodes: [...unique.values()], byId };
}

/** A consumer often starts a new trace and only links to the message's producer. A batch follows its first link. */
function findParent({ span }: SpanNode, byId: ReadonlyMap<string, SpanNode>): SpanNode | null {
  const parent = span.parentId === span.id ? undefined : byId.get(span.parentId ?? "");
  if (parent !== undefined && (span.kind !== "consumer" || parent.span.service !== span.service)) return parent;
  const linked = lookUpAll(byId, span.linkedIds);
  const producer = linked.find((other) => other.span.kind === "producer" || span.kind === "consumer");
  return parent?.span.kind === "producer" ? parent : (producer ?? parent ?? null);
}

/** If a span inside a service lost its parent, attaches it to that service's server span that contains it in time. */
function adoptOrphans(nodes: readonly SpanNode[]): void {
  const isEntry = ({ kind }: Span): boolean => kind === "server" || kind === "consumer";
  const orphans = nodes.filter(({ span, parent }) => parent === null && span.parentId !== null && !isEntry(span));
  if (orphans.length === 0) return;
  const keyOf = ({ traceId, service }: Span): string => `${traceId} ${service}`;
  const hosts = nodes.filter(({ span }) => isEntry(span) || span.parentId === null);
  const entries = Map.groupBy(hosts, ({ span }) => keyOf(span));
  for (const orphan of orphans) {
    const { startMs } = orphan.span;
    const candidates = entries.get(keyOf(orphan.span))?.slice(0, maxAdoptionCandidates);
    orphan.parent = candidates?.find(({ span }) => span.startMs <= startMs && startMs <= endOf(span)) ?? null;
  }
}

/** Makes the earliest span of each cycle a root. */
function breakCycles(nodes: readonly SpanNode[]): void {
  const visitedFrom = new Map<SpanNode, SpanNode>();
  for (const start of nodes) {
    let node: SpanNode | null = start;
    for (; node !== null && !visitedFrom.has(node); node = node.parent) visitedFrom.set(node, start);
    if (node === null || visitedFrom.get(node) !== start) continue;
    let earliest = node;
    for (let other = node.parent; other !== null && other !== node; other = other.parent)
      if (other.span.startMs < earliest.span.startMs) earliest = other;
    earliest.parent = null;
  }
}

type Sends = ReadonlyMap<SpanNode | null, SpanNode | undefined>;

/** Maps each span that creates a message to the one that sends it: by a link, or else by the trace and destination. */
function findSends(nodes: readonly SpanNode[], byId: ReadonlyMap<string, SpanNode>): Sends {
  const keyOf = ({ span: { traceId, service, attributes } }: SpanNode): string =>
    `${traceId} ${service} ${attributeOf(attributes, "messaging.destination.name", "messaging.destination")}`;
  const sends = new Map<SpanNode | string | undefined, SpanNode>();
  for (const node of nodes.filter(({ span }) => messagingStepOf(span) === "send"))
    for (const key of [keyOf(node), ...node.span.linkedIds.map((id) => byId.get(id))]) sends.set(key, node);
  const creates = nodes.filter(({ span }) => messagingStepOf(span) === "create");
  return new Map(creates.map((node) => [node, sends.get(node) ?? sends.get(keyOf(node))]));
}

/** Drops the spans that settle messages, and those that create or fetch them if other spans send or process them. */
function withoutBookkeeping(nodes: readonly SpanNode[], sends: Sends): readonly SpanNode[] {
  const processors = new Set(
    nodes.flatMap(({ span }) => (span.kind === "consumer" && messagingStepOf(span) === null ? span.service : [])),
  );
  const parents = new Set(nodes.map(({ parent }) => parent));
  return nodes.filter((node) => {
    const [step, isConsumer] = [messagingStepOf(node.span), node.span.kind === "consumer"];
    if (step === "settle") return isConsumer && parents.has(node);
    if (parents.has(node)) return true;
    return step === "receive" ? isConsumer && !processors.has(node.span.service) : sends.get(node) === undefined;
  });
}
