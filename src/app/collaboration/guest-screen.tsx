import { useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { StatusScreen } from "#src/app/status-screen.tsx";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { EditorProvider } from "#src/editor/shared/editor-provider.tsx";
import { useAction, useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import type { GuestRoom } from "#src/features/collaboration/model/stored-rooms.ts";
import { JoinPrompt } from "#src/features/collaboration/ui/join-prompt.tsx";
import styles from "../application.module.css";
import { Editor } from "../editor-screen.tsx";
import { type EditorSlots, editorSlots } from "../editor-slots.tsx";
import { ReadOnlyPane } from "../read-only-pane.tsx";
import { goHome, replaceRoute } from "../route.ts";
import { claimGuest } from "./guest-rooms.ts";
import { type GuestSession, parseInvitation, startGuestSession } from "./guest-session.ts";
import { LeaveGuard } from "./leave-guard.tsx";
import { tabRoomStorage } from "./tab-room-storage.ts";

/** Shows a host's design to a guest. Prompts before joining, and immediately removes the room key from the URL. */
export function GuestScreen({ data }: { readonly data: string }) {
  const room = useMemo(() => parseInvitation(data), [data]);
  const [name, setName] = useState(room?.name ?? null);
  useEffect(() => {
    if (room === null) return;
    tabRoomStorage(room.ticket.room).write(room);
    replaceRoute({ screen: "together", data: room.ticket.room });
  }, [room]);
  if (room === null)
    return (
      <StatusScreen title="Can't open this link">
        The link is incomplete or was opened in another tab. Ask the host to send it again.
      </StatusScreen>
    );
  if (name !== null) return <GuestConnection room={room} name={name} />;
  return (
    <main className={styles["opening"]}>
      <JoinPrompt from={room.from} onJoin={setName} onDecline={goHome} />
    </main>
  );
}

function GuestConnection({ room, name }: { readonly room: GuestRoom; readonly name: string }) {
  const [visit, setVisit] = useState<GuestSession | null>(null);
  useEffect(() => {
    const starting = claimGuest(room).then((claim) => {
      const started = startGuestSession(claim.room, name);
      setVisit(started);
      return () => {
        started.close();
        claim.release?.();
      };
    });
    return () => void starting.then((stop) => stop());
  }, [room, name]);
  if (visit === null) return null;
  return (
    <>
      <GuestContent visit={visit} from={room.from || "The host"} />
      <LeaveGuard visit={visit} roomId={room.ticket.room} />
    </>
  );
}

interface GuestProps {
  readonly visit: GuestSession;
  readonly from: string;
}

function GuestContent({ visit, from }: GuestProps) {
  const { store } = visit.guest;
  const hasDesign = useSyncExternalStore(store.subscribe, () => store.getState().design !== null);
  if (!hasDesign) return <WaitingScreen visit={visit} from={from} />;
  return (
    <EditorProvider editor={visit.editor}>
      <GuestEditor visit={visit} from={from} />
    </EditorProvider>
  );
}

function useGuestStatus({ guest: { store }, line }: GuestSession) {
  return {
    ...useSyncExternalStore(store.subscribe, store.getState),
    room: useSyncExternalStore(line.onState, line.state),
  };
}

function WaitingScreen({ visit, from }: GuestProps) {
  const { room, failure, pendingCount } = useGuestStatus(visit);
  const hint =
    pendingCount === 0
      ? ""
      : ` To save a copy with your ${formatQuantity(pendingCount, "unsent change")}, click All designs.`;
  if (room.is === "closed")
    return <StatusScreen title="This room is closed">{hint || "Ask the host for a new link."}</StatusScreen>;
  if (failure !== null) return <StatusScreen title="Can't show the design">{failure} Reload the page.</StatusScreen>;
  if (room.is === "away")
    return <StatusScreen title="Not connected yet">{`${room.why.message} Retrying…${hint}`}</StatusScreen>;
  if (room.is === "joining" || room.others.some(({ isOwner }) => isOwner))
    return <StatusScreen title="Joining">Loading the design…</StatusScreen>;
  return (
    <StatusScreen title="Waiting for the host">
      {from} doesn't have the design open. It appears here when they open it.
      {hint}
    </StatusScreen>
  );
}

const readOnlySlots: EditorSlots = {
  ...editorSlots,
  palette: null,
  tools: null,
  quickAdd: null,
  pane: <ReadOnlyPane when="after you get edit access or save a copy" />,
};

function GuestEditor(props: GuestProps) {
  return (
    <Editor slots={{ ...(useIsReadOnly() ? readOnlySlots : editorSlots), notices: <ConnectionBanner {...props} /> }} />
  );
}

function ConnectionBanner({ visit, from }: GuestProps) {
  const { room, pendingCount, failure } = useGuestStatus(visit);
  const saveCopyAction = useAction("keep-copy");
  const isHostOffline = room.is === "in" && !room.others.some(({ isOwner }) => isOwner);
  if (room.is === "in" && !isHostOffline && failure === null) return null;
  const pendingChanges = formatQuantity(pendingCount, "change");
  const cause = failure ?? (room.is === "away" ? room.why.message : `${from} is offline.`);
  return (
    <Banner
      tone="near"
      actions={
        <Button size="small" onClick={saveCopyAction?.action.run}>
          Save a copy
        </Button>
      }
    >
      {room.is === "closed"
        ? `The room is closed${pendingCount > 0 ? `, with ${pendingChanges} unconfirmed` : ""}. Save a copy to keep this design.`
        : `${cause} ${pendingCount > 0 ? `You have ${pendingChanges} waiting to be sent.` : "The design syncs automatically when the connection is restored."}`}
    </Banner>
  );
}
