import { withAutoSizes } from "#src/analysis/compile/auto-size.ts";
import { baselineState } from "#src/analysis/compile/baseline-state.ts";
import type { NodeScale } from "#src/analysis/compile/resolve/scaled-nodes.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { evaluateVariant, type Variant } from "#src/analysis/what-if/variant.ts";
import type { Spread } from "#src/core/component-api/default-ranges.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { applyVariations, type Variation } from "./apply-variations.ts";
import { stratifiedSample } from "./sampling.ts";
import { multipleAt, scaleAt, type UncertainInput } from "./uncertain-inputs.ts";

/** A quantity by sample number. Sample 0 has every input at its central value. */
export type Sampled = (sample: number) => number;

export interface Samples {
  /** The highest sample number. */
  readonly count: number;
  /** By sample number. Null if the input keeps its central value. */
  values(input: UncertainInput): Float64Array | null;
  /** A multiple that isn't a setting, such as a price level or the solver's error. */
  multiples(group: string, spread: Pick<Spread, "low" | "high">): Sampled;
}

export const one: Sampled = () => 1;

export const centralSample: Samples = { count: 0, values: () => null, multiples: () => one };

/** Each group of inputs has its own seed, so setting one input leaves the samples of the others unchanged. */
export function seededSamples(count: number): Samples {
  const columns = new Map<string, Float64Array>();
  function draw(group: string, key: string, quantile: (probability: number) => number, central: number): Float64Array {
    return columns.getOrInsertComputed(`${group}: ${key} ${central}`, () => {
      const column = new Float64Array(count + 1).fill(central);
      column.set(stratifiedSample(count, Number.parseInt(checksum(group).slice(-8), 16)).map(quantile), 1);
      return column;
    });
  }
  const byInput = new Map<UncertainInput, Float64Array>();
  return {
    count,
    values: (input) =>
      byInput.getOrInsertComputed(input, () => draw(input.group, input.range.join(), input.quantile, input.value)),
    multiples: (group, spread) =>
      fromColumn(draw(group, `${spread.low} ${spread.high}`, (level) => multipleAt(spread, level), 1)),
  };
}

export function valueIn(samples: Samples, input: UncertainInput, sample: number): number {
  return samples.values(input)?.[sample] ?? input.value;
}

export function fromColumn(column: Float64Array): Sampled {
  return (sample) => column[sample] ?? Number.NaN;
}

/** Lists the values of all samples but the central one. */
export function valuesOf(sampled: Sampled, count: number): number[] {
  return Array.from({ length: count }, (_, index) => sampled(index + 1));
}

/**
 * Evaluates the design with other values for some inputs. Returns null if they conflict.
 * @param counts instances by node ID. Other auto counts and machines stay as they are.
 */
export function solveWith(
  state: SolvedState,
  inputs: readonly UncertainInput[],
  valueFor: (input: UncertainInput) => number,
  counts: ReadonlyMap<string, number> = new Map(),
): Variant | null {
  const { catalog, whatIfEffects, report } = state;
  const design = withAutoSizes(state.design, catalog);
  const scales = new Map<string, NodeScale>();
  for (const input of inputs)
    for (const quantity of input.scales)
      scales.set(input.id, { ...scales.get(input.id), [quantity]: scaleAt(input, valueFor(input)) });
  const variations: Variation[] = inputs.flatMap((input) =>
    input.scales.length > 0 ? [] : { input, value: valueFor(input) },
  );
  for (const [id, value] of counts) variations.push({ input: { of: "node", id, setting: "instances" }, value });
  const base = { design, catalog, whatIfEffects, scenario: { ...baselineState(design), scales } };
  return evaluateVariant(base, { design: applyVariations(design, variations, catalog) }, report.load);
}
