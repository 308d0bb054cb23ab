import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { comparableMachine } from "#src/core/component-api/deployment/hostings.ts";
import { roundUpToNice } from "#src/core/component-api/rules/fixes.ts";
import type { Settings } from "#src/core/design/document.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { formatBytes } from "#src/core/util/format.ts";

/** More than this on one machine isn't a practical fix. */
const maxMemoryBytes = 1e12;

function fixOf({ node }: ResolvedNode, title: string, settings: Settings): Fix {
  return { title, edit: { nodeSettings: { [ownerId(node.id)]: settings } } };
}

/** Raises a node's `memoryBytes` to `bytes`, through its machine or RAM if it follows from those. */
export function memoryFix(resolved: ResolvedNode, name: string, bytes: number): Fix | null {
  const { kind, rawSettings, settings, serving } = resolved;
  const configured = rawSettings as Settings;
  if (typeof settings["ramBytes"] !== "number" || "memoryBytes" in configured) {
    const memoryBytes = roundUpToNice(bytes);
    // A cache's setting is its total, and a database's is per instance.
    if (memoryBytes > maxMemoryBytes * (kind.id === "cache" ? (serving?.instances ?? 1) : 1)) return null;
    return fixOf(resolved, `Increase ${name} memory to ${formatBytes(memoryBytes)}`, { memoryBytes });
  }
  const needed = (bytes * settings["ramBytes"]) / Number(settings["memoryBytes"]);
  if (!(needed <= maxMemoryBytes)) return null;
  const { machine = null, hosting = null } = kind.deployment(rawSettings) ?? {};
  if (machine === null || "ramBytes" in configured) {
    const ramBytes = roundUpToNice(needed);
    return fixOf(resolved, `Increase ${name} RAM to ${formatBytes(ramBytes)}`, { ramBytes });
  }
  const larger = comparableMachine(hosting, { ...machine, memoryBytes: needed });
  if (larger === null || larger.memoryBytes < needed) return null;
  return fixOf(resolved, `Move ${name} to ${larger.id}`, { machine: larger.id });
}
