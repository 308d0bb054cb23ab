import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { useActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { MenuEntries } from "#src/editor/widgets/menu.tsx";

/** Only the frequent exports. The share dialog and the command palette have the rest. */
const menuActionIds = ["export-file", "export-png", "export-svg", "export-print", "-", "export-copy-png", "share-link"];

export function ExportEntries() {
  const actions = useActions();
  const state = useSession((current) => current);
  return <MenuEntries entries={actionEntries(menuActionIds, actions, state)} />;
}
