import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { formatDurationMs } from "#src/core/util/format.ts";
import { useHighlight } from "../use-highlight.ts";
import charts from "./charts.module.css";
import { SectionBlock } from "../section-block.tsx";
import styles from "../tabs.module.css";

interface LatencySegment {
  /** The node ID, or null for an aggregate segment. */
  readonly id: string | null;
  readonly name: string;
  readonly ms: number;
}

/** The number of components that get their own bar segment. The rest share one. */
const maxNodes = 3;

/** Splits a journey's mean latency into its slowest components and total queueing delay. */
export function LatencyBreakdown({ design, journey }: { readonly design: Design; readonly journey: JourneyReport }) {
  const highlight = useHighlight();
  const name = journeyName(design, journey.id);
  const waitMs = journey.breakdown.reduce((sum, entry) => sum + (entry.waitMs ?? 0), 0);
  const segments = buildSegments(design, journey);
  const totalMs = segments.reduce((sum, { ms }) => sum + ms, waitMs);
  if (journey.saturated || totalMs === 0) {
    return (
      <SectionBlock title={`Latency breakdown of “${name}”`} to="paths">
        <p className={styles["quiet"]}>
          {journey.saturated ? "A component on the path is saturated, so latency is unbounded." : "Latency is 0 ms."}
        </p>
      </SectionBlock>
    );
  }
  const all: readonly LatencySegment[] = [
    ...segments,
    ...(waitMs === 0 ? [] : [{ id: null, name: "queueing", ms: waitMs }]),
  ];
  return (
    <SectionBlock
      title={`Latency breakdown of “${name}” (mean ${formatDurationMs(totalMs, { digits: 2 })})`}
      to="paths"
    >
      <div className={charts["split"]} aria-hidden="true">
        {all.map((segment) => (
          <span
            key={segment.name}
            data-waits={segment.name === "queueing"}
            style={{ flexGrow: segment.ms / totalMs }}
          />
        ))}
      </div>
      <ol className={charts["pieces"]} aria-label={`Mean latency of ${name} by component`}>
        {all.map(({ id, name: entry, ms }) => (
          <li key={entry}>
            {id === null ? (
              entry
            ) : (
              <button type="button" onClick={() => highlight([id])}>
                {entry}
              </button>
            )}{" "}
            <b>{formatDurationMs(ms, { digits: 2 })}</b>
          </li>
        ))}
      </ol>
    </SectionBlock>
  );
}

/** Returns the largest segments in call order, followed by one segment for the rest. */
function buildSegments(design: Design, { breakdown }: JourneyReport): readonly LatencySegment[] {
  const all = breakdown
    .map(({ node, serviceMs, networkMs }) => ({ id: node, name: nodeName(design, node), ms: serviceMs + networkMs }))
    .filter(({ ms }) => ms > 0);
  const largest = new Set([...all].sort((one, other) => other.ms - one.ms).slice(0, maxNodes));
  const restMs = all.reduce((sum, segment) => sum + (largest.has(segment) ? 0 : segment.ms), 0);
  return [
    ...all.filter((segment) => largest.has(segment)),
    ...(restMs === 0 ? [] : [{ id: null, name: "other components", ms: restMs }]),
  ];
}
