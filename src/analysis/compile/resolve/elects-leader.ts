import type { ResolvedNode } from "./resolved-design.ts";

/** Whether a node is a consensus group. In other nodes with members, such as HSMs, each one serves by itself. */
export function electsLeader({ kind, settings, rawSettings }: ResolvedNode): boolean {
  return "members" in settings && kind.reliability(rawSettings).unitsActive === 1;
}
