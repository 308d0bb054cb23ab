import type { Settings } from "#src/core/design/document.ts";
import { optimalConcurrency } from "#src/core/engine/queueing/universal-scalability.ts";
import { maxOf } from "#src/core/util/collections.ts";
import type { Fit, FitDraft } from "./fit-draft.ts";
import {
  firstGoodFit,
  fitValues,
  hasShape,
  logParameter,
  scalableShapeOf,
  shapeNames,
  timeParameter,
  variabilityParameter,
} from "./fit-latency.ts";
import type { MeasuredLoad } from "./measured-load.ts";
import { predictIdle, saturationPoints } from "./predict.ts";
import { withNodeValues } from "./replay-design.ts";

/** Repeated runs at one load often differ by 10%, so a smaller rise in latency isn't evidence of queueing. */
const minKnee = 1.25;

/** A closed loop has more users as load rises, while its rate can level off or fall. */
export const intensityOf = ({ closed, ratePerSecond }: MeasuredLoad, loads: readonly MeasuredLoad[]): number =>
  closed !== null && loads.every((load) => load.closed !== null) ? closed.users : ratePerSecond;

/** Counts the loads that have a latency and are at least 10% apart. `loads` must be in ascending order. */
export function countLoadLevels(loads: readonly MeasuredLoad[]): number {
  let [count, last] = [0, 0];
  for (const load of loads) {
    if (load.typicalMs === null || intensityOf(load, loads) < last * 1.1) continue;
    [count, last] = [count + 1, intensityOf(load, loads)];
  }
  return count;
}

/** Whether latency rises from the lightest load to the heaviest, by a statistic that both have. */
export function hasKnee(loads: readonly MeasuredLoad[]): boolean {
  const timed = loads.filter(({ typicalMs }) => typicalMs !== null);
  const [light, heavy] = [timed[0]?.latencies ?? {}, timed.at(-1)?.latencies ?? {}];
  const key = (["meanMs", "p50Ms", "p90Ms", "p95Ms", "p99Ms"] as const).find((name) => light[name] && heavy[name]);
  return key !== undefined && countLoadLevels(loads) > 1 && (heavy[key] ?? 0) >= minKnee * (light[key] ?? 0);
}

export const hasMeasuredCapacity = (loads: readonly MeasuredLoad[]): boolean =>
  loads.some(({ measurement }) => measurement.overloaded === true || measurement.utilization !== undefined);

interface Start {
  readonly concurrency: number;
  readonly capacityPerSecond: number;
  readonly latencyMs: number;
  readonly variability: number;
}

/**
 * Fits a component's capacity together with its latency. `ownMs` is a first guess at its base latency, or null if no
 * latency was measured.
 */
export function fitCapacity(draft: FitDraft, id: string, ownMs: number | null): Fit | null {
  const timing = draft.timingOf(id);
  const { instanceRate, instanceUsers } = heaviestLoadOf(draft, id);
  const isShaped = hasShape(draft);
  const levels = countLoadLevels(draft.loads);
  const shapeAt = (name: string | null, spread: number): Settings =>
    isShaped ? { serviceTimeDistribution: name, variability: Math.exp(spread) } : scalableShapeOf(draft, id);
  const spreadOf = ({ variability }: Start) => (isShaped ? [variabilityParameter(variability)] : []);
  const first: Start = {
    concurrency: timing.concurrency,
    capacityPerSecond: instanceRate / 0.85,
    latencyMs: ownMs ?? timing.latencyMs,
    variability: 0.7,
  };
  const startOf = (fit: Fit | null): Start => ({ ...first, ...fit?.values });
  const linear = { contention: null, coherency: null };

  /** A queue with a fixed service time, followed by a pure delay. */
  const fitQueue = (concurrency: number, start: Start, shape: string | null, isRough = false): Fit | null => {
    const delayMs = start.latencyMs - (concurrency * 1000) / start.capacityPerSecond;
    const hasDelay = ownMs !== null && !timing.isBlocking;
    const valuesAt = ([time = 0, ...rest]: readonly number[]): Settings => {
      const serviceMs = Math.exp(time);
      const [delay = 0, spread = Math.log(start.variability)] = hasDelay ? rest : [0, ...rest];
      const unmeasuredMs = ownMs === null && !timing.isBlocking ? timing.latencyMs : 0;
      return {
        concurrency,
        capacityPerSecond: (concurrency * 1000) / serviceMs,
        latencyMs: Math.max(serviceMs + delay * first.latencyMs, unmeasuredMs),
        ...shapeAt(shape, spread),
        ...(levels > 2 && linear),
      };
    };
    const delay = hasDelay ? [{ start: delayMs / first.latencyMs, min: 0, max: 1e3 }] : [];
    // A first guess can be overloaded.
    for (const fraction of [1, 1 / 2, 1 / 8, 1 / 64]) {
      const serviceMs = timing.isBlocking ? start.latencyMs : (concurrency * 1000) / start.capacityPerSecond;
      const parameters = [timeParameter(serviceMs * fraction), ...delay, ...(isRough ? [] : spreadOf(start))];
      const fit = fitValues(draft, id, parameters, valuesAt, isRough);
      if (fit !== null) return fit;
    }
    return null;
  };

  /** The Universal Scalability Law: every request has a slot, but requests slow each other down. */
  const fitScalability = (concurrency: number, hasCoherency: boolean, shape: string | null): Fit | null => {
    const coherency = hasCoherency ? [logParameter(0.1 / concurrency ** 2, 1e-9, 1)] : [];
    const parameters = [timeParameter(first.latencyMs), logParameter(0.5 / concurrency, 1e-5, 1), ...coherency];
    return fitValues(draft, id, [...parameters, ...spreadOf(first)], ([time = 0, contention = 0, ...rest]) => ({
      concurrency,
      capacityPerSecond: (concurrency * 1000) / Math.exp(time),
      latencyMs: Math.exp(time),
      contention: Math.exp(contention),
      coherency: hasCoherency ? Math.exp(rest[0] ?? 0) : null,
      ...shapeAt(shape, rest.at(-1) ?? 0),
    }));
  };

  const isFixed = draft.isUserSet(id, "concurrency") || (ownMs === null && !timing.isBlocking);
  // Little's law gives the slots that are in use if the whole latency, including any blocking calls, occupies one.
  const busyMs = timing.isBlocking ? (draft.loads[0]?.typicalMs ?? idleMs(draft)) : first.latencyMs;
  const natural = Math.max(1, Math.round((first.capacityPerSecond * busyMs) / 1000));
  const fitAnySlots = (): Fit | null => {
    const initial = fitQueue(natural, first, shapeNames[0]);
    // Percentiles help to determine the concurrency, but those of a closed loop are too slow for every trial.
    const isRough = isShaped && levels > 2 && instanceUsers !== null && initial !== null;
    const found = searchConcurrency(natural, (slots, best) =>
      slots === natural && !isRough ? initial : fitQueue(slots, startOf(best ?? initial), shapeNames[0], isRough),
    );
    if (!isRough) return found;
    const start = startOf(found ?? initial);
    const final = start.concurrency === natural ? null : fitQueue(start.concurrency, start, shapeNames[0]);
    return final !== null && final.error < initial.error ? final : initial;
  };
  const queue = firstGoodFit([
    () => (isFixed ? fitQueue(timing.concurrency, first, shapeNames[0]) : fitAnySlots()),
    (best) => (best !== null && isShaped ? fitQueue(startOf(best).concurrency, startOf(best), null) : null),
    // The user's concurrency can be impossible: each slot would take longer than the whole measured latency.
    () => (isFixed && natural < timing.concurrency && ownMs !== null ? fitAnySlots() : null),
  ]);

  // An open loop doesn't show how many requests ran at once, so only a known concurrency separates contention from queueing.
  const slots = draft.isUserSet(id, "concurrency") ? timing.concurrency : instanceUsers;
  if (timing.isBlocking || slots === null || slots < 2 || levels < 3) return queue;
  // Each coefficient needs one more load than the fit has unknowns, and must halve the error.
  let best = queue;
  for (const hasCoherency of levels > 3 ? [false, true] : [false]) {
    if (best !== null && best.error < 0.005) break;
    const shape = queue?.values["serviceTimeDistribution"] === null ? null : shapeNames[0];
    const fit = fitScalability(slots, hasCoherency, shape);
    if (fit !== null && (best === null || fit.error < best.error * 0.6)) best = fit;
  }
  return best === null || best === queue || draft.isUserSet(id, "concurrency") ? best : withPeakConcurrency(best);
}

/** The test's users aren't a limit of the system, so add slots up to the peak of the curve, but at most double them. */
function withPeakConcurrency({ values, error }: Fit): Fit {
  const tested = Number(values["concurrency"]);
  const peak = optimalConcurrency({ contention: Number(values["contention"]), coherency: Number(values["coherency"]) });
  const concurrency = Math.max(tested, Math.round(Math.min(peak, 2 * tested)));
  const capacityPerSecond = (Number(values["capacityPerSecond"]) * concurrency) / tested;
  return { error, values: { ...values, concurrency, capacityPerSecond } };
}

/** Climbs to the best slot count, in ever smaller steps. */
function searchConcurrency(start: number, fitWith: (slots: number, best: Fit | null) => Fit | null): Fit | null {
  let [slots, best] = [start, fitWith(start, null)];
  const tried = new Set([start]);
  for (const factor of [1 / 2, 2, 1 / 1.25, 1.25]) {
    while (best === null || best.error > 0.005) {
      const next =
        factor < 1 ? Math.min(slots - 1, Math.round(slots * factor)) : Math.max(slots + 1, Math.round(slots * factor));
      if (next < 1 || tried.has(next)) break;
      tried.add(next);
      const fit = fitWith(next, best);
      if (fit === null || (best !== null && fit.error > best.error * 0.95)) break;
      [slots, best] = [next, fit];
    }
  }
  return best;
}

function idleMs({ replays: [replay], catalog }: FitDraft): number {
  return (replay && predictIdle(replay, catalog)?.latencies?.meanMs) ?? 1;
}

/** Returns the highest rate and user count that one instance saw. The rate is in units of the capacity setting. */
function heaviestLoadOf(draft: FitDraft, id: string): { instanceRate: number; instanceUsers: number | null } {
  const { capacityPerSecond } = draft.timingOf(id);
  const plain = { holdsWorkerWhileWaiting: false, contention: null, coherency: null };
  const loads = draft.replays.map((replay) => {
    const design = withNodeValues(replay.design, id, plain);
    const point = saturationPoints(replay, draft.catalog, design).find(({ node }) => node === id);
    const { kind = "", settings = {} } = design.nodes.get(id) ?? {};
    const instances = draft.catalog.get(kind)?.serving(settings)?.instances ?? 1;
    const { closed, ratePerSecond, typicalMs, measurement } = replay.load;
    // Users who are thinking occupy no slot.
    const active = closed === null ? 0 : Math.min(closed.users, 2 * ((ratePerSecond * (typicalMs ?? 0)) / 1000));
    const rate = capacityPerSecond / (point?.load ?? 1) / (measurement.utilization ?? 1);
    return { rate, users: Math.ceil(active / instances) };
  });
  const instanceUsers = maxOf(loads, ({ users }) => users);
  return { instanceRate: maxOf(loads, ({ rate }) => rate), instanceUsers: instanceUsers || null };
}
