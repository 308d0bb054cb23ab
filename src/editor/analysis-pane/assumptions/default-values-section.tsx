import type { CSSProperties } from "react";
import type { ThroughputRange } from "#src/core/assumptions/analyze-assumptions.ts";
import { formatTestedRange, formatThroughput } from "#src/core/assumptions/describe-default-value.ts";
import { userValueOf } from "#src/core/assumptions/user-value.ts";
import type { Design } from "#src/core/design/document.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { Skeleton } from "#src/editor/widgets/skeleton.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneNote } from "../pane-text.tsx";
import { DefaultValueField } from "./default-value-field.tsx";
import styles from "./default-values.module.css";
import type { Assumptions, DescribedDefault } from "./use-assumptions.ts";
import { useRowsWhileEditing } from "./use-rows-while-editing.ts";

/** The largest loss and gain of max throughput among all rows, in req/s. Together they span the chart. */
interface Axis {
  readonly loss: number;
  readonly gain: number;
}

/** Lists the defaults that affect the results most, each with the max throughput over its plausible range. */
export function DefaultValuesSection({ design, defaults, status }: Assumptions) {
  const { rows, listProps } = useRowsWhileEditing(defaults);
  const ranges = defaults.flatMap(({ range }) => range ?? []);
  const axis = {
    loss: Math.max(0, ...ranges.map(({ current, worst }) => current - worst.maxThroughput)),
    gain: Math.max(0, ...ranges.map(({ current, best }) => best.maxThroughput - current)),
  };
  const lastCharted = rows.findLast((row) => row.range !== null && defaults.includes(row));
  return (
    <PaneSection
      id="defaults"
      {...(status !== "pending" && { count: defaults.length })}
      aside={ranges.length === 0 ? null : "Range of max throughput, req/s"}
    >
      {rows.length === 0 ? (
        <EmptyList status={status} />
      ) : (
        <ul
          className={styles["list"]}
          style={{ "--current": axis.loss / (axis.loss + axis.gain || 1) } as CSSProperties}
          aria-busy={status === "outdated"}
          {...listProps}
        >
          {rows.map((row) => (
            <Row
              key={row.key}
              design={design}
              assumption={row}
              axis={defaults.includes(row) ? axis : null}
              labelsAxis={row === lastCharted}
            />
          ))}
        </ul>
      )}
    </PaneSection>
  );
}

function EmptyList({ status }: Pick<Assumptions, "status">) {
  if (status === "current") return <PaneNote>None of the tested defaults affects the results.</PaneNote>;
  if (status === "failed") return <PaneNote>The analysis of default values failed. It reruns after an edit.</PaneNote>;
  return <Skeleton lines={3} />;
}

interface RowProps {
  readonly design: Design;
  readonly assumption: DescribedDefault;
  /** Null if the row's results are obsolete, because it stays listed only while the user edits. */
  readonly axis: Axis | null;
  readonly labelsAxis: boolean;
}

function Row({ design, assumption, axis, labelsAxis }: RowProps) {
  const { text, value } = assumption;
  const range = axis === null ? null : assumption.range;
  const isSet = userValueOf(design, assumption) !== undefined;
  return (
    <li className={styles["row"]} data-input={typeof value === "string" ? "choice" : text.field.unit}>
      <span className={styles["name"]}>{isolateRtl(text.name)}</span>
      <DefaultValueField design={design} assumption={assumption} />
      {range === null || axis === null ? (
        <span className={styles["outcome"]}>
          {isSet ? `Set by you. The default is ${text.value}.` : axis === null ? null : isolateRtl(text.outcome)}
        </span>
      ) : (
        <>
          <span className={styles["tested"]}>{formatTestedRange(range, text.field.unit)}</span>
          <RangeBar range={range} axis={axis} labelsAxis={labelsAxis} />
        </>
      )}
    </li>
  );
}

interface RangeBarProps {
  readonly range: ThroughputRange;
  readonly axis: Axis;
  readonly labelsAxis: boolean;
}

function RangeBar({ range: { current, worst, best }, axis, labelsAxis }: RangeBarProps) {
  const loss = Math.max(0, current - worst.maxThroughput);
  const gain = Math.max(0, best.maxThroughput - current);
  const [low, high, now] = [current - loss, current + gain, current].map(formatThroughput);
  const widthOf = (change: number): string => `${(100 * change) / (axis.loss + axis.gain)}%`;
  return (
    <span
      className={styles["chart"]}
      role="img"
      aria-label={`Max throughput ranges from ${low} to ${high} req/s, and is ${now} now`}
    >
      {loss === 0 ? null : (
        <span className={styles["loss"]} style={{ width: widthOf(loss) }}>
          <span>{low}</span>
        </span>
      )}
      {gain === 0 ? null : (
        <span className={styles["gain"]} style={{ width: widthOf(gain) }}>
          <span>{high}</span>
        </span>
      )}
      {labelsAxis ? <b className={styles["now"]}>{now} now</b> : null}
    </span>
  );
}
