import { type ReactElement, useRef, useState } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { findUnread } from "#src/analysis/compile/results/find-unread.ts";
import { clearUnread } from "#src/analysis/editing/journeys/clear-unread.ts";
import { confirmFlow } from "#src/analysis/editing/journeys/confirm-flow.ts";
import { formatGuess } from "#src/analysis/metrics/deciding-guess.ts";
import { guessedFlowOf } from "#src/analysis/metrics/guessed-flow.ts";
import { isLimitPending } from "#src/analysis/metrics/headline-metrics.ts";
import { describeUnread } from "#src/analysis/metrics/text/describe-unread.ts";
import { type LeadSentence, leadSentence } from "#src/analysis/metrics/text/lead-sentence.ts";
import type { Design } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { mainViewName } from "#src/core/design/views/view.ts";
import { succeed } from "#src/core/util/result.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { LeadFixes } from "#src/editor/shared/risks/lead-fixes.tsx";
import { useShownRun } from "#src/editor/shared/simulate.ts";
import {
  useDesign,
  useHeadline,
  useIsReadOnly,
  useSession,
  useSessionCommands,
} from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import styles from "./answer.module.css";
import { GuessField } from "./guess-field.tsx";

const plain = (title: string, detail = ""): LeadSentence => ({
  tone: "plain",
  title,
  detail,
  guess: null,
  caveat: null,
  node: null,
});

const scenario = plain("Simulating a scenario.", "The metrics follow the playhead. Your design is unchanged.");

/** The sentence that leads Overview, and its fixes. */
export function Answer(): ReactElement {
  // A simulated failure or fix would contradict the analysis.
  const isScenario = useShownRun(({ effects, config }) => effects.length > 0 || config.fixedDesign !== undefined);
  const sentence = useLeadSentence();
  const { tone, title, detail, guess, caveat, node } = isScenario ? scenario : sentence;
  const session = useSessionCommands();
  const [design, headline, isReadOnly] = [useDesign(), useHeadline(), useIsReadOnly()];
  const { sources = [], rates = [] } = findUnread(design) ?? {};
  const canDismiss = !isScenario && !isReadOnly && sources.length + rates.length > 0;
  const canConfirm = !isScenario && !isReadOnly && !canDismiss && headline && guessedFlowOf(design, headline).caveat;
  const hidden = useSession(({ diagram }) => node && diagram.shown?.hidden.has(node) && diagram.nodes.get(node));
  const heading = useRef<HTMLHeadingElement>(null);
  const focusHeading = (): void => heading.current?.focus();
  function accept(label: string, change: (design: Design) => Design): void {
    // The focused button is about to be removed.
    focusHeading();
    session.runOrNotify(label, (each) => succeed(change(each)), null);
  }
  return (
    <>
      <section className={styles["answer"]} aria-label="Answer" aria-live="polite" data-tone={tone}>
        <h3 ref={heading} tabIndex={-1}>
          {isolateRtl(title)}
        </h3>{" "}
        {guess === null || isReadOnly ? (
          <p>{isolateRtl(detail)}</p>
        ) : (
          <p>
            {isolateRtl(detail.slice(0, detail.lastIndexOf(formatGuess(guess))))}
            <GuessField key={guess.name} guess={guess} onDone={focusHeading} />
          </p>
        )}{" "}
        {caveat && <PaneNote>{isolateRtl(caveat)}</PaneNote>}
        {canDismiss && (
          <PaneLink onClick={() => accept("Ignore unread input", clearUnread)}>Ignore unread input</PaneLink>
        )}
        {canConfirm && (
          <PaneLink onClick={() => accept("Confirm flow", confirmFlow)}>Confirm the flow as shown</PaneLink>
        )}
        {hidden && (
          <PaneLink onClick={() => session.select([hidden.id], [])}>
            Show {recordName(hidden)} in {mainViewName}
          </PaneLink>
        )}
      </section>
      {isScenario ? null : <LeadFixes />}
    </>
  );
}

export function describeMissingReport({ design, analysisProblems, analysisFailure }: SessionState): string {
  if (!hasTraffic(design)) return "No traffic yet";
  return analysisProblems.length > 0 || analysisFailure !== null ? "Not computed" : "Computing";
}

function useLeadSentence(): LeadSentence {
  const design = useDesign();
  const headline = useHeadline();
  const reason = useSession(describeMissingReport);
  const [lastLimit, setLastLimit] = useState<Pick<LeadSentence, "detail" | "guess"> | null>(null);
  if (headline === null) return { ...plain(`${reason}.`), ...describeUnread(design) };
  const sentence = leadSentence(design, headline);
  // The first limit arrives late. Keep the last one, so that an edit doesn't blank it and announce it again.
  const isHealthy = sentence.tone === "plain" && hasTraffic(design);
  if (isHealthy && isLimitPending(headline)) return { ...sentence, ...lastLimit };
  const limit = isHealthy ? { detail: sentence.detail, guess: sentence.guess } : null;
  if (limit?.detail !== lastLimit?.detail) setLastLimit(limit);
  return sentence;
}
