import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { baseName, hasAny, type Tokens, tokenize } from "#src/core/component-api/names/tokens.ts";

const standbyTokens = tokenize("passive standby failover");
const roleTokens = tokenize("passive standby failover active primary");
const cacheTier = /^l\d$/;

/** Whether any instance of a type can serve any request, because it keeps no data. */
export function isStateless({ role, tags }: ComponentKind): boolean {
  return role === "router" || tags.includes("stateless");
}

export function isShard(kind: ComponentKind, name: Tokens): boolean {
  return kind.id === "shard" || name.has("shard");
}

export function isNamedStandby(name: Tokens): boolean {
  return hasAny(name, standbyTokens);
}

/** Returns a name without its numbering, and without words such as "active" if the type keeps no data. */
export function sharedName(kind: ComponentKind, name: Tokens): string {
  const words = baseName(name).split(" ");
  return words.filter((word) => !isStateless(kind) || !roleTokens.has(word)).join(" ");
}

/** Returns 1 for "L1 cache", or null if the name has no tier. A request passes the tiers one after the other. */
export function cacheTierOf({ role }: Pick<ComponentKind, "role">, name: Tokens): number | null {
  const token = role === "cache" ? [...name].find((each) => cacheTier.test(each)) : undefined;
  return token === undefined ? null : Number(token.slice(1));
}

/** Returns a key that is the same for components whose types and names make them peers. Null if it can have none. */
export function peerKey(kind: ComponentKind, name: Tokens): string | null {
  if (isShard(kind, name)) return `shard ${baseName(name)}`;
  if (cacheTierOf(kind, name) !== null) return null;
  const shared = sharedName(kind, name);
  // "Service A" and "Service B" are placeholders for different services.
  return shared === "service" || baseName(name) === "" ? null : `${kind.id} ${shared}`;
}
