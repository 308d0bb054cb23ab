import { isAutoSized, withAutoSizes } from "#src/analysis/compile/auto-size.ts";
import { baselineState } from "#src/analysis/compile/baseline-state.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { applyEffects, type ScenarioState } from "#src/analysis/compile/scenario.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { replicaSetId } from "#src/core/design/replica-set-id.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { nodeCaption } from "./node-appearance.ts";

/** Caches the design with the what-if applied, because every component's caption needs it. */
const states = new WeakMap<readonly ScenarioEffect[], { design: Design; state: ScenarioState | null }>();

/** Returns a component's caption under a what-if, or null if the what-if doesn't change the component. */
export function whatIfCaption(
  design: Design,
  catalog: Catalog,
  whatIf: readonly ScenarioEffect[],
  id: string,
  hidesAutoSizes = false,
): string | null {
  if (whatIf.length === 0) return null;
  if (states.get(whatIf)?.design !== design) {
    const applied = applyEffects(baselineState(design), whatIf, catalog);
    states.set(whatIf, { design, state: valueOrNull(applied) });
  }
  const state = states.get(whatIf)?.state;
  if (state?.down.has(id) === true) return "unavailable";
  const failed = state?.failedInstances?.get(id);
  const original = design.nodes.get(id);
  const kind = catalog.get(original?.kind ?? "");
  if (original === undefined || kind === undefined) return null;
  if (hidesAutoSizes && failed !== 1 && isAutoSized(original, kind))
    return failed === undefined ? null : "some instances down";
  if (failed !== undefined) return `${formatCountOf(failed, "instance")} down`;
  if (state?.down.has(replicaSetId(id)) === true) return "replicas down";
  const replicas = state?.failedInstances?.get(replicaSetId(id));
  if (replicas !== undefined) return `${formatCountOf(replicas, "replica")} down`;
  const node = state?.design.nodes.get(id);
  if (node === undefined || node === withAutoSizes(design, catalog).nodes.get(id)) return null;
  return nodeCaption(node, kind, kind.serving(node.settings)?.instances);
}
