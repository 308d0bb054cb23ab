import { appendTo, ascending, unique } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { Estimator, type EstimatorModel, isEstimated, type MeasuredEffect } from "./estimator.ts";
import type { Measure } from "./measures.ts";
import { resourcesOf } from "./resource-limits.ts";
import { centralSample, solveWith } from "./samples.ts";
import type { UncertainInput } from "./uncertain-inputs.ts";

/** One variant, in which a group of inputs is at one percentile. */
interface Probe {
  readonly group: readonly UncertainInput[];
  readonly probability: number;
}

/** A user's range can be on any setting, so it's probed on both sides. A default's effect is close to a power law. */
export function planProbes(inputs: readonly UncertainInput[]): readonly Probe[] {
  const unknown = inputs.filter((input) => !isEstimated(input));
  return [...Map.groupBy(unknown, ({ group }) => group).values()].flatMap((group) => {
    // Probe a default on the side that lowers the load, because an overload would hide its effect on latency.
    const lighter = /^(hitRatio|coveredRatio|skew)$/.test(group[0]?.setting ?? "") ? 0.8 : 0.2;
    const probabilities = group[0]?.basis === "range" ? [0.02, 0.2, 0.8, 0.98] : [lighter];
    return probabilities.map((probability) => ({ group, probability }));
  });
}

/** Smaller relative changes are ignored. */
const minChange = 1e-3;

interface Point {
  readonly input: UncertainInput;
  readonly value: number;
  readonly multiple: number;
}

/** Solves the probes, and returns their effects on each resource and measure. */
export function measureEffects(
  model: Omit<EstimatorModel, "effects">,
  measures: readonly Measure[],
): EstimatorModel["effects"] {
  const points = new Map<string, Point[]>();
  const central = new Map(resourcesOf(model.state.analysis).map(({ key, utilization }) => [key, utilization]));
  const before = new Estimator({ ...model, effects: new Map() }, centralSample);
  for (const { group, probability } of planProbes(model.inputs)) {
    const [input] = group;
    const variant = solveWith(model.state, group, ({ quantile }) => quantile(probability));
    if (input === undefined || variant === null) continue;
    const record = (term: string, multiple: number): void => {
      if (multiple > 0 && Number.isFinite(multiple))
        appendTo(points, term, { input, value: input.quantile(probability), multiple });
    };
    const changes = new Map<string, MeasuredEffect[]>();
    for (const { key, utilization } of resourcesOf(variant.analysis)) {
      const multiple = utilization / (central.get(key) ?? utilization);
      record(key, multiple);
      changes.set(key, [{ input, at: () => multiple }]);
    }
    // The estimate already follows the utilizations, so record only what they don't explain.
    const after = new Estimator({ ...model, effects: changes }, centralSample);
    for (const { term, central: value, estimate, solve } of measures)
      record(term, solve(variant) / value / (estimate(after)(0) / estimate(before)(0)));
  }
  return new Map(
    [...points].map(([term, all]) => {
      const active = all.filter(({ multiple }) => Math.abs(multiple - 1) > minChange);
      return [term, unique(active.map(({ input }) => input)).map((input) => interpolate(input, all))];
    }),
  );
}

/** Connects an input's points with straight lines on log scales, and extends the outer ones. */
function interpolate(input: UncertainInput, points: readonly Point[]): MeasuredEffect {
  const isComplement = input.field.unit === "ratio" && input.value > 0.5;
  const positionOf = (value: number): number => Math.log(Math.max(1e-9, isComplement ? 1 - value : value));
  const own = [...points.filter((point) => point.input === input), { value: input.value, multiple: 1 }];
  const knots = [...new Map(own.map(({ value, multiple }) => [positionOf(value), Math.log(multiple)]))]
    .map(([x, y]) => ({ x, y }))
    .sort(ascending(({ x }) => x));
  const at = (value: number): number => {
    if (value === input.value) return 1;
    const position = positionOf(value);
    const index = clamp(
      knots.findLastIndex(({ x }) => x <= position),
      0,
      knots.length - 2,
    );
    const [from, to] = [knots[index], knots[index + 1]];
    return from && to ? Math.exp(from.y + ((to.y - from.y) * (position - from.x)) / (to.x - from.x)) : 1;
  };
  return { input, at };
}
