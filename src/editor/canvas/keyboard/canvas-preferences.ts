import { createPersistentToggle } from "#src/editor/widgets/persistent-toggle.ts";

/** Enables single-key shortcuts. If it's off, any character starts text entry. */
export const singleLetterKeys = createPersistentToggle("plimsoll.single-letter-keys", true, "off");

/** Makes the mouse wheel zoom instead of pan. */
export const wheelZooms = createPersistentToggle("plimsoll.wheel", false, "zooms");

export const grid = createPersistentToggle("plimsoll.grid", true, "off");

/** Snaps dragged items to their neighbors or to the grid. */
export const snapping = createPersistentToggle("plimsoll.snapping", true, "off");
