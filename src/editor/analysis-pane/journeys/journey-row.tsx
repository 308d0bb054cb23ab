import { ChevronRight, TriangleAlert } from "lucide-react";
import { memo, useEffect, useRef } from "react";
import { useShallow } from "zustand/react/shallow";
import { journeyRatePerSecond } from "#src/core/compile/journey-rates.ts";
import { setJourneyOperation, updateJourney } from "#src/core/design/commands/journey-commands.ts";
import type { Journey } from "#src/core/design/document.ts";
import { p99SloOf } from "#src/core/design/slo-targets.ts";
import { formatLiveFailures, isJourneyDown } from "#src/core/metrics/simulation/live-traffic.ts";
import { describeOutcome, formatMissingLatency, formatWorstShare } from "#src/core/metrics/text/outcome-text.ts";
import { isFailing } from "#src/core/metrics/worst-journey.ts";
import { findById } from "#src/core/util/collections.ts";
import { capitalize, formatCompactDuration, formatRateOf, NO_VALUE } from "#src/core/util/format.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { HandledByField } from "#src/editor/shared/journeys/handled-by-field.tsx";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { JourneyRateField, JourneySloField } from "#src/editor/shared/journeys/journey-fields.tsx";
import { isSequenceOpenSlice, showSequence } from "#src/editor/shared/journeys/sequence-view-state.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { playbackSlice, useIsSimulating } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { PaneLink } from "../pane-text.tsx";
import styles from "./journeys.module.css";
import { StepWaterfall } from "./step-waterfall.tsx";

interface JourneyRowProps {
  readonly journey: Journey;
  readonly isSelected: boolean;
  /** A journey that was just added takes the focus, and shows its name and operation as fields. */
  readonly isNew: boolean;
}

export const JourneyRow = memo(function JourneyRow({ journey, isSelected, isNew }: JourneyRowProps) {
  const session = useSessionCommands();
  const row = useRef<HTMLLIElement>(null);
  const { id, name = id } = journey;
  // The steps describe the analysis, which a simulation's failures would contradict.
  const isSimulating = useIsSimulating();
  const hasSteps = useUi(isSequenceOpenSlice, (isOpen) => !isOpen);
  const rate = useSession(
    ({ design, headline }) =>
      findById(headline?.journeys, id)?.offeredPerSecond ?? journeyRatePerSecond(design, journey),
  );
  useEffect(() => {
    if (isNew) row.current?.querySelector("input")?.focus();
  }, [isNew]);
  function toggle(): void {
    selectJourney(session, isSelected ? null : id);
    requestAnimationFrame(() => row.current?.scrollIntoView({ block: "nearest" }));
  }
  return (
    <li ref={row} className={styles["journey"]} data-selected={isSelected || undefined}>
      <button type="button" className={styles["row"]} aria-expanded={isSelected} translate="no" onClick={toggle}>
        <bdi>{name}</bdi> <span>{formatRateOf(rate)}</span>{" "}
        {isSimulating ? <SimulatedP99Latency journey={journey} /> : <P99Latency id={id} />}
        <ChevronRight size={14} />
      </button>
      {isSelected ? (
        <>
          <div className={styles["fields"]}>
            <span>Peak</span>
            <JourneyRateField journey={journey} />
            <span>p99 SLO</span>
            <JourneySloField journey={journey} />
          </div>
          {isNew ? <NewJourneyFields journey={journey} /> : null}
          <HandledByField journeyId={id} isNew={isNew} />
          {hasSteps && !isSimulating ? <StepWaterfall journeyId={id} name={name} /> : null}
          <div className={styles["links"]}>
            {hasSteps ? <PaneLink onClick={() => showSequence(session, id)}>Show sequence</PaneLink> : null}
            <PaneLink aria-label={`Settings of ${name}`} onClick={() => showSettings(session, "journeys", id)}>
              Settings
            </PaneLink>
          </div>
        </>
      ) : null}
    </li>
  );
});

interface P99 {
  readonly text: string;
  readonly problem: string | null;
}

function p99Of({ headline }: SessionState, id: string): P99 {
  const journey = findById(headline?.journeys, id);
  if (journey === undefined || journey.offeredPerSecond === 0) return { text: NO_VALUE, problem: null };
  const { latencyMs, outcome, targets } = journey;
  if (headline !== null && isFailing(headline.verdict, journey))
    return { text: formatWorstShare(outcome), problem: capitalize(describeOutcome(outcome)) };
  const text = latencyMs.p99 === null ? formatMissingLatency(outcome) : formatLatency(latencyMs.p99, targets);
  const isMissed = targets.some(({ met, isNotEvaluated }) => !met && isNotEvaluated !== true);
  return { text, problem: isMissed ? missedSloText : null };
}

function P99Latency({ id }: { readonly id: string }) {
  return <P99Cell {...useSession(useShallow((state: SessionState) => p99Of(state, id)))} />;
}

function SimulatedP99Latency({ journey }: { readonly journey: Journey }) {
  const p99Ms = useUi(playbackSlice, ({ live }) => live?.journeys.get(journey.id)?.p99Ms ?? null);
  const sustainedMs = useUi(playbackSlice, ({ live }) => live?.journeys.get(journey.id)?.sustainedP99Ms ?? 0);
  const isDown = useUi(playbackSlice, ({ live }) => {
    const now = live?.journeys.get(journey.id);
    return now !== undefined && isJourneyDown(now);
  });
  const failing = useUi(playbackSlice, ({ live }) => formatLiveFailures(live?.journeys.get(journey.id)));
  if (isDown) return <P99Cell text="Down" problem="No requests succeed" />;
  if (failing !== null) return <P99Cell text={failing} problem="Requests fail" />;
  const isMissed = sustainedMs > (p99SloOf(journey) ?? Number.POSITIVE_INFINITY);
  const text = p99Ms === null ? NO_VALUE : formatCompactDuration(p99Ms);
  return <P99Cell text={text} problem={isMissed ? missedSloText : null} />;
}

const missedSloText = "Misses its latency SLO";

function P99Cell({ text, problem }: P99) {
  return (
    <span className={styles["p99"]} data-missed={problem !== null || undefined} title={problem ?? undefined}>
      {problem === null ? null : <TriangleAlert size={12} role="img" aria-label={problem} />}
      <VisuallyHidden>p99 </VisuallyHidden>
      {text}
    </span>
  );
}

const operations = labeledOptions({ read: "Read", write: "Write" });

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
