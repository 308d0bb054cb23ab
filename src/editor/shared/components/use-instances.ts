import { catalog, kindDirectory } from "#library/catalog.ts";
import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { useIsRedacted, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

interface Instances {
  readonly count: number;
  /** True if the analysis computes the count. Setting a count pins it. */
  readonly isAuto: boolean;
  /** True if an interview hides the auto-sized count. `count` is then only the starting point for a stepper. */
  readonly isHidden: boolean;
  readonly set: (count: number) => void;
}

/** Returns a component's instance count and a setter, or null if its type has no instance count. */
export function useInstances(node: DesignNode): Instances | null {
  const session = useSessionCommands();
  const analyzed = useSession((state) => state.nodeMetrics.get(node.id)?.instances);
  const areMetricsHidden = useIsRedacted();
  const kind = catalog.get(node.kind);
  const resolved = kindDirectory.numberOf(node.kind, node.settings ?? {}, "instances");
  if (kind === undefined || resolved === undefined) return null;
  const isAuto = isAutoSized(node, kind);
  const count = (isAuto ? analyzed : undefined) ?? node.settings?.["instances"] ?? resolved;
  return {
    isAuto,
    isHidden: isAuto && areMetricsHidden,
    count: typeof count === "number" ? count : 1,
    set(value) {
      const args = { id: node.id, key: "instances", value, kinds: kindDirectory };
      const error = session.run(`Set instances of ${recordName(node)}`, setSetting, args, `${node.id} instances`);
      if (error !== null) session.notify("problem", error);
    },
  };
}
