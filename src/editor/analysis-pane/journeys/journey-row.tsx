import { Settings2, TriangleAlert } from "lucide-react";
import { memo, type ReactNode, useEffect, useRef } from "react";
import { useShallow } from "zustand/react/shallow";
import { setJourneyOperation, updateJourney } from "#src/core/design/commands/journey-commands.ts";
import type { Journey } from "#src/core/design/document.ts";
import { p99SloOf } from "#src/core/design/slo-targets.ts";
import { isJourneyDown } from "#src/core/metrics/simulation/live-traffic.ts";
import { findById } from "#src/core/util/collections.ts";
import { formatCompactDuration, NO_VALUE } from "#src/core/util/format.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { GuessMark } from "#src/editor/shared/guess-mark.tsx";
import { HandledByField } from "#src/editor/shared/journeys/handled-by-field.tsx";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { JourneyRateField, JourneySloField } from "#src/editor/shared/journeys/journey-fields.tsx";
import { isSequenceOpenSlice, showSequence } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { MetricLink } from "#src/editor/shared/metric-entry.tsx";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { MetricValue } from "#src/editor/widgets/metric-value.tsx";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import { PaneLink } from "../pane-text.tsx";
import styles from "./journeys.module.css";
import { StepWaterfall } from "./step-waterfall.tsx";

interface JourneyRowProps {
  readonly journey: Journey;
  readonly isSelected: boolean;
  /** A journey that was just added takes the focus, and shows its name and operation as fields. */
  readonly isNew: boolean;
  readonly isRouteGuessed: boolean;
}

export const JourneyRow = memo(function JourneyRow({ journey, isSelected, isNew, isRouteGuessed }: JourneyRowProps) {
  const session = useSessionCommands();
  const row = useRef<HTMLLIElement>(null);
  const { id, name = id } = journey;
  // The steps describe the analysis, which a simulation's failures would contradict.
  const isSimulating = useUi(playbackSlice, ({ run }) => run !== null);
  const hasSteps = useUi(isSequenceOpenSlice, (isOpen) => isSelected && !isOpen);
  useEffect(() => {
    if (isNew) row.current?.querySelector("input")?.focus();
  }, [isNew]);
  return (
    <li ref={row} className={styles["journey"]} data-selected={isSelected || undefined}>
      <div className={styles["row"]}>
        <div className={styles["title"]}>
          <button
            type="button"
            className={styles["name"]}
            aria-expanded={isSelected}
            title={name}
            translate="no"
            onClick={() => selectJourney(session, isSelected ? null : id)}
          >
            {name}
          </button>
          {isRouteGuessed ? (
            <span className={styles["guess"]} role="img" aria-label={guessedRouteText} title={guessedRouteText}>
              <GuessMark />
            </span>
          ) : null}
          <Tooltip content="Journey settings">
            <button
              type="button"
              className={styles["settings"]}
              aria-label={`Settings of ${name}`}
              onClick={() => showSettings(session, "journeys", id)}
            >
              <Settings2 size={14} />
            </button>
          </Tooltip>
        </div>
        <JourneyRateField journey={journey} />
        {isSimulating ? <SimulatedP99Latency journey={journey} /> : <P99Latency id={id} name={name} />}
        <JourneySloField journey={journey} />
      </div>
      {isNew ? <NewJourneyFields journey={journey} /> : null}
      {isSelected ? <HandledByField journeyId={id} isNew={isNew} /> : null}
      {hasSteps && !isSimulating ? <StepWaterfall journeyId={id} name={name} /> : null}
      {hasSteps ? (
        <div className={styles["links"]}>
          <PaneLink onClick={() => showSequence(session, id)}>Show sequence</PaneLink>
        </div>
      ) : null}
    </li>
  );
});

function p99Of({ headline }: SessionState, id: string): { readonly text: string; readonly isMissed: boolean } | null {
  const journey = findById(headline?.journeys, id);
  if (journey === undefined || journey.offeredPerSecond === 0) return null;
  const { latencyMs, saturated, targets } = journey;
  const text = latencyMs.p99 !== null ? formatLatency(latencyMs.p99, targets) : saturated ? "∞" : NO_VALUE;
  return { text, isMissed: saturated || targets.some(({ met, isNotEvaluated }) => !met && isNotEvaluated !== true) };
}

function P99Latency({ id, name }: { readonly id: string; readonly name: string }) {
  const p99 = useSession(useShallow((state: SessionState) => p99Of(state, id)));
  if (p99 === null) return <span className={styles["p99"]}>{NO_VALUE}</span>;
  const problem = p99.text === "∞" ? "Unbounded: a component on the path is overloaded" : missedSloText;
  return (
    <P99Cell problem={p99.isMissed ? problem : null}>
      <MetricLink metric={{ of: "journey", id, figure: "p99" }} label={`p99 latency of ${name}`} strong>
        {p99.text === "∞" ? <span className={styles["infinity"]}>∞</span> : p99.text}
      </MetricLink>
    </P99Cell>
  );
}

function SimulatedP99Latency({ journey }: { readonly journey: Journey }) {
  const p99Ms = useUi(playbackSlice, ({ live }) => live?.journeys.get(journey.id)?.p99Ms ?? null);
  const sustainedMs = useUi(playbackSlice, ({ live }) => live?.journeys.get(journey.id)?.sustainedP99Ms ?? 0);
  const isDown = useUi(playbackSlice, ({ live }) => {
    const now = live?.journeys.get(journey.id);
    return now !== undefined && isJourneyDown(now);
  });
  if (isDown)
    return (
      <P99Cell problem="No requests succeed">
        <MetricValue strong>Down</MetricValue>
      </P99Cell>
    );
  const isMissed = sustainedMs > (p99SloOf(journey) ?? Number.POSITIVE_INFINITY);
  return (
    <P99Cell problem={isMissed ? missedSloText : null}>
      <MetricValue strong>{p99Ms === null ? NO_VALUE : formatCompactDuration(p99Ms)}</MetricValue>
    </P99Cell>
  );
}

const guessedRouteText = "Latency and SLO status use a guessed route";
const missedSloText = "Misses its latency SLO";

function P99Cell({ problem, children }: { readonly problem: string | null; readonly children: ReactNode }) {
  return (
    <span className={styles["p99"]} data-missed={problem !== null || undefined} title={problem ?? undefined}>
      {problem === null ? null : <TriangleAlert size={12} role="img" aria-label={problem} />}
      {children}
    </span>
  );
}

const operations = [
  { value: "read", label: "Read" },
  { value: "write", label: "Write" },
] as const;

function NewJourneyFields({ journey }: { readonly journey: Journey }) {
  const session = useSessionCommands();
  const { id, name = id } = journey;
  return (
    <div className={styles["newFields"]}>
      <FieldScope value={`journey ${id}`}>
        <TextField
          label="Journey name"
          hideLabel
          value={name}
          ifEmpty={(before) => before}
          onCommit={(text) =>
            text.trim() === ""
              ? null
              : session.run("Rename journey", updateJourney, { journey: { ...journey, name: text } })
          }
        />
      </FieldScope>
      <SegmentedControl
        label="Operation"
        value={journey.operation ?? "read"}
        options={operations}
        onChange={(operation) => {
          session.runOrNotify(`Change operation of ${name}`, setJourneyOperation, { journey, operation });
        }}
      />
    </div>
  );
}
