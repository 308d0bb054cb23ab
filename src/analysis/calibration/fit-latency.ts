import { fitDistribution } from "#src/core/component-api/service-time-distribution.ts";
import type { Settings } from "#src/core/design/document.ts";
import { latencyKeys } from "#src/core/design/measurements.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { type Fit, type FitDraft, rounded } from "./fit-draft.ts";
import { fitLeastSquares, type Parameter } from "./least-squares.ts";
import { percentileOf } from "./predict.ts";

/** A fit within this relative error is as good as the measurement, so a more complex model isn't tried. */
const goodFit = 0.03;

export const logParameter = (start: number, min: number, max: number): Parameter => ({
  start: Math.log(start),
  min: Math.log(min),
  max: Math.log(max),
});

export const timeParameter = (startMs: number): Parameter => logParameter(startMs, 1e-3, 1e9);
export const variabilityParameter = (start: number): Parameter => logParameter(start, 0.02, 10);

/** One latency statistic gives only a scale. Two or more also give a shape. */
export const hasShape = ({ loads }: FitDraft): boolean =>
  loads.some(({ latencies }) => Object.keys(latencies).length > 1);

/** The named distributions to try, in order. Null selects gamma or hyperexponential by the variability. */
export const shapeNames = ["log-normal", null] as const;

/** Fits the parameters, and returns the settings that `valuesAt` derives from them. */
export function fitValues(
  draft: FitDraft,
  id: string,
  parameters: readonly Parameter[],
  valuesAt: (values: readonly number[]) => Settings,
  isRough = false,
): Fit | null {
  const fit = fitLeastSquares(parameters, (values) => draft.residuals(id, valuesAt(values), isRough));
  return fit && { values: valuesAt(fit.values), error: fit.error };
}

/** Tries the models in order until one is good. A later model must be clearly better to replace an earlier one. */
export function firstGoodFit(models: readonly ((best: Fit | null) => Fit | null)[]): Fit | null {
  let best: Fit | null = null;
  for (const model of models) {
    const fit = model(best);
    if (fit !== null && (best === null || fit.error < best.error * 0.8)) best = fit;
    if (best !== null && best.error <= goodFit) break;
  }
  return best;
}

/** Keeps the current distribution if it scales with the mean. */
export function scalableShapeOf(draft: FitDraft, id: string): Settings {
  const distribution = draft.design.nodes.get(id)?.settings?.["serviceTimeDistribution"] ?? "";
  return typeof distribution === "string" ? {} : { serviceTimeDistribution: "log-normal" };
}

/**
 * Fits a component's base latency and its distribution. The capacity stays the same, unless the latency is below the
 * service time. `ownMs` is a first guess.
 */
export function fitLatency(draft: FitDraft, id: string, ownMs: number): Fit | null {
  const timing = draft.timingOf(id);
  const fitNamed = (shape: Settings | null, concurrency: number, startMs: number, variability: number): Fit | null => {
    const valuesAt = ([time = 0, spread = 0]: readonly number[]): Settings => {
      const latencyMs = Math.exp(time);
      const fullCapacity = (concurrency * 1000) / latencyMs;
      return {
        concurrency,
        latencyMs,
        // A blocked thread is busy for the whole latency, so the split into service time and delay doesn't matter.
        capacityPerSecond:
          timing.isBlocking && shape !== null ? fullCapacity : Math.max(timing.capacityPerSecond, fullCapacity),
        ...(shape === null ? scalableShapeOf(draft, id) : { ...shape, variability: Math.exp(spread) }),
      };
    };
    const spread = shape === null ? [] : [variabilityParameter(variability)];
    // A first guess can overload a component that blocks.
    for (const fraction of [1, 1 / 2, 1 / 8, 1 / 64]) {
      const fit = fitValues(draft, id, [timeParameter(startMs * fraction), ...spread], valuesAt);
      if (fit !== null) return fit;
    }
    return null;
  };
  if (!hasShape(draft)) return fitNamed(null, timing.concurrency, ownMs, 1);

  // Only the service time varies, not the pure delay. By Little's law, these slots make most of the latency service
  // time at the same capacity.
  const slotsFor = (latencyMs: number): number =>
    timing.isBlocking
      ? timing.concurrency
      : Math.max(timing.concurrency, Math.floor((0.97 * timing.capacityPerSecond * latencyMs) / 1000));
  const withMoreSlots = (shape: Settings): Fit | null => {
    const first = fitNamed(shape, slotsFor(ownMs), ownMs, 0.7);
    const [latencyMs, variability] = [Number(first?.values["latencyMs"]), Number(first?.values["variability"])];
    const isSettled = first === null || slotsFor(latencyMs) === slotsFor(ownMs);
    return isSettled ? first : (fitNamed(shape, slotsFor(latencyMs), latencyMs, variability) ?? first);
  };
  const shapes = shapeNames.map((name) => ({ serviceTimeDistribution: name }));
  const keepsSlots = draft.isUserSet(id, "concurrency") && slotsFor(ownMs) > timing.concurrency;
  return firstGoodFit([
    ...(keepsSlots ? shapes : []).map((shape) => () => fitNamed(shape, timing.concurrency, ownMs, 0.7)),
    ...shapes.map((shape) => () => withMoreSlots(shape)),
    () => fitPercentiles(draft, id, ownMs),
  ]);
}

/** Fits the component's own percentiles, for a latency that no named distribution describes, such as two modes. */
function fitPercentiles(draft: FitDraft, id: string, ownMs: number): Fit | null {
  const { concurrency, capacityPerSecond, isBlocking } = draft.timingOf(id);
  const lightest = draft.loads.find(({ latencies }) => Object.keys(latencies).length > 1);
  const keys = latencyKeys.slice(1).filter((key) => lightest?.latencies[key] !== undefined);
  if (lightest === undefined || keys.length < 2) return null;
  const othersMs = Math.max(0, (lightest.typicalMs ?? 0) - ownMs);
  const starts = keys.map((key) => lightest.latencies[key] ?? 0).map((ms) => Math.max(ms - othersMs, ms / 10));
  // Each later parameter is a ratio to the previous percentile, which keeps them in order.
  const parameters = starts.map((ms, index) =>
    index === 0 ? timeParameter(ms) : logParameter(ms / (starts[index - 1] ?? ms), 1.005, 1e4),
  );
  const valuesAt = (steps: readonly number[], digits = 15): Settings => {
    let logMs = 0;
    const percentiles = Object.fromEntries(
      keys.map((key, index) => {
        logMs += steps[index] ?? 0;
        return [percentileOf(key), clamp(rounded(Math.exp(logMs), digits), 1e-3, 1e9)];
      }),
    );
    const slots = Math.ceil((capacityPerSecond * fitDistribution({ percentiles }).meanMs) / 1000);
    return {
      serviceTimeDistribution: { percentiles },
      concurrency: isBlocking ? concurrency : Math.max(concurrency, slots),
      ...{ latencyMs: null, capacityPerSecond: null, variability: null },
    };
  };
  const fit = fitLeastSquares(parameters, (steps) => draft.residuals(id, valuesAt(steps)));
  return fit && { values: valuesAt(fit.values, 3), error: fit.error };
}
