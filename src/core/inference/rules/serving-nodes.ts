import { parseName } from "../names/parse-name.ts";
import { depthsFrom, isBackingKind, isStore, type SketchEdge, type SketchNode } from "../sketch.ts";
import { hasAny, tokenize } from "../tokens.ts";

/**
 * Returns true if a node with a client name such as "app" or "users" is really a service: a router calls it, or it
 * forwards calls.
 */
export function isServing(node: SketchNode): boolean {
  if (node.incoming.length === 0) return isWebApplication(node);
  if (node.incoming.some(({ source }) => isRouterTo(source, node))) return true;
  // An edge from a downstream node is a reply or a push, not a call, unless that node is a client with a journey.
  const downstream = depthsFrom([node]);
  const isCalled = node.incoming.some(
    ({ source }) => !downstream.has(source) || (source.hasJourney && source.role === "source"),
  );
  // A CDN that nothing calls only delivers files to the client.
  const isDelivery = ({ source }: SketchEdge): boolean =>
    source.kind === "cdn" && !source.hasJourney && source.incoming.every((edge) => isStore(edge.source));
  return isCalled && node.outgoing.length > 0 && !node.incoming.every(isDelivery);
}

const webNames = tokenize("web webapp app frontend front end");

/** A browser can't open a connection to a database, cache, or broker. */
function isWebApplication({ name, outgoing }: SketchNode): boolean {
  return [...name].every((word) => webNames.has(word)) && outgoing.some(({ target }) => isBackingKind(target.kind));
}

const backgroundNouns = tokenize("worker consumer");

/** Detects a service that's named like a worker ("relay") or after a product that it uses ("S3 API"). */
export function servesRequests(node: SketchNode): boolean {
  const { kind, role, name, incoming, outgoing } = node;
  if (incoming.length === 0 || incoming.some(({ source }) => source.role === "broker" || isStore(source))) return false;
  if (kind === "worker")
    return (
      parseName(node.record.name ?? "").entries[0]?.nameClass !== "product" &&
      !hasAny(name, backgroundNouns) &&
      incoming.some(({ source }) => isRouterTo(source, node))
    );
  return (
    (role === "store" || isBackingKind(kind)) &&
    /^(?:api|service|svc|backend)$/.test([...name].at(-1) ?? "") &&
    parseName(node.record.name ?? "").entries[0]?.nameClass === "generic" &&
    outgoing.some(({ target }) => target.role === "store" || target.kind === kind)
  );
}

/** Whether `source` routes requests to the node. If the node calls that router, the edge back is only a reply. */
function isRouterTo(source: SketchNode, node: SketchNode): boolean {
  return (
    (source.role === "router" || source.kind === "reverse-proxy") &&
    !node.outgoing.some(({ target }) => target === source)
  );
}
