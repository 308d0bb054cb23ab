import type { Design, JsonValue } from "#src/core/design/document.ts";
import type { AssumedValue } from "./sensitivity/assumption-candidates.ts";

/** Returns the value that the design sets in place of a default, or undefined if the default still applies. */
export function userValueOf(
  { nodes, edges, requirements }: Design,
  { of, id, setting }: AssumedValue,
): JsonValue | undefined {
  return of === "requirements" ? requirements.peakFactor : (of === "node" ? nodes : edges).get(id)?.settings?.[setting];
}
