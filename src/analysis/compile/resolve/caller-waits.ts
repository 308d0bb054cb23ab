import type { Role } from "#src/core/component-api/visit-context.ts";
import type { ResolvedEdge } from "./resolved-design.ts";

/** These publish from a log after they respond, as a database does with its change stream. */
const publishesLater: ReadonlySet<Role> = new Set(["store", "replica", "broker"]);

/**
 * Whether a call over the edge is part of the caller's request, so that it adds latency and can fail the request. An
 * async producer still waits for the broker's acknowledgment, though not for delivery.
 *
 * @param batch Writes per call. A batch is sent after its writes have completed.
 */
export function callerWaits(
  { source, target, mode }: Pick<ResolvedEdge, "source" | "target" | "mode">,
  batch = 1,
): boolean {
  if (batch > 1) return false;
  if (mode === "replication") return source.settings["replication"] === "synchronous";
  const isFromLog = publishesLater.has(source.kind.role) || source.isLabel === true;
  return mode === "synchronous" || (target.kind.role === "broker" && !isFromLog);
}
