import { useEffect, useState } from "react";
import { formatPercent } from "#src/core/util/format.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { classNames } from "./class-names.ts";
import styles from "./progress-bar.module.css";
import { startTimer } from "./schedule.ts";

interface ProgressBarProps {
  readonly label: string;
  /** Progress from 0 to 1, or null if indeterminate. */
  readonly value: number | null;
  /** The delay in ms before the bar appears, which prevents flicker on fast tasks. */
  readonly delayMs?: number;
}

export function ProgressBar({ label, value, delayMs = 150 }: ProgressBarProps) {
  const [isVisible, setVisible] = useState(delayMs === 0);
  useEffect(() => startTimer(() => setVisible(true), delayMs), [delayMs]);
  if (!isVisible) return null;
  const fraction = value === null ? null : clamp(value, 0, 1);
  return (
    <div
      className={classNames(styles["bar"], fraction === null && styles["unknown"])}
      role="progressbar"
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={1}
      aria-valuenow={fraction ?? undefined}
      aria-valuetext={fraction === null ? undefined : formatPercent(fraction, { digits: 2 })}
    >
      <div className={styles["fill"]} style={fraction === null ? undefined : { transform: `scaleX(${fraction})` }} />
    </div>
  );
}
