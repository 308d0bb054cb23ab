import { useState } from "react";
import { stateOfEdgesInto } from "#src/core/appearance/edge-appearance.ts";
import { nodeName } from "#src/core/design/names.ts";
import { isBacklogged } from "#src/core/engine/model/journey-outcome.ts";
import {
  describeAlternatives,
  describeStep,
  formatStepDuration,
  formatStepLatency,
  type JourneyStep,
  journeySteps,
} from "#src/core/metrics/diagrams/journey-steps.ts";
import { findById } from "#src/core/util/collections.ts";
import { formatNumber, formatPercent } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { PaneLink } from "../pane-text.tsx";
import styles from "./step-waterfall.module.css";

const maxSteps = 10;

/** Shows a journey's steps as bars that add up to its mean latency. Renders nothing without a report. */
export function StepWaterfall({ journeyId, name }: { readonly journeyId: string; readonly name: string }) {
  const flow = useSession(({ report }) => findById(report?.journeys, journeyId)?.flow);
  const isSaturated = useSession(({ report }) => isBacklogged(findById(report?.journeys, journeyId)?.outcome ?? null));
  // The diagram's own step numbers can differ from these.
  const isNumbered = useSession(({ design }) => design.journeys.get(journeyId)?.numbered === true);
  const [isExpanded, setIsExpanded] = useState(false);
  const [outlined, setOutlined] = useState<readonly string[]>();
  useOutline(outlined);
  if (flow === undefined) return null;
  const { steps, meanMs, slowest, edgeIds } = journeySteps(flow);
  if (edgeIds.size === 0) return <p className={styles["note"]}>Click a connection to add it to this journey.</p>;
  const isCapped = !isExpanded && steps.length > maxSteps + 1;
  const shown = isCapped ? steps.filter((step, index) => index < maxSteps || step === slowest) : steps;
  const parallelNote = shown.some(({ hiddenMs }) => hiddenMs !== null) ? "Steps in ( ) run in parallel." : "";
  const notes = `${isNumbered ? "" : describeAlternatives(steps)} ${parallelNote}`.trim();
  return (
    <div className={styles["waterfall"]}>
      <ol aria-label={`Steps of ${name}`} onPointerLeave={() => setOutlined(undefined)}>
        {shown.map((step) => (
          <li key={step.nodeId} onPointerEnter={() => setOutlined([step.nodeId])}>
            <StepRow
              step={isNumbered ? { ...step, label: "" } : step}
              totalMs={meanMs ?? 0}
              isSlowest={step === slowest && steps.length > 1}
            />
          </li>
        ))}
      </ol>
      {isCapped ? <PaneLink onClick={() => setIsExpanded(true)}>All {steps.length} components</PaneLink> : null}
      <p className={styles["total"]}>
        <span>Mean latency{notes === "" ? "" : `. ${notes}`}</span>{" "}
        {meanMs === null ? (
          <b data-state="over">{isSaturated ? "Unbounded" : "No request succeeds"}</b>
        ) : (
          <b>{formatStepDuration(meanMs)}</b>
        )}
      </p>
    </div>
  );
}

interface StepRowProps {
  readonly step: JourneyStep;
  readonly totalMs: number;
  readonly isSlowest: boolean;
}

function StepRow({ step, totalMs, isSlowest }: StepRowProps) {
  const { nodeId, label, visits, addedMs, hiddenMs, startMs } = step;
  const name = useSession(({ design }) => nodeName(design, nodeId));
  const isOverloaded = useSession(({ report }) => stateOfEdgesInto(itemById(report?.nodes ?? [], nodeId)) === "over");
  const percentOf = (ms: number): string => `${(100 * ms) / totalMs}%`;
  const description = `${name}: ${describeStep(step)}${isSlowest ? ", the slowest step" : ""}`;
  return (
    <div className={styles["step"]} title={description} data-slowest={isSlowest || undefined}>
      <span className={styles["number"]}>{label}</span>{" "}
      <span className={styles["name"]}>
        <span translate="no">{name}</span>{" "}
        {visits !== null && visits < 0.995 ? <small>{formatPercent(visits, { digits: 2 })}</small> : null}
        {visits !== null && visits > 1.05 ? <small>{formatNumber(visits)} calls</small> : null}
      </span>{" "}
      <span className={styles["track"]}>
        {totalMs > 0 ? (
          <span
            className={styles["bar"]}
            data-parallel={hiddenMs !== null || undefined}
            style={{
              left: percentOf(startMs),
              width: percentOf(Math.min(hiddenMs ?? addedMs ?? 0, totalMs - startMs)),
            }}
          >
            {isSlowest ? <span>slowest</span> : null}
          </span>
        ) : null}
      </span>{" "}
      <span className={styles["latency"]} data-state={isOverloaded ? "over" : undefined}>
        {isOverloaded ? "Overloaded" : formatStepLatency(step)}
      </span>
    </div>
  );
}
