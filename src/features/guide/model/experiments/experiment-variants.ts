import type { Catalog, ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design, Settings } from "#src/core/design/document.ts";
import { recommendInstances } from "#src/core/engine/sizing/sizing-policy.ts";
import { applyMove } from "#src/core/planning/scaling/moves/apply-move.ts";
import { updateNode } from "#src/core/planning/scaling/moves/graph-edits.ts";
import { proposeMove } from "#src/core/planning/scaling/moves/propose-move.ts";
import { isDatabase } from "#src/core/sizing/data-access.ts";
import { machineSettingsFor, machineSizes } from "#src/core/sizing/machine-size.ts";
import type { MoveType } from "#src/core/sizing/move.ts";
import type { MoveContext } from "#src/core/sizing/move-context.ts";
import type { OptimizationId } from "#src/core/what-if/optimization-experiment.ts";

interface Subject {
  /** The stored design. The analyzed copy in `context` has auto-sized instance counts, which must not be saved. */
  readonly design: Design;
  readonly catalog: Catalog;
  readonly context: MoveContext;
  readonly node: ResolvedNode;
  readonly utilization: number;
}

/** The designs that an experiment compares. */
export interface Variants {
  /** The values to test, such as replica counts, in ascending order. The first is the current design's value. */
  readonly amounts: readonly number[];
  /** The amount to propose. By default, it's the smallest that meets the utilization target. */
  readonly assumedAmount?: number | undefined;
  build(amount: number): Design | null;
}

/** Returns an optimization's variants, the reason that the design rules it out, or null if it doesn't apply. */
export function variantsOf(id: OptimizationId, subject: Subject): Variants | string | null {
  const { design, node, utilization } = subject;
  const { kind, settings, serving } = node;
  const isApplicationServer = ["service", "web-server", "worker", "undecided"].includes(kind.id);
  const setting = (amounts: readonly number[], changes: (amount: number) => Settings): Variants => ({
    amounts,
    build: (amount) => updateNode(design, node.node.id, changes(amount)),
  });
  switch (id) {
    case "index":
      return Number(settings["scanRatio"] ?? 0) > 0
        ? setting([0, 1], () => ({ scanRatio: 0, indexes: Number(settings["indexes"] ?? 0) + 1 }))
        : null;
    case "instances": {
      if (!isApplicationServer || serving === null || serving.autoscaling !== undefined) return null;
      const current = serving.instances;
      const needed = Math.max(current + 1, recommendInstances(current * utilization));
      const counts = new Set([current, Math.ceil(Math.sqrt(current * needed)), needed, 2 * needed]);
      return setting([...counts], (instances) => ({ instances }));
    }
    case "larger": {
      const sizes = isApplicationServer || isDatabase(node) ? machineSizes(node).slice(0, 3) : [];
      return sizes.length > 1 ? setting(sizes, (vcpus) => machineSettingsFor(node, vcpus)) : null;
    }
    case "cache":
    case "cdn":
      return moveVariants(subject, id, (hitRatio = 0) => [0, hitRatio / 2, hitRatio, 0.99]);
    case "replicas": {
      // Existing replicas serve no reads yet, and the experiment must not remove them.
      const idle = Number(settings["replicasPerShard"] ?? 0);
      return moveVariants(subject, "read-replicas", () => [0, ...[0, 1, 2, 4].map((more) => Math.max(idle, 1) + more)]);
    }
    case "shards":
      return moveVariants(subject, "shards", () => [1, 2, 4, 8, 16]);
  }
}

function moveVariants(
  { design, catalog, context, node }: Subject,
  type: MoveType,
  amounts: (assumedHitRatio?: number) => readonly number[],
): Variants | string | null {
  const move = { type, node: node.node.id };
  const proposal = proposeMove(context, move);
  if (proposal === null || typeof proposal === "string") return proposal;
  return {
    amounts: amounts(proposal.assumedHitRatio),
    assumedAmount: proposal.assumedHitRatio,
    build: (amount) => applyMove(design, catalog, move, amount),
  };
}
