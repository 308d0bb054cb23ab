import { type JSX, useState } from "react";
import {
  asDistribution,
  paretoMaxMs,
  percentilesOf,
  type ServiceTimeDistribution,
  shapeOf,
  sortPercentiles,
} from "#src/core/component-api/service-time-distribution.ts";
import type { JsonValue } from "#src/core/design/document.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { distributionOfTime } from "#src/core/engine/latency/service-time-distribution.ts";
import { definedFields, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatDurationMs, formatNumber, formatRateOf } from "#src/core/util/format.ts";
import { clamp, roundToDigits } from "#src/core/util/numbers.ts";
import { AmountField } from "#src/editor/shared/amount-field.tsx";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { FieldRow } from "./field-row.tsx";
import styles from "./inspector.module.css";
import type { SettingsForm } from "./settings-form.ts";

const families = labeledOptions({
  "log-normal": "Log-normal",
  uniform: "Uniform",
  pareto: "Truncated Pareto",
  percentiles: "Percentiles",
});
const commonPercentiles = { 50: null, 90: null, 95: null, 99: null, 99.9: null };
/** A new Pareto distribution's max time, in mean service times. It allows a variability above 4. */
const initialParetoRange = 50;

const timeField = { unit: "ms", input: "number", defaultValue: null, minimum: 0.001, maximum: 1e9 } as const;
const roundTime = (ms: number): number => clamp(roundToDigits(ms, 3), 0.001, 1e9);

/** Describes one request without queueing: its service time plus any constant delay. */
function baseLatencyOf({ fields, values, ranges }: SettingsForm) {
  const [concurrency = 1, capacity = 1, latencyMs = 0, requested = 1] = [
    "concurrency",
    "capacityPerSecond",
    "latencyMs",
    "variability",
  ].map((name) => {
    const field = fields.find((candidate) => candidate.name === name);
    return Number((field && ranges?.likelyOf(field)) ?? values[name] ?? field?.defaultValue);
  });
  const serviceMs = (1000 * concurrency) / capacity;
  const delayMs = Math.max(0, latencyMs - serviceMs);
  const time = {
    meanMs: serviceMs,
    ...shapeOf(asDistribution(values["serviceTimeDistribution"]), serviceMs, requested),
  };
  const [p50 = 0, p95 = 0, p99 = 0] = quantiles(distributionOfTime(time), [0.5, 0.95, 0.99]).map((ms) => ms + delayMs);
  return { concurrency, capacity, serviceMs, delayMs, requested, variability: time.variability, p50, p95, p99 };
}

interface DistributionSelectProps {
  readonly form: SettingsForm;
  readonly label: string;
  readonly value: JsonValue | undefined;
  readonly placeholder: string;
  readonly error: string | undefined;
  readonly onChoose: (value: JsonValue | undefined) => void;
}

/** Selects the distribution's family. Its parameters start from the current latency. */
export function DistributionSelect({
  form,
  label,
  value,
  placeholder,
  error,
  onChoose,
}: DistributionSelectProps): JSX.Element {
  const initialValue = (family: string): JsonValue | undefined => {
    if (family !== "pareto" && family !== "percentiles") return family === "" ? undefined : family;
    const { serviceMs, p50, p95, p99 } = baseLatencyOf(form);
    return family === "pareto"
      ? { pareto: { mostMs: roundTime(initialParetoRange * serviceMs) } }
      : { percentiles: { 50: roundTime(p50), 95: roundTime(p95), 99: roundTime(p99) } };
  };
  return (
    <SelectField
      label={label}
      value={typeof value === "string" ? value : (Object.keys(value ?? {})[0] ?? "")}
      options={[{ value: "", label: placeholder === "mixed" ? placeholder : "From variability" }, ...families]}
      {...definedFields({ error })}
      onChange={(family) => onChoose(initialValue(family))}
    />
  );
}

interface DistributionDetailsProps {
  readonly form: SettingsForm;
  /** Returns an error message, or null on success. */
  readonly onWrite: (value: ServiceTimeDistribution) => string | null;
}

/** Shows the distribution's parameters and the latency that results. */
export function DistributionDetails({ form, onWrite }: DistributionDetailsProps): JSX.Element {
  const distribution = asDistribution(form.values["serviceTimeDistribution"]);
  const [maxMs, percentiles] = [paretoMaxMs(distribution), percentilesOf(distribution)];
  return (
    <>
      {maxMs === null ? null : (
        <FieldRow>
          <AmountField
            field={{ ...timeField, title: "Max service time" }}
            value={maxMs}
            placeholder="none"
            onWrite={(mostMs) => (mostMs === undefined ? "Enter a max service time." : onWrite({ pareto: { mostMs } }))}
          />
        </FieldRow>
      )}
      {percentiles === null ? null : <PercentileFields percentiles={percentiles} onWrite={onWrite} />}
      {form.ranges === undefined ? null : (
        <p className={styles["quiet"]} aria-live="polite">
          {describeBaseLatency(form, percentiles !== null)}
        </p>
      )}
    </>
  );
}

/**
 * Raising every percentile passes through states that are out of order, such as a new p50 above the old p95. Those
 * stay in a draft, which is saved as soon as it's valid.
 */
function PercentileFields({
  percentiles,
  onWrite,
}: Pick<DistributionDetailsProps, "onWrite"> & {
  readonly percentiles: Readonly<Record<string, number>>;
}): JSX.Element {
  const [rejected, setRejected] = useState<{ values: typeof percentiles; error: string; base: string } | null>(null);
  const base = JSON.stringify(percentiles);
  const draft = rejected?.base === base ? rejected : null;
  const shown = draft?.values ?? percentiles;
  // A less common percentile from a file keeps its field after it's cleared.
  const [initial] = useState(percentiles);
  const write = (key: string, ms: number | undefined): null => {
    const { [key]: _previous, ...others } = shown;
    const values = ms === undefined ? others : { ...others, [key]: ms };
    const error = onWrite({ percentiles: values });
    setRejected(error === null ? null : { values, error, base });
    return null;
  };
  return (
    <>
      {sortPercentiles({ ...commonPercentiles, ...initial, ...shown }).map(([key]) => (
        <FieldRow key={key}>
          <AmountField
            field={{ ...timeField, title: `Service time p${key}` }}
            value={shown[key] ?? null}
            placeholder="none"
            onWrite={(ms) => write(key, ms)}
          />
        </FieldRow>
      ))}
      {draft === null ? null : (
        <p role="alert" className={styles["error"]}>
          Not applied yet. {draft.error}
        </p>
      )}
    </>
  );
}

function describeBaseLatency(form: SettingsForm, isMeasured: boolean): string {
  const { concurrency, capacity, serviceMs, delayMs, requested, variability, p50, p99 } = baseLatencyOf(form);
  const isLimited = !isMeasured && variability < 0.99 * requested;
  return joinNonEmpty(
    [
      `Without queueing: mean ${formatDurationMs(serviceMs + delayMs)}, p50 ${formatDurationMs(p50)}, p99 ${formatDurationMs(p99)}.`,
      delayMs > 0.01 * serviceMs && `${formatDurationMs(delayMs)} of that is constant delay.`,
      isLimited && `This distribution limits the variability to ${formatNumber(variability)}.`,
      isMeasured && `Concurrency ${formatNumber(concurrency)} serves ${formatRateOf(capacity)} per instance.`,
    ],
    " ",
  );
}
