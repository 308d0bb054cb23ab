import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import type { Session } from "#src/editor/session/session.ts";
import { type GuestOptions, type GuestState, startGuest } from "#src/features/collaboration/state/guest.ts";
import { startHost } from "#src/features/collaboration/state/host.ts";
import { startPresence } from "#src/features/collaboration/state/presence.ts";
import type { Transport } from "#src/features/collaboration/state/transport.ts";

export interface SharedDesignOptions {
  readonly session: Session;
  readonly transport: Transport;
  readonly kinds: KindDirectory;
  readonly name: string;
  /** Must be unique for each connection. */
  readonly id: string;
}

/** Hosts the shared design as the candidate, whose browser records everyone's edits. */
export function hostAsCandidate({ id, ...options }: SharedDesignOptions) {
  const host = startHost({ ...options, epoch: id, defaultAccess: "draw" });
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

/**
 * Joins as an interviewer. The pointer and selection start hidden, because a selection can reveal the subject of a
 * private note or the next failure.
 */
export function joinAsInterviewer(
  { id, ...options }: SharedDesignOptions,
  pendingEdits: Pick<GuestOptions, "expected" | "unsettled" | "persist">,
) {
  const { session, transport } = options;
  const guest = startGuest({
    ...options,
    ...pendingEdits,
    token: id,
    hidesDrafts: true,
    canHost: ({ isOwner }) => !isOwner,
    describeAccess,
  });
  const presence = startPresence(session, transport, guest.store, true);
  const state = guest.store.getState();
  session.setFollowerEditable(describeAccess(state), state.access === "draw");
  return {
    presence,
    adoptPending: guest.adoptPending,
    close(): void {
      presence.close();
      guest.close();
      session.setFollowerEditable(readOnlyMessage, false);
    },
  };
}

const readOnlyMessage = "This design is read-only.";

function describeAccess({ design, access }: GuestState): string {
  if (design === null) return "You can draw when the candidate joins.";
  return access === "draw" ? "" : readOnlyMessage;
}
