import { formatUtilization } from "#src/core/util/format.ts";
import { classNames } from "./class-names.ts";
import styles from "./gauge.module.css";
import { DEFAULT_UTILIZATION_TARGET, describeGaugeState, type GaugeState, gaugeState } from "./gauge-state.ts";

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
  const filled = utilization === null || Number.isNaN(utilization) ? 0 : Math.min(1, Math.max(0, utilization));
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
