import type { Action } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";

/** Edits are saved automatically. This action flushes pending writes and confirms the result. */
export function saveAction(session: Session): Action {
  return {
    id: "save",
    name: "Save",
    group: "design",
    shortcuts: ["Ctrl+S"],
    run: () => void saveNow(session),
  };
}

async function saveNow(session: Session): Promise<void> {
  await session.flush();
  const { state } = session.getState().saveState;
  if (state === "saved") session.notify("info", "Saved in this browser. Edits are saved automatically.");
}
