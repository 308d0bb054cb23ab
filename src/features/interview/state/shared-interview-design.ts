import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import type { Session } from "#src/editor/session/session.ts";
import { type GuestState, startGuest } from "#src/features/collaboration/state/guest.ts";
import { startHost } from "#src/features/collaboration/state/host.ts";
import { startPresence } from "#src/features/collaboration/state/presence.ts";
import type { Transport } from "#src/features/collaboration/state/transport.ts";
import type { InterviewerConsole } from "./interviewer-console.ts";

interface SharedDesignOptions {
  readonly session: Session;
  readonly transport: Transport;
  readonly kinds: KindDirectory;
  readonly name: string;
  /** Must be unique for each connection. */
  readonly id: string;
}

/** Hosts the shared design as the candidate. Interviewers can point, and can edit only if the candidate allows it. */
export function hostAsCandidate({ id, ...options }: SharedDesignOptions) {
  const host = startHost({ ...options, epoch: id, defaultAccess: "point" });
  const presence = startPresence(options.session, options.transport, host.roster);
  return {
    presence,
    setAccess: host.setAccess,
    close(): void {
      presence.close();
      host.close();
    },
  };
}

const editAccessMessage = "The candidate gave you edit access.";
const readOnlyMessage = "This design is read-only.";

/**
 * Joins as an interviewer. The pointer and selection start hidden, because a selection can reveal the subject of
 * private notes.
 */
export function joinAsInterviewer(
  { id, ...options }: SharedDesignOptions,
  console: Pick<InterviewerConsole, "setDesignOverride">,
) {
  const describeAccess = ({ access }: GuestState) => (access === "draw" ? editAccessMessage : readOnlyMessage);
  const guest = startGuest({
    ...options,
    token: id,
    canHost: ({ isOwner }) => !isOwner,
    describeAccess,
    show: () => {},
  });
  const presence = startPresence(options.session, options.transport, guest.store, true);
  const unsubscribe = guest.store.subscribe(({ design, access, isInSync, pendingCount }, before) => {
    console.setDesignOverride(access === "draw" && (isInSync || pendingCount > 0) ? design : null);
    if (access === "draw" && before.access !== "draw") options.session.notify("info", editAccessMessage);
  });
  return {
    presence,
    close(): void {
      unsubscribe();
      presence.close();
      guest.close();
      console.setDesignOverride(null);
      options.session.setFollowerEditable(readOnlyMessage, false);
    },
  };
}
