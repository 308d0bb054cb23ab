import type { ReactElement } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { changeComponentType } from "#src/analysis/inference/change-component-type.ts";
import type { Category } from "#src/core/component-api/kind.ts";
import { changeKind } from "#src/core/design/commands/node-commands.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { appendTo } from "#src/core/util/collections.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import type { MenuEntry } from "#src/editor/widgets/menu.tsx";
import { MenuEntries } from "#src/editor/widgets/menu.tsx";
import { categoryTitles } from "./category-titles.ts";

/** Returns a menu of component types by category. Changing the type keeps the settings that the new type supports. */
export function KindEntries({ node }: { readonly node: DesignNode }): ReactElement {
  const design = useDesign();
  const session = useSessionCommands();
  const byCategory = new Map<Category, MenuEntry[]>();
  for (const kind of catalog.values()) {
    const outcome = changeKind(design, { id: node.id, kind: kind.id, kinds: kindDirectory });
    const entry: MenuEntry = {
      id: kind.id,
      label: kind.title,
      checked: kind.id === node.kind,
      disabledReason: outcome.ok ? undefined : outcome.problem.message,
      onSelect: () => {
        const label = `Change ${recordName(node)} to ${kind.title}`;
        session.runOrNotify(label, changeComponentType, { id: node.id, kind: kind.id });
      },
    };
    appendTo(byCategory, kind.category, entry);
  }
  const entries = [...byCategory].map(
    ([category, items]): MenuEntry => ({
      kind: "submenu",
      id: category,
      label: categoryTitles[category],
      items,
    }),
  );
  return <MenuEntries entries={entries} />;
}
