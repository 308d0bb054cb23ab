import { machineCount } from "#src/analysis/appearance/node-appearance.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { resourceReporter } from "#src/analysis/compile/results/resource-reports.ts";
import { chooseMachine } from "#src/analysis/editing/deployment-commands.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { evaluateVariant, type Variant } from "#src/analysis/what-if/variant.ts";
import type { MachineChoice } from "#src/core/component-api/deployment/with-machine.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { maxBy, sum } from "#src/core/util/collections.ts";

export interface MachineTrialOptions {
  readonly load: number;
  readonly whatIfEffects: readonly ScenarioEffect[];
  readonly id: string;
  readonly choices: readonly MachineChoice[];
}

export interface MachineOutcome {
  /** The component's whole bill, including replicas, storage, and usage. */
  readonly monthlyCost: number | null;
  readonly utilization: number;
  readonly limitingResource: string | undefined;
  /** The working set divided by the memory, or 0 without a data size. */
  readonly memoryUtilization: number;
  /** Differs between machines if the component is auto-sized. */
  readonly count: number;
}

/** Analyzes the design as it would be after choosing each machine. An entry is null if that choice is invalid. */
export function tryMachines(
  design: Design,
  catalog: Catalog,
  { load, whatIfEffects, id, choices }: MachineTrialOptions,
): readonly (MachineOutcome | null)[] {
  return choices.map((choice) => {
    const chosen = chooseMachine(design, { id, choice });
    if (!chosen.ok) return null;
    const variant = evaluateVariant(
      { design, catalog, whatIfEffects },
      { design: finishEdit(design, chosen.value) },
      load,
    );
    return variant && outcomeOf(variant, id);
  });
}

/** Avoids the variant's report, whose latency distributions take most of the time. */
function outcomeOf({ design, compiled, demand, loads, cost }: Variant, id: string): MachineOutcome | null {
  const row = maxBy(
    loads().filter((each) => ownerId(each.id) === id),
    ({ demandUtilization }) => demandUtilization,
  );
  const [owner, busiest] = [compiled.resolved.nodeById.get(id), compiled.resolved.nodeById.get(row?.id ?? "")];
  if (!row || !owner || !busiest) return null;
  const costs = cost().lines.flatMap((line) =>
    line.of === "node" && ownerId(line.id) === id ? (line.monthlyCost ?? []) : [],
  );
  const { resources, limitingResource } = resourceReporter(compiled, demand())(busiest, row);
  return {
    monthlyCost: costs.length === 0 ? null : sum(costs),
    utilization: row.demandUtilization,
    limitingResource,
    memoryUtilization: resources?.find(({ resource }) => resource === "memory")?.utilization ?? 0,
    count: machineCount(design.nodes.get(id) ?? owner.node, owner.kind, owner.serving?.instances),
  };
}
