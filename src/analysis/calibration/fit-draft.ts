import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import type { FittedSetting } from "#src/core/design/commands/apply-calibration.ts";
import type { Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import type { MeasurementTarget } from "#src/core/design/measurements.ts";
import { type CalibrationStatus, calibrationStatusOf, type LatencyKey } from "#src/core/design/measurements.ts";
import type { UnknownRecord } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { MeasuredLoad } from "./measured-load.ts";
import { predict, saturationPoints } from "./predict.ts";
import { buildReplays, type Replay, withNodeValues } from "./replay-design.ts";

/** One instance's settings as the user enters them, with defaults applied. */
export interface Timing {
  readonly concurrency: number;
  readonly capacityPerSecond: number;
  readonly latencyMs: number;
  readonly serviceMs: number;
  readonly isBlocking: boolean;
}

/** Fitted settings, and the root mean square of their relative errors. */
export interface Fit {
  readonly values: Settings;
  readonly error: number;
}

/** A measured capacity or utilization is a count, so it's far less noisy than a percentile. */
const capacityWeight = 5;

/** A design in the course of calibration. It remembers which settings changed, and why. */
export class FitDraft {
  readonly #original: Design;
  readonly #statuses = new Map<string, Map<string, CalibrationStatus | null>>();
  #replays: readonly Replay[] | null = null;
  design: Design;
  readonly catalog: Catalog;
  readonly target: MeasurementTarget;
  readonly loads: readonly MeasuredLoad[];

  constructor(design: Design, catalog: Catalog, target: MeasurementTarget, loads: readonly MeasuredLoad[]) {
    this.#original = design;
    this.design = design;
    this.catalog = catalog;
    this.target = target;
    this.loads = loads;
  }

  /** In the order of `loads`. */
  get replays(): readonly Replay[] {
    this.#replays ??= buildReplays(this.design, this.catalog, this.target, this.loads);
    return this.#replays;
  }

  set(id: string, values: Settings, status: CalibrationStatus | null): void {
    this.design = withNodeValues(this.design, id, values);
    this.#replays = null;
    const statuses = this.#statuses.getOrInsertComputed(id, () => new Map());
    for (const key of Object.keys(values)) statuses.set(key, status);
  }

  timingOf(id: string): Timing {
    const values = this.#resolve(this.design, id);
    const [concurrency, capacityPerSecond] = [Number(values["concurrency"]), Number(values["capacityPerSecond"])];
    return {
      concurrency,
      capacityPerSecond,
      latencyMs: Number(values["latencyMs"]),
      serviceMs: serviceTimeMs({ concurrency, capacityPerSecond }),
      isBlocking: values["holdsWorkerWhileWaiting"] === true,
    };
  }

  isUserSet(id: string, key: string): boolean {
    const node = this.#original.nodes.get(id);
    return node !== undefined && isUserSet(node, key);
  }

  /**
   * Returns the log ratio of predicted to measured for each metric, if the node had these values. A rough trial is
   * faster, because it compares only one latency statistic per load.
   */
  residuals(id: string, values: Settings, isRough = false): readonly number[] | null {
    const residuals: number[] = [];
    for (const full of this.replays) {
      const typical = Object.fromEntries(Object.entries(full.load.latencies).slice(0, 1));
      const replay = isRough ? { ...full, load: { ...full.load, latencies: typical } } : full;
      const design = withNodeValues(replay.design, id, values);
      const { measurement, latencies } = replay.load;
      if (measurement.overloaded === true) {
        const point = saturationPoints(replay, this.catalog, design).find(({ node }) => node === id);
        if (point === undefined) return null;
        residuals.push(capacityWeight * Math.log(point.load));
        continue;
      }
      const prediction = predict(replay, this.catalog, design);
      if (prediction === null || prediction.latencies === null) return null;
      for (const [key, ms] of Object.entries(latencies))
        residuals.push(Math.log((prediction.latencies[key as LatencyKey] ?? 0) / ms));
      if (measurement.utilization !== undefined)
        residuals.push(capacityWeight * Math.log(prediction.utilizationOf(this.target.id) / measurement.utilization));
    }
    return residuals.every(Number.isFinite) ? residuals : null;
  }

  /** Lists the settings to store, without those that would only restate a default. */
  changes(): readonly FittedSetting[] {
    return [...this.#statuses].flatMap(([id, statuses]) => {
      const before = this.#original.nodes.get(id) ?? { id, kind: "" };
      const [was, is] = [this.#resolve(this.#original, id), this.#resolve(this.design, id)];
      const settings = this.design.nodes.get(id)?.settings ?? {};
      const changes = [...statuses].flatMap(([setting, status]): readonly FittedSetting[] => {
        const [old = null, value = null] = [before.settings?.[setting], settings[setting]];
        if (value === null) return old === null ? [] : [{ node: id, setting, value, status: null }];
        // A guessed value must be stored, because inference would choose another one for the new settings.
        const isRestated =
          status === "estimated" &&
          !isGuessed(before, setting) &&
          sameJson(was[setting], value) &&
          (old !== null ||
            sameJson(this.#resolve(withNodeValues(this.design, id, { [setting]: null }), id)[setting], value));
        return isRestated ? [] : [{ node: id, setting, value, status }];
      });
      // By default, the vCPUs of some types follow the concurrency, and a calibration must not change their cost.
      const cpus = was["cpusPerInstance"];
      const pinned = typeof cpus === "number" && cpus !== is["cpusPerInstance"];
      return pinned ? [...changes, { node: id, setting: "cpusPerInstance", value: cpus, status: null }] : changes;
    });
  }

  #resolve(design: Design, id: string): UnknownRecord {
    const { kind: kindId = "", settings = {} } = design.nodes.get(id) ?? {};
    const kind = this.catalog.get(kindId);
    return kind === undefined || kind.check(settings).length > 0 ? {} : kind.resolve(settings);
  }
}

/** Whether the user chose the value, as opposed to a default, a guess, or an earlier calibration. */
export function isUserSet(node: DesignNode, key: string): boolean {
  return Object.hasOwn(userSettings(node), key) && calibrationStatusOf(node, key) === null;
}

/** Rounds to the digits that a fit can justify. Latency near saturation is sensitive to the fourth. */
export const rounded = (value: number, digits = 4): number => roundToDigits(value, digits);
