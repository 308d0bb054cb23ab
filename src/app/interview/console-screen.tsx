import { useEffect, useSyncExternalStore } from "react";
import { DrawingTools } from "#src/editor/palette/drawing-tools.tsx";
import { QuickAdd } from "#src/editor/quick-add/quick-add.tsx";
import { SimulationStage } from "#src/editor/simulation-pane/simulation-stage.tsx";
import { useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { ParticipantsBarHost } from "#src/features/collaboration/ui/collaboration-hosts.tsx";
import type { InterviewerConsole } from "#src/features/interview/state/interviewer-console.ts";
import type { RemoteInterview } from "#src/features/interview/state/remote-interview.ts";
import { ConsoleBar } from "#src/features/interview/ui/console/console-bar.tsx";
import { ConsolePane } from "#src/features/interview/ui/console/console-pane.tsx";
import { DesignEvaluation } from "#src/features/interview/ui/console/design-evaluation.tsx";
import { RoomBanner } from "#src/features/interview/ui/room/room-banner.tsx";
import { RoomSection } from "#src/features/interview/ui/room/room-section.tsx";
import { InviteButton, OpenWindowButton } from "#src/features/interview/ui/start/invite-button.tsx";
import { goHome, hashOf } from "../route.ts";
import { storage } from "../services.ts";
import styles from "./canvas-frame.module.css";
import { CanvasFrame } from "./canvas-frame.tsx";
import { requestedRooms } from "./interviews.ts";

interface ConsoleScreenProps {
  readonly console: InterviewerConsole;
  readonly remote: RemoteInterview;
  readonly boardId: string;
}

/**
 * A remote candidate edits a design in their own browser. A room opens only while the local design is unedited, so
 * deleting it loses nothing.
 */
async function deleteStarterDesign(id: string): Promise<void> {
  // Storage deletes only designs that are in the trash.
  if ((await storage.trash(id)).ok) await storage.remove(id);
}

export function ConsoleScreen({ console, remote, boardId }: ConsoleScreenProps) {
  const { recording } = console.log.store.getState();
  const hasRoom = useSyncExternalStore(remote.store.subscribe, () => remote.store.getState().membership !== null);
  // True if the interview was just created in this console, so the candidate hasn't been invited yet.
  const isNew =
    recording.people.some(({ role }) => role === "interviewer") &&
    recording.events.every(
      ({ type, atMs }) => type === "lead" || type === "figures" || (type === "phase" && atMs === 0),
    );
  useEffect(() => {
    const hostName = requestedRooms.get(recording.id);
    requestedRooms.delete(recording.id);
    if (hostName !== undefined) void remote.openRoom(hostName).then(() => deleteStarterDesign(boardId));
  }, [recording.id, remote, boardId]);
  const invite = (
    <InviteButton
      label="Invite"
      settings={recording}
      isInitiallyOpen={isNew}
      hasRoom={hasRoom}
      room={<RoomSection remote={remote} onOpened={() => void deleteStarterDesign(boardId)} />}
    >
      <OpenWindowButton href={hashOf({ screen: "design", id: boardId })}>Open the candidate's canvas</OpenWindowButton>
    </InviteButton>
  );
  return (
    <CanvasFrame
      title={`Interviewer console: ${recording.question.title}`}
      top={
        <>
          <ConsoleBar invite={invite} onHome={goHome} />
          <RoomBanner remote={remote} />
        </>
      }
      overlay={<ConsoleOverlay />}
      below={
        <>
          <SimulationStage />
          <DesignEvaluation />
        </>
      }
      side={<ConsolePane />}
      sideName="Console"
      isSideWide
    />
  );
}

/** Shows the participants on the console's canvas, plus editing tools if the candidate grants edit access. */
function ConsoleOverlay() {
  const isReadOnly = useIsReadOnly();
  return (
    <>
      <div className={styles["people"]} data-over-drawing>
        <ParticipantsBarHost />
      </div>
      {!isReadOnly && (
        <>
          <div className={styles["tools"]} data-over-drawing>
            <DrawingTools />
          </div>
          <div className={styles["line"]} data-over-drawing>
            <QuickAdd />
          </div>
        </>
      )}
    </>
  );
}
