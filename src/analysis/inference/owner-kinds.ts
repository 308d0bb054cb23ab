import { catalog } from "#library/catalog.ts";
import { coordinatorKinds } from "#library/families.ts";
import type { DesignNode } from "#src/core/design/document.ts";

/**
 * How well a component type suits an entity or endpoint. An "unusual" owner is still valid: a matching engine keeps its
 * order book in memory, and a CDN serves video segments.
 */
export type OwnerFit = "usual" | "unusual" | "impossible";

export function storeFit({ kind: id }: DesignNode): OwnerFit {
  const kind = catalog.get(id);
  if (kind === undefined || kind.isContainer) return "impossible";
  if (["data", "cache", "messaging"].includes(kind.category) || coordinatorKinds.has(id)) return "usual";
  // A rate limiter keeps counters, and DNS keeps records. Other routers only forward requests.
  return kind.role === "router" && id !== "rate-limiter" && id !== "dns" ? "impossible" : "unusual";
}

const otherServers: ReadonlySet<string> = new Set(["api-gateway", "websocket-gateway", "authentication-service"]);

export function serverFit({ kind: id }: DesignNode): OwnerFit {
  const kind = catalog.get(id);
  if (kind === undefined || kind.isContainer || kind.role === "source") return "impossible";
  return kind.category === "compute" || otherServers.has(id) ? "usual" : "unusual";
}
