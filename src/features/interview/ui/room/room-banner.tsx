import { type ReactNode, useEffect, useState } from "react";
import { useStore } from "zustand";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { confirmsEvent } from "#src/features/interview/model/room/receipt.ts";
import { eventsOf } from "#src/features/interview/model/round/events.ts";
import type { RemoteInterview } from "#src/features/interview/state/remote-interview.ts";
import { CloseRoomButton } from "./close-room-button.tsx";
import styles from "./room.module.css";
import { useRoomStatus } from "./use-room-status.ts";

/** Disconnects shorter than this don't show the banner, which avoids layout shifts. */
const disconnectGraceMs = 2500;

const errorMessages = {
  taken: "The interview continues in another browser. Your changes here won't sync.",
  unreadable:
    "Couldn't read a message, so the interview might be out of sync. All participants need to reload the page.",
} as const;

/** Shows the room's status. Renders nothing during an interview if the connection is healthy. */
export function RoomBanner({ remote }: { readonly remote: RemoteInterview }) {
  const { membership, room, peerId, isJoining, error } = useStore(remote.store);
  const isOver = useStore(remote.log.store, ({ round }) => round.endedAtMs !== null);
  const status = useRoomStatus(remote);
  const isDisconnected = useDelayedFlag(room !== null && peerId === null);
  if (membership === null) return null;
  const wrap = (banner: ReactNode) => (
    <div className={styles["banner"]} data-banners="lines">
      {banner}
    </div>
  );
  if (error !== null) return wrap(<Banner tone="over">{errorMessages[error]}</Banner>);
  if (isOver && membership.role === "host" && room !== null)
    return wrap(<RoomStillOpenBanner remote={remote} status={status} />);
  if (isOver && membership.role === "candidate" && !membership.isHandedOver)
    return wrap(
      <Banner>These results are partial, because the interviewer hasn't shared all of the question's checks.</Banner>,
    );
  if (isOver || (room !== null && !isDisconnected)) return null;
  if (room === null || isJoining || membership.token === "") return wrap(<Banner>{status}</Banner>);
  const syncNote =
    membership.role === "candidate"
      ? "You can continue editing. Your changes are saved here and will sync later."
      : "Missed changes will sync later.";
  return wrap(
    <Banner tone="near">
      {status} {syncNote}
    </Banner>,
  );
}

function RoomStillOpenBanner({ remote, status }: { readonly remote: RemoteInterview; readonly status: string }) {
  const { membership } = useStore(remote.store);
  const isHandedOver = membership?.isHandedOver === true;
  const lastRating = useStore(remote.log.store, ({ recording }) =>
    eventsOf(recording.events, "checked").findLast(({ by }) => by === remote.log.by),
  );

  function describeSharing(): string {
    if (!isHandedOver) return "Sharing also shows the candidate all checks, your ratings, and your level.";
    const receipt = membership?.receipt;
    if (receipt?.hasFullQuestion !== true) return "The full question isn't delivered yet.";
    if (lastRating !== undefined && !confirmsEvent(receipt, lastRating)) return "Your last rating isn't delivered yet.";
    return "The candidate has the full question, and sees your ratings and level as you change them.";
  }

  const actions = (
    <>
      <Button size="small" disabled={isHandedOver} onClick={remote.shareFullQuestion}>
        Share full question
      </Button>
      <CloseRoomButton remote={remote} size="small" />
    </>
  );
  return (
    <Banner actions={actions}>
      The room is still open. {status} {describeSharing()}
    </Banner>
  );
}

function useDelayedFlag(condition: boolean): boolean {
  const [hasLasted, setLasted] = useState(false);
  useEffect(() => {
    if (!condition) return;
    const timer = setTimeout(() => setLasted(true), disconnectGraceMs);
    return () => {
      clearTimeout(timer);
      setLasted(false);
    };
  }, [condition]);
  return condition && hasLasted;
}
