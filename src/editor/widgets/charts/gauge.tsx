import { formatUtilization } from "#src/core/util/format.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { classNames } from "../class-names.ts";
import styles from "./gauge.module.css";

interface GaugeProps {
  /** The fraction of capacity in use, which can exceed 1. Null if unknown. */
  readonly utilization: number | null;
  /** The utilization target, from 0 to 1. */
  readonly target?: number;
  /** Overrides the state derived from utilization, for example with "failed". */
  readonly state?: GaugeState;
  readonly size?: "medium" | "wide";
  /** If set, screen readers announce the gauge as a meter. Otherwise, it's decorative. */
  readonly label?: string;
}

/** A utilization bar: gray up to the target, amber above it, and hatched red from 100%. */
export function Gauge({ utilization, target = DEFAULT_UTILIZATION_TARGET, state, size = "medium", label }: GaugeProps) {
  const displayedState = state ?? gaugeState(utilization, target);
  const filled = utilization === null || Number.isNaN(utilization) ? 0 : clamp(utilization, 0, 1);
  const className = classNames(styles["gauge"], styles[displayedState], size === "wide" && styles["wide"]);
  const content = <span className={styles["fill"]} style={{ width: `${filled * 100}%` }} />;
  if (label === undefined) {
    return (
      <span className={className} aria-hidden="true">
        {content}
      </span>
    );
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: a native <meter> can't be hatched.
    <span
      className={className}
      role="meter"
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={1}
      aria-valuenow={filled}
      aria-valuetext={`${formatUtilization(utilization)}, ${describeGaugeState(displayedState)}`}
    >
      {content}
    </span>
  );
}

/** A component's utilization status. The UI shows it with both a color and an icon, hatching, or text. */
export type GaugeState = "ok" | "near" | "over" | "failed" | "unknown";

/** The utilization target, unless a component type overrides it. */
const DEFAULT_UTILIZATION_TARGET = 0.7;

/** Returns "ok" up to the utilization target, "near" above it, and "over" from 100%. Null and NaN return "unknown". */
export function gaugeState(utilization: number | null, target: number = DEFAULT_UTILIZATION_TARGET): GaugeState {
  if (utilization === null || Number.isNaN(utilization)) return "unknown";
  if (utilization >= 1) return "over";
  return utilization > target ? "near" : "ok";
}

const STATE_LABELS: Readonly<Record<GaugeState, string>> = {
  ok: "within utilization target",
  near: "above utilization target",
  over: "overloaded",
  failed: "failed",
  unknown: "unknown",
};

function describeGaugeState(state: GaugeState): string {
  return STATE_LABELS[state];
}
