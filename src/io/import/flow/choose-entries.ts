import { prefer } from "#src/analysis/inference/find-missing-calls.ts";
import { tierOf } from "#src/analysis/inference/orient-lines.ts";
import { depthsFrom, forwards, isService, isTelemetrySink, type SketchNode } from "#src/analysis/inference/sketch.ts";
import { hasAny, tokenize } from "#src/core/component-api/names/tokens.ts";
import { ascending } from "#src/core/util/collections.ts";
import { postOrder } from "#src/core/util/graph.ts";
import { type Access, noAccess } from "../evidence.ts";
import type { ImportedComponent } from "../imported-graph.ts";

type Nodes = readonly SketchNode[];
type Test = (node: SketchNode) => boolean;

const staff = tokenize(
  "admin administrator developer dev devops engineer operator ops sre analyst scientist staff team moderator support",
);
const frontendTerms = tokenize("frontend storefront ui web website www");

export const isStaff = ({ name = "" }: { readonly name?: string }): boolean => hasAny(tokenize(name), staff);

/** An item that serves no requests is no entry, even if it publishes a port. */
export const entryAccessOf = (component: ImportedComponent | undefined): Access | undefined =>
  component?.supportRole && !component.skipped ? noAccess : component?.access;

const targetsOf = ({ outgoing }: SketchNode): Nodes => outgoing.map(({ target }) => target);
const isFrontend: Test = ({ kind, name }) => kind === "web-server" || hasAny(name, frontendTerms);
/** A component that calls nothing would take a share of the traffic away from the rest of the design. */
const isConnected: Test = (node) => !targetsOf(node).every(isTelemetrySink);
const isUncalled: Test = ({ incoming }) => incoming.length === 0;
const hasClient: Test = ({ incoming }) => incoming.some(({ source }) => source.role === "source");
const isFront: Test = (node) =>
  forwards(node) && targetsOf(node).some((target) => isService(target) || forwards(target));

/** The excluded types handle background work or outgoing calls. */
const takesRequests: Test = (node) =>
  !/^(?:worker|nat-gateway|shard-router|connection-pooler)$/.test(node.kind) &&
  (forwards(node) || isService(node) || /^(?:undecided|websocket-gateway)$/.test(node.kind));

const takesEvents: Test = (node) =>
  (node.role === "broker" || node.kind === "object-storage") && !targetsOf(node).every(forwards);

/**
 * Returns the components that users call: the public listeners that aren't behind another one.
 * @param mayGuess whether the shape of the graph decides if there's no public listener
 */
export function chooseEntries(
  nodes: Nodes,
  accessOf: (node: SketchNode) => Access | undefined,
  mayGuess: boolean,
): Nodes {
  const open = nodes.filter((node) => accessOf(node)?.from !== "none" && !/^(?:source|container)$/.test(node.role));
  const isPublic: Test = (node) => accessOf(node)?.from === "public";
  const isDeliberate: Test = (node) => !accessOf(node)?.isIncidental;
  const listeners = open.filter((node) => isPublic(node) && takesRequests(node));
  if (listeners.length > 0) {
    const outer = outermost(listeners, targetsOf);
    // Any caller explains an incidental listener, and so does a router or a client's target beside it.
    // Others must be behind a front.
    const kept = new Set(prefer(prefer(outer, isFront), hasClient));
    const unfronted = outermost(listeners, (node) => (forwards(node) || isFrontend(node) ? targetsOf(node) : []));
    const entries = unfronted.filter((node) => kept.has(node) || isDeliberate(node));
    // A frontend serves its pages without calling anything.
    return (
      entries.some(isConnected) ? entries.filter((node) => isConnected(node) || isFrontend(node)) : entries
    ).filter((node) => !hasClient(node));
  }
  if (!mayGuess) return [];
  const candidates = prefer(open, (node) => takesRequests(node) || takesEvents(node));
  // A scheduled job can call the router that users call, so that router isn't behind it.
  const jobs = depthsFrom(nodes.filter(({ kind }) => kind === "task-scheduler"));
  const next = (node: SketchNode): Nodes =>
    targetsOf(node).filter((target) => !(jobs.get(node) === 1 && isService(node) && forwards(target)));
  const roots = [isConnected, takesRequests, forwards, isDeliberate, isUncalled, isPublic].reduce<Nodes>(
    prefer,
    outermost(candidates, next),
  );
  if (!roots.some(isConnected)) return roots.slice(0, 1);
  // A root with little behind it, up to its queues, is a side job.
  // Only the first roots are measured, because each needs a search.
  const sizes = roots
    .slice(0, 100)
    .map((node) => depthsFrom([node], ({ source }) => source === node || source.role !== "broker").size);
  const minSize = Math.max(...sizes) / 3;
  return roots.filter((node, index) => forwards(node) || (sizes[index] ?? minSize) >= minSize);
}

/** Returns true if traffic could plausibly enter somewhere other than at the client's only target. */
export function hasSeveralEntries(
  client: SketchNode,
  unreached: Nodes,
  accessOf: (node: SketchNode) => Access | undefined,
): boolean {
  const [entry, second] = targetsOf(client);
  if (entry === undefined || second !== undefined) return second !== undefined;
  const isEntryPublic = accessOf(entry)?.from === "public";
  const isOpen: Test = (node) => {
    const from = accessOf(node)?.from;
    if (from === "public") return true;
    return isUncalled(node) && (from === undefined || (from === "private" && !isEntryPublic));
  };
  return unreached.some((node) => takesRequests(node) && isOpen(node) && (isConnected(node) || !isConnected(entry)));
}

/** Returns the nodes that no other leads to. In a cycle, that's the one whose type is closest to the clients. */
function outermost(nodes: Nodes, next: (node: SketchNode) => Nodes): Nodes {
  const [outer, behind] = [new Set(nodes), new Set<SketchNode>()];
  for (const node of postOrder(nodes.toSorted(ascending(({ kind }) => tierOf(kind))), next).reverse()) {
    if (behind.has(node)) outer.delete(node);
    for (const target of next(node)) behind.add(target);
  }
  return [...outer];
}
