import type { StoreApi } from "zustand/vanilla";
import { defineNullableSlice } from "#src/editor/ui-store/ui-store.ts";
import type { AccessLevel } from "#src/features/collaboration/model/messages.ts";
import type { Presence } from "#src/features/collaboration/state/presence.ts";
import type { Transport } from "#src/features/collaboration/state/transport.ts";

/** The UI state of a shared session. */
export interface Collaboration {
  readonly transport: Transport;
  readonly presence: Presence;
  /** Changes a guest's access level. Only the host has this function. */
  readonly setAccess?: (guest: number, access: AccessLevel) => void;
  /** Present if a room is open for this design. */
  readonly invitation?: {
    readonly link: string;
    /** The access level for new guests. */
    readonly defaultAccess: StoreApi<AccessLevel>;
    closeRoom(): Promise<void>;
  };
  /** If true, the participants bar is hidden when there are no other participants. Used in interviews. */
  readonly hidesWhenAlone?: boolean;
  /** If true, the user controls whether others see their pointer and selection. */
  readonly canHidePointer?: boolean;
}

/** Shares the current design by opening a room. */
export interface Inviter {
  hasRelay(): Promise<boolean>;
  openRoom(name: string, defaultAccess: AccessLevel): Promise<void>;
}

/** Null outside a shared session. */
export const collaborationSlice = defineNullableSlice<Collaboration>();

/** Null if the user can't invite others to this design. */
export const inviterSlice = defineNullableSlice<Inviter>();
