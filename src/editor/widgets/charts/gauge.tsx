import { clamp } from "#src/core/util/numbers.ts";
import { classNames } from "../class-names.ts";
import styles from "./gauge.module.css";

interface GaugeProps {
  /** The fraction of capacity in use, which can exceed 1. Null if unknown. */
  readonly utilization: number | null;
  readonly state: GaugeState;
}

/** A decorative utilization bar: gray up to the target, amber above it, and hatched red from 100%. */
export function Gauge({ utilization, state }: GaugeProps) {
  const filled = utilization === null || Number.isNaN(utilization) ? 0 : clamp(utilization, 0, 1);
  return (
    <span className={classNames(styles["gauge"], styles[state])} aria-hidden="true">
      <span className={styles["fill"]} style={{ width: `${filled * 100}%` }} />
    </span>
  );
}

/** A component's utilization status. The UI shows it with both a color and an icon, hatching, or text. */
export type GaugeState = "ok" | "near" | "over" | "failed" | "unknown";
