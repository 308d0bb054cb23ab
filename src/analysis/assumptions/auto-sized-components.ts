import { catalog, kindDirectory } from "#library/catalog.ts";
import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import type { CommandResult } from "#src/core/design/commands/command-result.ts";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { succeed } from "#src/core/util/result.ts";

export interface AutoSizedComponent {
  /** The node's ID. */
  readonly key: string;
  readonly instances: number;
  /** The capacity of one instance in req/s. Null if it's unlimited. */
  readonly capacityPerInstance: number | null;
}

/** Reads whether a count is auto-sized from the design, because the report can be one edit behind. */
export function listAutoSized({ nodes }: Design, report: AnalysisReport): readonly AutoSizedComponent[] {
  return report.nodes.flatMap(({ id, instances, capacityPerSecond }) => {
    const node = nodes.get(id);
    const kind = catalog.get(node?.kind ?? "");
    if (node === undefined || kind === undefined || !isAutoSized(node, kind)) return [];
    const count = instances || 1;
    return [{ key: id, instances: count, capacityPerInstance: capacityPerSecond && capacityPerSecond / count }];
  });
}

/** Stores the computed instance counts, which turns off auto-sizing for those components. */
export const pinInstanceCounts: Command<readonly AutoSizedComponent[]> = (design, components) =>
  components.reduce<CommandResult>(
    (outcome, { key: id, instances }) =>
      outcome.ok
        ? setSetting(outcome.value, { id, key: "instances", value: instances, kinds: kindDirectory })
        : outcome,
    succeed(design),
  );
