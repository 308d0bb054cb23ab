import { type ReactNode, useEffect, useState, useSyncExternalStore } from "react";
import { InspectorPane } from "#src/editor/inspector/inspector-pane.tsx";
import { sideBySideQuery } from "#src/editor/shared/pane-layout.ts";
import { settingsRequestSlice } from "#src/editor/shared/show-settings.ts";
import { SimulationStage } from "#src/editor/simulation-pane/simulation-stage.tsx";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { usePageTitle } from "#src/editor/widgets/use-page-title.ts";
import { awaitsCandidate } from "#src/features/interview/model/room/awaits-candidate.ts";
import type { RemoteInterview } from "#src/features/interview/state/remote-interview.ts";
import { ConsolePane } from "#src/features/interview/ui/console/console-pane.tsx";
import { useFailureMarks } from "#src/features/interview/ui/curveball/use-failure-marks.ts";
import { RoomBanner } from "#src/features/interview/ui/room/room-banner.tsx";
import { RoomSection } from "#src/features/interview/ui/room/room-section.tsx";
import { InviteButton, OpenWindowButton } from "#src/features/interview/ui/start/invite-button.tsx";
import { PhaseRow } from "#src/features/interview/ui/toolbar/phase-row.tsx";
import { ShowConversationButton } from "#src/features/interview/ui/toolbar/show-conversation-button.tsx";
import { UnsavedBanner } from "#src/features/interview/ui/unsaved-banner.tsx";
import { Editor } from "../editor-screen.tsx";
import { editorSlots } from "../editor-slots.tsx";
import { hashOf } from "../route.ts";
import { storage } from "../services.ts";
import { requestedRooms } from "./interviews.ts";

interface ConsoleScreenProps {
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

export function ConsoleScreen({ remote, boardId }: ConsoleScreenProps) {
  const { log } = remote;
  const { recording } = log.store.getState();
  const isLed = useSyncExternalStore(log.store.subscribe, () => log.store.getState().round.isLed);
  const isWaiting = useSyncExternalStore(log.store.subscribe, () => awaitsCandidate(log.store.getState().recording));
  const isWide = useMedia(sideBySideQuery);
  const hasRoom = useSyncExternalStore(remote.store.subscribe, () => remote.store.getState().membership !== null);
  useEffect(() => {
    const hostName = requestedRooms.get(recording.id);
    requestedRooms.delete(recording.id);
    if (hostName !== undefined) void remote.openRoom(hostName).then(() => deleteStarterDesign(boardId));
  }, [recording.id, remote, boardId]);
  // The title tells the two windows apart in a screen sharing dialog.
  usePageTitle(`Interviewer console: ${useSession(({ design }) => design.name)}`);
  const invite = (
    <InviteButton
      settings={recording}
      isInitiallyOpen={!hasRoom && isWaiting}
      hasRoom={hasRoom}
      room={<RoomSection remote={remote} onOpened={() => void deleteStarterDesign(boardId)} />}
    >
      {isWaiting && <p>You can draw first. The timer starts when the candidate's window opens.</p>}
      <OpenWindowButton href={hashOf({ screen: "design", id: boardId })}>Open the candidate's canvas</OpenWindowButton>
    </InviteButton>
  );
  const controls = (
    <>
      {!isWide && <ShowConversationButton />}
      {invite}
      {!isLed && (
        <Button variant="primary" onClick={() => log.add({ type: "lead", isLed: true })}>
          Resume leading
        </Button>
      )}
      <PhaseRow canChangePhase />
    </>
  );
  const banners = (
    <section aria-label="Interview">
      <FailureMarks />
      <UnsavedBanner />
      <RoomBanner remote={remote} />
    </section>
  );
  return (
    <Editor
      slots={{
        ...editorSlots,
        controls,
        bar: banners,
        loadSlider: <SimulationStage />,
        pane: <ConsolePane inspector={<RequestedInspector />} />,
        // A named pane stays open, so it would cover the canvas of a narrow window.
        ...(isWide && { paneName: "Console" }),
      }}
    />
  );
}

/** A separate component, so that an evaluation doesn't render the whole editor again. */
function FailureMarks(): null {
  useFailureMarks();
  return null;
}

/** A selection alone doesn't open the inspector, because it also picks the subject of a failure or note. */
function RequestedInspector(): ReactNode {
  const selection = useSession(({ selectedNodes }) => selectedNodes);
  const [inspected, setInspected] = useState<ReadonlySet<string>>();
  if (useUi(settingsRequestSlice) !== null && inspected !== selection) setInspected(selection);
  return inspected === selection && <InspectorPane />;
}
