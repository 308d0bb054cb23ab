import { type ReactNode, useEffect, useState } from "react";
import { StatusScreen } from "#src/app/status-screen.tsx";
import { exportActions } from "#src/editor/export/export-actions.ts";
import { type Action, createActionRegistry, sessionActions } from "#src/editor/session/actions.ts";
import { actionsWithEscapeFallback } from "#src/editor/session/escape-fallback.ts";
import { styleActions } from "#src/editor/session/style-actions.ts";
import { EditorProvider } from "#src/editor/shared/editor-provider.tsx";
import { closeSettings } from "#src/editor/shared/show-settings.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { startConsole } from "#src/features/interview/state/interviewer-console.ts";
import type { StoredInterview } from "#src/features/interview/state/ports.ts";
import { startReview } from "#src/features/interview/state/review.ts";
import { roomMemberships } from "#src/features/interview/storage/room-memberships.ts";
import { InterviewContext } from "#src/features/interview/ui/interview-context.ts";
import { DeliveryContext } from "#src/features/interview/ui/room/use-delivery.ts";
import { createInterviewEngine } from "#src/features/interview/workers/interview-engine.ts";
import styles from "../application.module.css";
import { openMirrorSession } from "../sessions.ts";
import { ConsoleScreen } from "./console-screen.tsx";
import { closeLog, interviewer, loadInterview, openLogAs } from "./interviews.ts";
import { openRemote } from "./open-remote.ts";
import { ReviewScreen } from "./review-screen.tsx";
import { shareCanvas } from "./share-canvas.ts";

/** Opens an interview on mount and closes it on unmount. */
export function InterviewScreen({ id, isConsole }: { readonly id: string; readonly isConsole: boolean }) {
  const [screen, show] = useState<ReactNode>(<div className={styles["opening"]}>Loading interview…</div>);
  useEffect(() => {
    let isUnmounted = false;
    let close = () => {};
    void loadInterview(id).then((stored) => {
      if (isUnmounted) return;
      if (!stored.ok)
        return show(<StatusScreen title="Can't open this interview">{stored.problem.message}</StatusScreen>);
      // A candidate can't open the console of a remote interview.
      close = openInterviewSession(stored.value, isConsole && roomMemberships.get(id)?.role !== "candidate", show);
    });
    return () => {
      isUnmounted = true;
      close();
    };
  }, [id, isConsole]);
  return screen;
}

/** Shows the console during the interview and the review after it ends. Returns a cleanup function. */
function openInterviewSession(
  stored: StoredInterview,
  isConsole: boolean,
  show: (screen: ReactNode) => void,
): () => void {
  const { recording, me } = stored;
  const boardId = isConsole ? stored.boardId : null;
  const log = openLogAs(stored, isConsole && me === candidate ? interviewer : me, boardId === null);
  const remote = openRemote(log);
  const engine = createInterviewEngine();
  const { session, close } = openMirrorSession(recording.id, lastDesign(recording), "This design is read-only here");
  function showInEditor(screen: ReactNode, available: readonly Action[]): void {
    const actions = createActionRegistry(available);
    show(
      <EditorProvider editor={{ session, actions }}>
        <DeliveryContext value={{ remote, me }}>{screen}</DeliveryContext>
      </EditorProvider>,
    );
  }
  let closeView = () => {};

  function showReview(): void {
    closeView();
    const review = startReview(session, log, engine, remote.store.getState().membership);
    // If the interviewer sends the full question later, restart the review so that it uses that question's criteria.
    const { question } = log.store.getState().recording;
    const unsubscribe = log.store.subscribe(({ recording }) => recording.question !== question && showReview());
    closeView = () => {
      unsubscribe();
      review.close();
    };
    showInEditor(
      <InterviewContext value={review}>
        <ReviewScreen review={review} remote={remote} me={me} />
      </InterviewContext>,
      sessionActions(session),
    );
  }

  if (boardId === null || log.store.getState().round.endedAtMs !== null) showReview();
  else {
    const console = startConsole(session, log, engine, log.by === interviewer);
    const endSharing = shareCanvas(session, remote);
    const unsubscribe = log.store.subscribe(({ round }) => round.endedAtMs !== null && showReview());
    closeView = () => {
      unsubscribe();
      endSharing();
      console.close();
    };
    showInEditor(
      <InterviewContext value={console}>
        <ConsoleScreen remote={remote} boardId={boardId} />
      </InterviewContext>,
      [
        ...actionsWithEscapeFallback(session, () => closeSettings(session)),
        ...styleActions(session),
        ...exportActions(session),
      ],
    );
  }
  return () => {
    closeView();
    remote.close();
    engine.dispose();
    closeLog(log);
    close();
  };
}
