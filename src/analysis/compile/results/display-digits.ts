import type { Design } from "#src/core/design/document.ts";
import { budgetOf } from "#src/core/design/slo-targets.ts";
import type { CostLine } from "#src/core/results/cost-report.ts";
import { estimateDigits, excessDigits } from "#src/core/util/precision.ts";
import type { CompiledDesign } from "../compiled-design.ts";
import { defaultInputsOf } from "../default-inputs.ts";

/** Matches the settings that determine a component's capacity, or the work that reaches it. */
const capacitySetting = /^(capacityPerSecond|concurrency|instances|calls|skew)$|(Ratio|Work|Tokens)$/;

/** Returns the significant digits of max throughput and saturation points. */
export function limitDigitsOf(compiled: CompiledDesign): number {
  const { nodes, edges } = compiled.state.design;
  const isEstimate =
    defaultInputsOf(compiled).some(({ setting, scales }) => scales.includes("work") || capacitySetting.test(setting)) ||
    [...nodes.values(), ...edges.values()].some(({ ranges = {} }) =>
      Object.keys(ranges).some((key) => capacitySetting.test(key)),
    );
  return isEstimate ? estimateDigits : 3;
}

/** Returns the significant digits of the monthly total. It's exact only if the user entered every cost. */
export function costDigitsOf(design: Design, lines: readonly CostLine[], total: number | null): number {
  const isEstimate = lines.some(({ resource, monthlyCost }) => resource !== null && (monthlyCost ?? 0) > 0);
  const digits = isEstimate ? estimateDigits : 3;
  const budget = budgetOf(design);
  return total === null || budget === null ? digits : excessDigits(total, budget, digits);
}
