import type { Saver } from "./autosaver.ts";
import type { SaveState } from "./session.ts";

/** A no-op saver for designs that are stored elsewhere, such as recordings. It keeps the session read-only. */
export const readOnlySaver: Saver = {
  scheduleSave: () => {},
  flush: async () => {},
  saveBeforeUnload: () => {},
  forceSave: () => {},
  isReadOnly: () => true,
  takeOver: async () => {},
  close: async () => {},
};

/** @param message a sentence that describes the design being shown, such as "This is a recording." */
export function followerSaveState(message: string): SaveState {
  return { state: "read-only", message, isFollowing: true };
}
