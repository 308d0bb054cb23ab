import { type ReactNode, useEffect, useState } from "react";
import { StatusScreen } from "#src/app/status-screen.tsx";
import type { RoomCredentials } from "#src/editor/session/encrypted-room.ts";
import { setPaneClosedIn } from "#src/editor/shared/closed-panes.ts";
import { newId } from "#src/editor/storage/browser-storage.ts";
import { joinRoom } from "#src/features/collaboration/transport/relay-room.ts";
import { parseTicket } from "#src/features/collaboration/transport/room-ticket.ts";
import {
  candidate,
  canMergeRecordings,
  mergeEventLogs,
  type Recording,
} from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { requestToJoin } from "#src/features/interview/state/join-request.ts";
import { type RoomMembership, remoteDesignId, type StoredInterview } from "#src/features/interview/state/ports.ts";
import { findMembershipsByRoom, roomMemberships } from "#src/features/interview/storage/room-memberships.ts";
import { Invitation } from "#src/features/interview/ui/room/invitation.tsx";
import { createInterviewEngine } from "#src/features/interview/workers/interview-engine.ts";
import styles from "../application.module.css";
import { goHome, hashOf, replaceRoute } from "../route.ts";
import { addDesign } from "../services.ts";
import { interviewRouteOf, loadInterview, persistInterview } from "./interviews.ts";

/** Joins a remote interview. `link` is a new object on every navigation, even to the same URL. */
export function JoinScreen({ link }: { readonly link: { readonly ticket: string } }) {
  const [screen, show] = useState<ReactNode>(null);
  useEffect(() => {
    // Remove the room keys from the URL so that they don't appear in browser history or a screen share.
    replaceRoute({ screen: "join", ticket: "" });
    const abort = new AbortController();
    const showError = (message: string) =>
      show(<StatusScreen title="Can't open this invitation">{message}</StatusScreen>);
    const ticket = parseTicket(link.ticket);
    if (link.ticket === "") showError("This URL no longer contains the room keys. Open the original link again.");
    else if (ticket === null)
      showError("The link is incomplete or was modified. Copy the full link, or ask for a new one.");
    else if (!isSecureContext) showError("Rooms require HTTPS.");
    else void joinInterview(ticket, abort.signal, show, showError);
    return () => abort.abort();
  }, [link]);
  return screen;
}

const continueInterview = (interview: StoredInterview) => location.replace(hashOf(interviewRouteOf(interview)));

async function joinInterview(
  ticket: RoomCredentials,
  signal: AbortSignal,
  show: (screen: ReactNode) => void,
  showError: (message: string) => void,
) {
  const role = ticket.innerKey === undefined ? "candidate" : "colleague";
  const [existing] = findMembershipsByRoom(ticket.room).filter(
    ([, seat]) => !seat.isClosed && [role, "host"].includes(seat.role),
  );
  const interview = existing === undefined ? null : await loadInterview(existing[0]);
  if (signal.aborted) return;
  if (interview?.ok === true) return continueInterview(interview.value);
  const seat: RoomMembership = { role, ticket, token: newId(), isClosed: false, isHandedOver: false, endedMs: null };
  const room = joinRoom(ticket);
  signal.addEventListener("abort", room.leave);
  async function onWelcome(file: string): Promise<void> {
    room.leave();
    const recording = await parseRecording(file);
    const result =
      recording === null
        ? "Couldn't read the interviewer's data. You and the interviewer both need to reload the page."
        : await storeJoinedInterview(recording, seat);
    if (signal.aborted) return;
    if (typeof result === "string") showError(result);
    else continueInterview(result);
  }
  const isColleague = role === "colleague";
  const joinRequest = requestToJoin(room, {
    isColleague,
    token: seat.token,
    onWelcome: (file) => void onWelcome(file),
  });
  show(
    <main className={styles["opening"]}>
      <Invitation joinRequest={joinRequest} isCoInterviewer={isColleague} onLeave={goHome} />
    </main>,
  );
}

async function parseRecording(file: string): Promise<Recording | null> {
  const engine = createInterviewEngine();
  const response = await engine.call("open", new TextEncoder().encode(file));
  engine.dispose();
  return response.ok && response.value.ok && "recording" in response.value.value
    ? response.value.value.recording
    : null;
}

/**
 * Stores the joined interview, or returns an error message. A returning participant's events are merged, never
 * overwritten.
 */
async function storeJoinedInterview(recording: Recording, seat: RoomMembership): Promise<StoredInterview | string> {
  const stored = await loadInterview(recording.id);
  const isCandidate = seat.role === "candidate";
  let interview: StoredInterview;
  if (stored.ok) {
    const existing = stored.value.recording;
    if (
      roomMemberships.get(existing.id)?.role !== seat.role ||
      !canMergeRecordings({ ...existing, question: recording.question }, recording)
    )
      return "This browser has a different version of this interview. Delete its recording on the Practice page, or use another browser.";
    interview = {
      ...stored.value,
      recording: { ...existing, events: mergeEventLogs(recording.events, existing.events) },
    };
  } else {
    const boardId = isCandidate ? await addDesign(lastDesign(recording)) : remoteDesignId;
    interview = { recording, me: isCandidate ? candidate : `interviewer-${newId()}`, boardId, elapsedMs: 0 };
  }
  roomMemberships.set(recording.id, seat);
  await persistInterview(interview);
  if (isCandidate && interview.boardId !== null) setPaneClosedIn(interview.boardId, true);
  return interview;
}
