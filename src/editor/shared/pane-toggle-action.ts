import { type Action, alwaysEnabled } from "#src/editor/session/actions.ts";

/** Returns the action that shows or hides a pane. */
export function paneToggleAction(
  id: string,
  name: string,
  isOn: boolean,
  setShown: (isShown: boolean) => void,
): Action {
  return {
    id,
    name,
    group: "panes",
    shortcuts: [],
    keywords: ["show", "hide", "fold", "sidebar"],
    disabledReason: alwaysEnabled,
    isOn: () => isOn,
    run: () => setShown(!isOn),
  };
}
