import { useCallback, useMemo } from "react";
import { findById } from "#src/core/util/collections.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { CommandPalette } from "#src/editor/widgets/command-palette.tsx";
import { rankCommands } from "#src/editor/widgets/rank-commands.ts";
import { useMenuActions } from "./diagram-actions.ts";
import { listSearchableItems } from "./searchable-items.ts";

/** Searches the text on the canvas and zooms to the selected result. */
export function FindDialog({ onClose }: { readonly onClose: () => void }) {
  const design = useDesign();
  const session = useSessionCommands();
  const actions = useMenuActions();
  const all = useMemo(
    () =>
      listSearchableItems(design).map(({ id, view, ...text }) => ({
        ...text,
        id: `${view?.id} ${id}`,
        onRun: () => {
          if (view) session.openView(view);
          if (id === view?.id) return;
          session.select([id], [id]);
          findById(actions, "fit-selection")?.run();
        },
      })),
    [design, actions, session],
  );
  const find = useCallback(
    (text: string) => [{ id: "board", heading: "Results", commands: rankCommands(all, text) }],
    [all],
  );
  return (
    <CommandPalette
      onClose={onClose}
      find={find}
      label="Find"
      placeholder="Search components, notes, connection labels, and views"
    />
  );
}
