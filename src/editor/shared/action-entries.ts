import { findById } from "#src/core/util/collections.ts";
import type { Action } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import type { MenuEntry } from "../widgets/menu.tsx";

/**
 * Converts action IDs to menu entries. "-" adds a separator, and unregistered IDs are skipped.
 * @param hideIfDisabled Returns true for actions that are hidden while disabled.
 */
export function actionEntries(
  ids: readonly string[],
  actions: readonly Action[],
  state: SessionState,
  hideIfDisabled: (id: string) => boolean = () => false,
): readonly MenuEntry[] {
  const entries = ids.flatMap((id, index): MenuEntry[] => {
    if (id === "-") return [{ kind: "separator", id: `separator-${index}` }];
    const action = findById(actions, id);
    if (action === undefined) return [];
    const disabledReason = action.disabledReason?.(state) ?? undefined;
    if (disabledReason !== undefined && hideIfDisabled(id)) return [];
    return [
      {
        id,
        label: action.name,
        shortcut: action.shortcuts?.[0] ?? action.browserShortcuts?.[0],
        danger: id.startsWith("delete"),
        ...(action.isOn && { checked: action.isOn() }),
        disabledReason,
        onSelect: action.run,
      },
    ];
  });
  return entries.filter(({ kind }, index) => kind !== "separator" || entries[index - 1]?.kind !== "separator");
}
