import type { Arrivals } from "#src/core/design/document.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { optionsOf } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import styles from "./journey-inspector.module.css";

type Pattern = Arrivals["pattern"];

interface ArrivalPatternProps {
  /** The arrival pattern. Undefined means that requests arrive at random, independently (Poisson). */
  readonly arrivals: Arrivals | undefined;
  /** Pass undefined to reset the pattern. */
  readonly onChange: (arrivals: Arrivals | undefined) => void;
  /** Commits a typed value. Returns an error message, or null on success. */
  readonly onWrite: (arrivals: Arrivals) => string | null;
}

export const arrivalPatternLabels: Readonly<Record<Pattern, string>> = {
  poisson: "Random (Poisson)",
  deterministic: "Constant",
  bursty: "Bursty",
  daily: "Daily cycle",
  trace: "Recorded trace",
};

const hints: Readonly<Record<Pattern, string>> = {
  poisson: "Requests arrive independently, as they do from many users.",
  deterministic:
    "Requests arrive at fixed intervals. The simulator models this, but the analysis assumes random arrivals.",
  bursty: "Random arrivals with bursts, at the same mean rate. Only the simulator models the bursts.",
  daily: "The rate rises and falls around the same mean. The analysis uses the mean, and the simulator shows the peak.",
  trace: "The simulator replays the arrival times in the design file. The analysis uses their mean rate.",
};

/** Initial parameters for each pattern: 1 s bursts at 5× the rate, and a daily peak of 1.5× the mean. */
const initialArrivals: Readonly<Record<Exclude<Pattern, "trace">, Arrivals | undefined>> = {
  poisson: undefined,
  deterministic: { pattern: "deterministic" },
  bursty: { pattern: "bursty", burstFactor: 5, burstShare: 0.1, meanBurstMs: 1000 },
  daily: { pattern: "daily", peakFactor: 1.5, periodMs: 86_400_000 },
};

/** Edits the arrival pattern of a rate-based journey. A recorded trace can only be loaded from a file. */
export function ArrivalPattern({ arrivals, onChange, onWrite }: ArrivalPatternProps) {
  const pattern = arrivals?.pattern ?? "poisson";
  const patterns = new Set<Pattern>(["poisson", "deterministic", "bursty", "daily", pattern]);
  return (
    <>
      <SelectField<Pattern>
        label="Arrival pattern"
        value={pattern}
        options={optionsOf(patterns, (value) => arrivalPatternLabels[value])}
        hint={hints[pattern]}
        onChange={(selected) => {
          if (selected !== "trace") onChange(initialArrivals[selected]);
        }}
      />
      {arrivals === undefined ? null : <PatternFields arrivals={arrivals} onWrite={onWrite} />}
    </>
  );
}

function PatternFields({ arrivals, onWrite }: Pick<ArrivalPatternProps, "onWrite"> & { readonly arrivals: Arrivals }) {
  switch (arrivals.pattern) {
    case "bursty":
      return (
        <div className={styles["pair"]}>
          <NumberField
            label="Burst multiplier"
            unit="×"
            min={1}
            value={arrivals.burstFactor}
            onCommit={(burstFactor) => onWrite({ ...arrivals, burstFactor })}
          />
          <NumberField
            label="Time in bursts"
            unit="%"
            min={0}
            max={100}
            value={roundToDigits(arrivals.burstShare * 100, 12)}
            onCommit={(percent) => onWrite({ ...arrivals, burstShare: roundToDigits(percent / 100, 12) })}
          />
          <NumberField
            label="Mean burst duration"
            unit="ms"
            min={0}
            value={arrivals.meanBurstMs}
            onCommit={(meanBurstMs) => onWrite({ ...arrivals, meanBurstMs })}
          />
        </div>
      );
    case "daily":
      return (
        <div className={styles["pair"]}>
          <NumberField
            label="Peak-to-mean ratio"
            unit="×"
            min={1}
            max={2}
            step={0.1}
            value={arrivals.peakFactor}
            onCommit={(peakFactor) => onWrite({ ...arrivals, peakFactor })}
          />
          <NumberField
            label="Cycle length"
            unit="s"
            min={0}
            value={roundToDigits(arrivals.periodMs / 1000, 12)}
            onCommit={(seconds) => onWrite({ ...arrivals, periodMs: roundToDigits(seconds * 1000, 12) })}
          />
        </div>
      );
    case "trace":
      return (
        <p className={styles["note"]}>
          {formatCount(arrivals.timesMs.length)} arrivals in {formatDurationMs(arrivals.periodMs)}, repeated.
        </p>
      );
    default:
      return null;
  }
}
