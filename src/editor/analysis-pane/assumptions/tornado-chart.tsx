import {
  formatElasticity,
  formatFactorRange,
  formatSensitivityValue,
} from "#src/core/assumptions/sensitivity/format-sensitivity.ts";
import type {
  Factor,
  Influence,
  MetricSensitivity,
  SensitivityResult,
} from "#src/core/assumptions/sensitivity/sensitivity-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Badge } from "#src/editor/widgets/badge.tsx";
import styles from "./sensitivity.module.css";

interface TornadoChartProps {
  readonly design: Design;
  readonly sensitivity: SensitivityResult;
  readonly result: MetricSensitivity;
}

const maxBars = 10;

/** Ranks inputs by how far they swing a metric. Each row links to its setting. */
export function TornadoChart({ sensitivity, result }: TornadoChartProps) {
  const { figure, likely, influences } = result;
  if (influences.length === 0) return <p className={styles["note"]}>No input affects this metric.</p>;
  const shown = influences.slice(0, maxBars);
  const scale = createScale(shown, likely);
  return (
    <div className={styles["tornado"]}>
      <ol aria-label="Assumptions ranked by impact">
        {shown.map((influence) => {
          const factor = sensitivity.factors[influence.factor];
          if (factor === undefined) return null;
          return (
            <li key={influence.factor}>
              <FactorLabel factor={factor} />
              <span className={styles["swing"]} aria-hidden="true">
                <Swing influence={influence} likely={likely} scale={scale} />
              </span>
              <span className={styles["effect"]}>
                <span>
                  {formatSensitivityValue(figure, influence.atLow)} … {formatSensitivityValue(figure, influence.atHigh)}
                </span>
                <span>{formatElasticity(influence) ?? "No elasticity: the metric is unbounded"}</span>
              </span>
            </li>
          );
        })}
      </ol>
      <p className={styles["legend"]}>
        <span data-end="low">low input</span>
        <span data-end="high">high input</span>
        {likely === null ? null : <span>line: most likely value, {formatSensitivityValue(figure, likely)}</span>}
      </p>
      {influences.length > shown.length ? (
        <p className={styles["note"]}>{influences.length - shown.length} more with less impact.</p>
      ) : null}
    </div>
  );
}

function FactorLabel({ factor }: { readonly factor: Factor }) {
  const session = useSessionCommands();
  return (
    <span className={styles["factor"]}>
      <button
        type="button"
        onClick={() => {
          showSettings(session, `${factor.of}s` as const, factor.id, factor.setting);
        }}
      >
        {factor.title}
      </button>
      <span>
        {formatFactorRange(factor)}
        {factor.basis === "default" ? <Badge>default</Badge> : null}
      </span>
    </span>
  );
}

/** Returns a linear scale from metric values to percentages of the axis. Unbounded values map to 100. */
function createScale(influences: readonly Influence[], likely: number | null): (value: number | null) => number {
  const values = influences
    .flatMap(({ atLow, atHigh }) => [atLow, atHigh])
    .concat(likely)
    .filter((value) => value !== null);
  const min = Math.min(...values);
  const max = Math.max(...values);
  const width = max - min;
  const isUnbounded = influences.some(({ atLow, atHigh }) => atLow === null || atHigh === null);
  return (value) => {
    if (value === null) return 100;
    if (width === 0) return isUnbounded ? 0 : 50;
    return ((value - min) / width) * (isUnbounded ? 85 : 100);
  };
}

function Swing({
  influence,
  likely,
  scale,
}: {
  readonly influence: Influence;
  readonly likely: number | null;
  readonly scale: (value: number | null) => number;
}) {
  const middle = scale(likely);
  const bar = (end: "low" | "high", value: number | null) => {
    const at = scale(value);
    return (
      <span
        data-end={end}
        data-unbounded={value === null}
        style={{ left: `${Math.min(at, middle)}%`, width: `${Math.abs(at - middle)}%` }}
      />
    );
  };
  return (
    <>
      {bar("low", influence.atLow)}
      {bar("high", influence.atHigh)}
      <i style={{ left: `${middle}%` }} />
    </>
  );
}
