import { Check, Circle, MessageCircleQuestion, MessageSquareText } from "lucide-react";
import { type ReactNode, useMemo } from "react";
import { useStore } from "zustand";
import { useAction, useRegisteredActions, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { isJourneyConnected } from "#src/features/interview/model/round/is-journey-connected.ts";
import type { CandidateSession } from "#src/features/interview/state/candidate-session.ts";
import type { RemoteInterview } from "#src/features/interview/state/remote-interview.ts";
import { ClarifyingTopics } from "../prompt-card/clarifying-topics.tsx";
import { RoomBanner } from "../room/room-banner.tsx";
import { UnsavedBanner } from "../unsaved-banner.tsx";
import styles from "./interview-bar.module.css";
import { FinishButton, PhaseButtons, PhaseRow } from "./phase-row.tsx";
import { practiceActions } from "./practice-actions.ts";

interface InterviewBarProps {
  readonly candidateSession: CandidateSession;
  readonly remote: RemoteInterview;
  readonly invite: ReactNode;
}

/** The toolbar below the top bar, with the question, phases, journey checklist, and phase controls. */
export function InterviewBar({ candidateSession, remote, invite }: InterviewBarProps) {
  const { log } = candidateSession;
  const session = useSessionCommands();
  const start = useStore(log.store, ({ recording }) => recording.start);
  const isOver = useStore(log.store, ({ round }) => round.endedAtMs !== null);
  const isLed = useStore(log.store, ({ round }) => round.isLed);
  const isRemote = useStore(remote.store, ({ membership }) => membership !== null);
  useRegisteredActions(
    useMemo(() => (isOver ? [] : practiceActions(candidateSession, session)), [candidateSession, session, isOver]),
  );
  if (isOver) return null;
  return (
    <section className={styles["frame"]} aria-label="Interview">
      <div className={styles["bar"]}>
        <Popover
          label="Question"
          align="start"
          trigger={
            <Button size="small" icon={<MessageSquareText />}>
              Question
            </Button>
          }
        >
          <div className={styles["question"]}>
            <ClarifyingTopics log={log} />
          </div>
        </Popover>
        <PhaseRow log={log} canChangePhase={!isLed} />
        <ul className={styles["journeys"]} aria-label="Required journeys">
          {[...start.journeys.values()].map(({ id, name = id }) => (
            <JourneyCheck key={id} id={id} name={name} />
          ))}
        </ul>
        {!isLed && <AskQuestionButton />}
        {!isRemote && invite}
        {isRemote ? (
          <FinishButton log={log} />
        ) : isLed ? (
          <Button size="small" variant="quiet" onClick={() => log.add({ type: "lead", isLed: false })}>
            Continue solo
          </Button>
        ) : (
          <PhaseButtons log={log} />
        )}
      </div>
      <UnsavedBanner log={log} />
      <RoomBanner remote={remote} />
    </section>
  );
}

function AskQuestionButton() {
  const found = useAction("ask-me");
  if (found === null) return null;
  const { name, shortcuts, run } = found.action;
  return (
    <IconButton
      size="small"
      label={name}
      shortcut={shortcuts[0] ?? ""}
      icon={<MessageCircleQuestion />}
      onClick={run}
    />
  );
}

function JourneyCheck({ id, name }: { readonly id: string; readonly name: string }) {
  const design = useSession((state) => state.design);
  const isConnected = isJourneyConnected(design, id);
  return (
    <li title={name}>
      {isConnected ? <Check aria-hidden="true" /> : <Circle aria-hidden="true" />}
      <span>{name}</span>
      <VisuallyHidden>{isConnected ? ": connected" : ": not connected yet"}</VisuallyHidden>
    </li>
  );
}
