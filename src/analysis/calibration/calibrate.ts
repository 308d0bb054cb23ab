import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { updateGuesses } from "#src/analysis/inference/update-guesses.ts";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { createKindDirectory } from "#src/core/component-api/kind-directory.ts";
import { applyCalibration, type FittedSetting } from "#src/core/design/commands/apply-calibration.ts";
import type { Design, DesignNode, JsonValue, Problem } from "#src/core/design/document.ts";
import {
  calibrationStatusOf,
  type LatencyKey,
  type Measurement,
  type MeasurementTarget,
} from "#src/core/design/measurements.ts";
import { journeyWithVerb, nodeName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { ascending, definedFields, idsOf, maxBy, unique } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { compareMeasurements, type MeasurementComparison } from "./compare-measurements.ts";
import { intensityOf } from "./fit-capacity.ts";
import { fitComponent } from "./fit-component.ts";
import { FitDraft, isUserSet } from "./fit-draft.ts";
import { formatDifference, isMatch, metricTitles } from "./format-comparison.ts";
import { measuredLoadOf } from "./measured-load.ts";
import { predictIdle } from "./predict.ts";
import { fixedInstancesOf } from "./replay-design.ts";
import { canCalibrate } from "./targets.ts";

export interface CalibrationRequest {
  readonly target: MeasurementTarget;
  /** They replace the target's measurements. */
  readonly measurements: readonly Measurement[];
  /** ID of the component to adjust for a journey. Defaults to the most plausible one. */
  readonly adjust?: string | undefined;
}

export interface SettingChange extends FittedSetting {
  /** The value that applied before, even if it was a default. */
  readonly before: JsonValue;
  /** For display: the component's name, the setting's title, and both values. */
  readonly text: {
    readonly component: string;
    readonly setting: string;
    readonly before: string;
    readonly after: string;
  };
}

export interface Calibration {
  readonly target: MeasurementTarget;
  /** The measurements to store. */
  readonly measurements: readonly Measurement[];
  /** The component whose settings are fitted, and all that could be. */
  readonly adjusted: string | null;
  readonly candidates: readonly string[];
  /** Empty if the measurements support no conclusion. */
  readonly changes: readonly SettingChange[];
  /** Conclusions that the measurements can't support, each with what to measure next. */
  readonly refusals: readonly string[];
  readonly notes: readonly string[];
  readonly before: readonly MeasurementComparison[];
  readonly after: readonly MeasurementComparison[];
}

/** Fits settings to measurements with trial solves. Returns the proposal, and the design with it applied. */
export function calibrate(
  design: Design,
  catalog: Catalog,
  request: CalibrationRequest,
): Result<{ readonly calibration: Calibration; readonly design: Design }, readonly Problem[]> {
  const { target, adjust } = request;
  const kinds = createKindDirectory(catalog);
  const stored = applyCalibration(design, { target, measurements: request.measurements, changes: [], kinds });
  if (!stored.ok) return fail([stored.problem]);
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) return analysis;
  if (target.type === "component" && !canCalibrate(kindOfNode(design, catalog, target.id)))
    return reject(
      `${nodeName(design, target.id)} has no latency or capacity to fit.`,
      "a component that serves requests",
    );

  // Recording the count keeps a measurement valid after the design is scaled.
  const instances = target.type === "component" ? fixedInstancesOf(design, catalog, target.id) : undefined;
  const measurements = request.measurements.map((each) => ({ ...definedFields({ instances }), ...each }));
  const all = measurements.map(measuredLoadOf);
  const usable = all.filter(({ refusal }) => refusal === null);
  const loads = usable.toSorted(ascending((item) => intensityOf(item, usable)));
  const draft = new FitDraft(design, catalog, target, loads);
  const candidates = target.type === "component" ? [target.id] : rankComponents(draft);
  if (adjust !== undefined && loads.length > 0 && !candidates.includes(adjust))
    return reject(`The measured requests don't wait for "${adjust}".`, `one of ${candidates.join(", ")}`);
  const adjusted = adjust ?? candidates[0] ?? null;
  const outcome =
    loads.length === 0
      ? succeed([])
      : adjusted === null
        ? fail(
            `${journeyWithVerb(design, target.id, "waits", "wait")} for no component. Connect the journey's source to one.`,
          )
        : fitComponent(draft, adjusted);

  const changes = outcome.ok ? draft.changes() : [];
  const applied = applyCalibration(design, { target, measurements, changes, kinds });
  if (!applied.ok) return fail([applied.problem]);
  const calibrated = updateGuesses(design, applied.value);
  const before = compareMeasurements(design, catalog, target, measurements);
  const after = changes.length === 0 ? before : compareMeasurements(calibrated, catalog, target);
  const calibration = {
    target,
    measurements,
    adjusted,
    candidates,
    changes: changes.map((change) => describeChange(design, catalog, change)),
    refusals: unique([...all.flatMap(({ refusal }) => refusal ?? []), ...(outcome.ok ? [] : [outcome.problem])]),
    notes: outcome.ok ? [...describeMiss(after), ...outcome.value] : [],
    before,
    after,
  };
  return succeed({ calibration, design: calibrated });
}

const reject = (message: string, expected: string) =>
  fail<readonly Problem[]>([{ code: "not-allowed", path: "$", message, expected }]);

function describeChange(design: Design, catalog: Catalog, change: FittedSetting): SettingChange {
  const { node: id, setting, value } = change;
  const { kind: kindId = "", settings = {} } = design.nodes.get(id) ?? {};
  const kind = catalog.get(kindId);
  const { title = setting, unit = "" } = kind?.form.find(({ name }) => name === setting) ?? {};
  const isAuto = setting === "instances" && settings[setting] === undefined;
  const before = isAuto ? "auto" : ((kind?.resolve(settings)[setting] ?? null) as JsonValue);
  const format = (shown: JsonValue) => (shown === null ? "not set" : formatSetting(shown, unit));
  const text = { component: nodeName(design, id), setting: title, before: format(before), after: format(value) };
  return { ...change, before, text };
}

function describeMiss(comparisons: readonly MeasurementComparison[]): readonly string[] {
  const worst = maxBy(
    comparisons.flatMap(({ load, metrics }) =>
      metrics.filter((each) => !isMatch(each)).map((each) => ({ load, ...each })),
    ),
    (item) => Math.abs(item.difference ?? 1e9),
  );
  if (worst === undefined) return [];
  const miss =
    worst.difference === null
      ? "is still overloaded"
      : `is off by ${formatDifference(worst.difference)} (${metricTitles[worst.metric]})`;
  return [
    `At ${worst.load}, the best fit ${miss}. Check that the design has the tested calls, or measure the other components on the path.`,
  ];
}

const timingKeys = ["latencyMs", "serviceTimeDistribution"];

/** A cache, broker, or database is unlikely to be this many times slower than its default. */
const maxSlowdown = 10;

/** Lists the components whose settings can explain a journey's latency, the most plausible first. */
function rankComponents({ design, catalog, replays: [replay] }: FitDraft): readonly string[] {
  const ranked = new Map<string, { readonly node: DesignNode; visits: number; ms: number }>();
  const idle = replay && predictIdle(replay, catalog);
  const [key = "meanMs", measuredMs] = Object.entries(replay?.load.latencies ?? {})[0] ?? [];
  const gapMs = measuredMs === undefined ? 0 : measuredMs - (idle?.latencies?.[key as LatencyKey] ?? measuredMs);
  for (const { id, visits, ms } of idle?.hops() ?? []) {
    const node = design.nodes.get(id);
    if (node === undefined || visits <= 0 || !canCalibrate(catalog.get(node.kind))) continue;
    const entry = ranked.get(id) ?? { node, visits: 0, ms: 0 };
    ranked.set(id, { node, visits: entry.visits + visits, ms: entry.ms + ms });
  }
  const isFitted = (node: DesignNode) => timingKeys.some((key) => calibrationStatusOf(node, key) === "calibrated");
  // Application code varies most between systems, so its default is the least reliable.
  const isCode = (node: DesignNode) => catalog.get(node.kind)?.category === "compute";
  // The criteria are in order of importance.
  const preferences = [...ranked.values()].map(({ node, visits, ms }) => ({
    id: node.id,
    ms,
    score: [
      node.measurements === undefined,
      visits >= 0.5,
      ms + gapMs > 0 && (isCode(node) || gapMs < maxSlowdown * ms),
      !timingKeys.some((key) => isUserSet(node, key)),
      isFitted(node),
      isCode(node),
    ].reduce((score, isMet) => 2 * score + Number(isMet), 0),
  }));
  return idsOf(preferences.sort((a, b) => b.score - a.score || b.ms - a.ms));
}
