import { type ReactElement, useEffect, useMemo, useRef } from "react";
import { centerOf } from "#src/core/design/geometry/box.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { stopTracing, type Trace, tracePreviewSlice, traceSlice } from "#src/editor/shared/journeys/trace-state.ts";
import { uiStore, usePublish } from "#src/editor/ui-store/ui-store.ts";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import barStyles from "../canvas-bars.module.css";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { revealAndFocusItem } from "../keyboard/tab-order.ts";
import { boxStyle, CanvasPortal } from "../portals.tsx";
import styles from "./trace-bar.module.css";
import {
  currentStepOf,
  describeTrace,
  finishTracing,
  needsConnection,
  openForkOf,
  previewOf,
  withForkAnswer,
  withoutLastStep,
} from "./trace-steps.ts";
import { useTraceInput } from "./use-trace-input.ts";

/** Replaces the journey bar while the user traces a path. */
export function TraceBar({ trace }: { readonly trace: Trace }): ReactElement {
  const tools = useCanvasTools();
  const { session } = tools;
  const design = useDesign();
  const { path, error } = useMemo(() => previewOf(design, trace), [design, trace]);
  usePublish(tracePreviewSlice, path);
  useTraceInput(tools);
  useEffect(() => revealAndFocusItem(tools, trace.sourceId), [tools, trace.sourceId]);
  const update = (changed: Trace): void => uiStore(session).set(traceSlice, changed);
  const isAsking = openForkOf(design, trace) !== null;
  const back = ["Back", "Backspace", "Remove the last step", () => update(withoutLastStep(trace))] as const;
  const done = ["Done", "Enter", "Set the route", () => finishTracing(session, trace)] as const;
  const cancel = ["Cancel", "Escape", "Keep the current route", () => stopTracing(session)] as const;
  const buttons = isAsking ? [back, cancel] : [back, done, cancel];
  return (
    <section
      className={classNames(barStyles["bar"], styles["bar"])}
      aria-label="Trace path"
      data-asking={isAsking || undefined}
    >
      <b translate="no">{journeyLabel(design, trace.journeyId)}</b>
      <p role="status" data-error={error !== null || undefined}>
        {error === null ? describeTrace(design, trace) : `${error} Press Backspace to remove the step.`}
      </p>
      {isAsking && <ForkAnswers trace={trace} onAnswer={update} />}
      {buttons.map(([label, shortcut, hint, run]) => (
        <Tooltip key={label} content={hint} shortcut={shortcut}>
          <button
            type="button"
            className={barStyles["toggle"]}
            aria-keyshortcuts={shortcut}
            onClick={() => {
              run();
              focusItem(currentStepOf(trace));
            }}
          >
            {label}
          </button>
        </Tooltip>
      ))}
      <TraceMarks trace={trace} />
    </section>
  );
}

const forkAnswers = [
  { fork: "check", label: "Before routing, on every request" },
  { fork: "request", label: "A second request" },
] as const;

interface ForkAnswersProps {
  readonly trace: Trace;
  readonly onAnswer: (answered: Trace) => void;
}

function ForkAnswers({ trace, onAnswer }: ForkAnswersProps): ReactElement {
  const group = useRef<HTMLDivElement>(null);
  useEffect(() => group.current?.querySelector("button")?.focus(), []);
  return (
    <div ref={group} className={styles["answers"]}>
      {forkAnswers.map(({ fork, label }) => (
        <button
          key={fork}
          type="button"
          className={barStyles["toggle"]}
          onClick={() => {
            onAnswer(withForkAnswer(trace, fork));
            focusItem(currentStepOf(trace));
          }}
        >
          {label}
        </button>
      ))}
    </div>
  );
}

/** Numbers the steps, outlines the one that the path continues from, and draws the connections that it would add. */
function TraceMarks({ trace }: { readonly trace: Trace }): ReactElement {
  const design = useDesign();
  const boxes = useCanvas((state) => state.boxes);
  const { calls, sourceId } = trace;
  const marks = [...new Set([sourceId, ...calls.map(({ targetId }) => targetId)])].map((id) => {
    const box = boxes.get(id);
    const numbers = calls.flatMap(({ targetId }, index) => (targetId === id ? index + 1 : []));
    return (
      box && (
        <div key={id} className={styles["step"]} style={boxStyle(box)} data-current={id === currentStepOf(trace)}>
          {numbers.length > 0 && <span>{numbers.join(", ")}</span>}
        </div>
      )
    );
  });
  const lines = calls.map((call) => {
    const [from, to] = [boxes.get(call.callerId), boxes.get(call.targetId)];
    if (!from || !to || !needsConnection(design, call)) return null;
    const [start, end] = [centerOf(from), centerOf(to)];
    return <line key={`${call.callerId} ${call.targetId}`} x1={start.x} y1={start.y} x2={end.x} y2={end.y} />;
  });
  return (
    <CanvasPortal>
      <div aria-hidden="true">
        <svg className={styles["lines"]} aria-hidden="true">
          {lines}
        </svg>
        {marks}
      </div>
    </CanvasPortal>
  );
}
