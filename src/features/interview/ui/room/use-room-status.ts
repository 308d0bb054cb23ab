import { useStore } from "zustand";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { RemoteInterview } from "#src/features/interview/state/remote-interview.ts";
import { candidateName } from "../describe-interview.ts";

/** Returns a short description of the room's connection state and participants. */
export function useRoomStatus({ store, log }: RemoteInterview): string {
  const { membership, connection, peerId, isJoining, coInterviewerCount } = useStore(store);
  const name = useStore(log.store, ({ recording }) => candidateName(recording)) || "The candidate";
  if (connection.is === "closed") return "The room is closed.";
  if (connection.is === "joining") return "Joining the room…";
  if (connection.is === "away" && connection.why.reason !== "unknown") return `${connection.why.message} Retrying…`;
  if (membership?.role !== "host") return `The host interviewer is ${peerId === null ? "offline" : "online"}.`;
  const others =
    coInterviewerCount === 0
      ? ""
      : ` ${formatQuantity(coInterviewerCount, "other interviewer is", "other interviewers are")} online.`;
  if (membership.token === "") return `The timer starts when the candidate joins.${others}`;
  if (isJoining) return `${name} is joining…${others}`;
  return `${name} is ${peerId === null ? "offline" : "online"}.${others}`;
}
