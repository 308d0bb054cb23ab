import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { isAutoSized } from "./auto-size.ts";

/**
 * Returns the settings that give a component at least `count` instances. A count that follows the load gets a minimum,
 * because a fixed count would stop it from scaling.
 */
export function instanceCountSettings(node: DesignNode, kind: ComponentKind, count: number): Settings {
  const policy = kind.serving(node.settings)?.autoscaling;
  if (policy !== undefined) return { minInstances: count, maxInstances: Math.max(count, policy.maxInstances) };
  return isAutoSized(node, kind) ? { minInstances: count } : { instances: count };
}
