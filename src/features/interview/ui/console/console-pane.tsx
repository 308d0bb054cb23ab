import { Lock } from "lucide-react";
import { type ReactElement, useState } from "react";
import { useStore } from "zustand";
import { findById } from "#src/core/util/collections.ts";
import { Tabs } from "#src/editor/widgets/tabs.tsx";
import { findUnansweredQuestion } from "#src/features/interview/model/conversation/script.ts";
import { proseQuestion } from "#src/features/interview/model/deep-dives/branches.ts";
import { probeIdOf } from "#src/features/interview/model/round/follow-up-question.ts";
import type { MainPhase } from "#src/features/interview/model/round/phases.ts";
import { knownTopics } from "#src/features/interview/model/steps/match-topics.ts";
import { Composer } from "../conversation/composer.tsx";
import { Transcript } from "../conversation/transcript.tsx";
import { useInterview, useLog } from "../interview-context.ts";
import { NoteInput, NoteList } from "../scoring/notes.tsx";
import { RateAnswer } from "../scoring/rate-answer.tsx";
import styles from "./console.module.css";
import { ConsoleButton } from "./console-button.tsx";
import { FactList, SuggestedFact } from "./facts.tsx";
import { ActiveFailure, FailureList } from "./failure-list.tsx";
import { RiskList } from "./risk-list.tsx";
import { SuggestedQuestions } from "./suggested-questions.tsx";

/** The interviewer's side pane: the shared conversation, and below it everything that the candidate can't see. */
export function ConsolePane({ inspector }: { readonly inspector: ReactElement }): ReactElement {
  const { log, round } = useInterview();
  const open = findUnansweredQuestion(round);

  /** A typed follow-up is a question, so that its answer can be rated. */
  function send(text: string): void {
    if (round.phase === "deepen" && open === null && /[?？]/.test(text))
      log.add({ type: "asked", asked: proseQuestion(`typed ${log.by} ${round.questions.size}`, text) });
    else log.add({ type: "message", text });
  }

  return (
    <div className={styles["pane"]}>
      <Transcript>
        {open?.answer.type === "choice" && (
          <ul className={styles["choices"]} aria-label="The candidate's choices">
            {open.answer.options.map((option) => (
              <li key={option}>{option}</li>
            ))}
          </ul>
        )}
        {open && (
          <div className={styles["offer"]}>
            <small>Waiting for the candidate's answer…</small>
            <ConsoleButton onClick={() => log.add({ type: "put-away", asked: open.id })}>Discuss aloud</ConsoleButton>
          </div>
        )}
        <ActiveFailure />
      </Transcript>
      <Composer label="Message the candidate" onSend={send} />
      {inspector}
      <PrivateArea />
    </div>
  );
}

const tabsByPhase: Readonly<Record<MainPhase, string>> = { ask: "Facts", draw: "Risks", deepen: "Questions" };

const tabs = Object.entries({
  Facts: <FactList />,
  Risks: <RiskList />,
  Questions: <SuggestedQuestions />,
  Failures: <FailureList />,
  Notes: <PrivateNotes />,
}).map(([label, content]) => ({ id: label, label, content }));

/** Follows the phase until the interviewer picks a tab. */
function PrivateArea(): ReactElement {
  const { recording, round } = useInterview();
  const latest = [...round.questions.values()].at(-1)?.asked;
  const shown = knownTopics(recording).length + recording.question.numbers.length > 0 ? tabs : tabs.slice(1);
  const [tab, setTab] = useState<string>();
  return (
    <section className={styles["private"]} aria-label="Only interviewers see this" tabIndex={-1}>
      <h2>
        <Lock size={13} /> Only interviewers see this
      </h2>
      <div className={styles["suggestion"]} aria-live="polite">
        <SuggestedFact />
        {latest && probeIdOf(latest) === "typed" && <RateAnswer question={latest} />}
      </div>
      <Tabs
        label="Console"
        value={findById(shown, tab ?? tabsByPhase[round.phase])?.id ?? "Risks"}
        onChange={setTab}
        tabs={shown}
      />
      <PrivateNoteInput />
    </section>
  );
}

function PrivateNotes(): ReactElement {
  return (
    <>
      <NoteList recording={useInterview().recording} />
      <p>Other interviewers don't receive your notes. Start a note with +, −, or ? to tag it.</p>
    </>
  );
}

function PrivateNoteInput(): ReactElement {
  return <NoteInput atMs={useStore(useLog().store).nowMs} />;
}
