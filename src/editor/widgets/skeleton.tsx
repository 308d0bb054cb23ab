import styles from "./skeleton.module.css";

interface SkeletonProps {
  readonly lines?: number;
}

/** A loading placeholder. It has no animation, so that an idle screen stays still. */
export function Skeleton({ lines = 1 }: SkeletonProps) {
  return (
    <span className={styles["lines"]} aria-hidden="true">
      {Array.from({ length: lines }, (_, line) => (
        <span
          // biome-ignore lint/suspicious/noArrayIndexKey: the lines are identical and are never reordered.
          key={line}
          className={styles["line"]}
          style={{ width: line > 0 && line === lines - 1 ? "60%" : "100%", height: 12 }}
        />
      ))}
    </span>
  );
}
