import { useState } from "react";
import { ascending, idsOf } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { DesignStorage, DesignSummary } from "#src/editor/session/ports.ts";
import { ConfirmDialog } from "#src/editor/widgets/confirm-dialog.tsx";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import type { MenuEntry } from "#src/editor/widgets/menu.tsx";
import { DesignCard } from "./design-card.tsx";
import styles from "./designs.module.css";
import type { DesignCommands } from "./use-designs.ts";

interface DesignListProps {
  readonly designs: readonly DesignSummary[];
  readonly query?: string;
  readonly storage: DesignStorage;
  readonly commands: DesignCommands;
}

interface RenameState {
  readonly id: string;
  /** The card order when renaming began, so that cards don't move while the user types. */
  readonly order: readonly string[];
}

function matches(design: DesignSummary, query: string): boolean {
  return design.name.toLocaleLowerCase().includes(query.trim().toLocaleLowerCase());
}

export function DesignList({ designs, query = "", storage, commands }: DesignListProps) {
  const [renamed, setRenamed] = useState<RenameState | null>(null);
  const [pendingDelete, setPendingDelete] = useState<DesignSummary | null>(null);
  const ordered = renamed === null ? designs : sortByIdOrder(designs, renamed.order);
  const displayed = ordered.filter((design) => design.id === renamed?.id || matches(design, query));
  const hasNoMatches = displayed.length === 0 && query.trim() !== "";
  const entries = (design: DesignSummary): readonly MenuEntry[] =>
    design.trashedAtMs === null
      ? [
          {
            id: "rename",
            label: "Rename",
            onSelect: () => setRenamed({ id: design.id, order: idsOf(displayed) }),
          },
          { id: "duplicate", label: "Duplicate", onSelect: () => commands.duplicate(design) },
          {
            id: "versions",
            label: "Version history",
            onSelect: () => {
              location.hash = `#/design/${design.id}/versions`;
            },
          },
          { id: "file", label: "Export design file", onSelect: () => commands.downloadFile(design) },
          { kind: "separator", id: "line" },
          { id: "trash", label: "Move to trash", danger: true, onSelect: () => commands.trash(design) },
        ]
      : [
          { id: "restore", label: "Restore", onSelect: () => commands.restore(design) },
          { id: "file", label: "Export design file", onSelect: () => commands.downloadFile(design) },
          { kind: "separator", id: "line" },
          { id: "remove", label: "Delete permanently", danger: true, onSelect: () => setPendingDelete(design) },
        ];
  const card = (design: DesignSummary) => (
    <DesignCard
      key={design.id}
      design={design}
      load={async () => {
        const loaded = await storage.load(design.id);
        return loaded.ok ? loaded.value.design : null;
      }}
      entries={entries(design)}
      renaming={
        design.id === renamed?.id
          ? { start: () => commands.startRenaming(design), onEnd: () => setRenamed(null) }
          : null
      }
    />
  );
  return (
    <>
      {hasNoMatches ? (
        <EmptyState title={`No designs match "${query.trim()}"`}>Try a shorter search.</EmptyState>
      ) : (
        <ul className={styles["grid"]}>{displayed.map(card)}</ul>
      )}
      <ConfirmDialog
        open={pendingDelete !== null}
        title={`Permanently delete "${pendingDelete?.name ?? ""}"?`}
        confirmLabel="Delete permanently"
        danger
        onCancel={() => setPendingDelete(null)}
        onConfirm={() => {
          if (pendingDelete !== null) commands.remove(pendingDelete);
          setPendingDelete(null);
        }}
      >
        This deletes the design, its {formatQuantity(pendingDelete?.nodeCount ?? 0, "component")}, and its version
        history. You can't undo this.
      </ConfirmDialog>
    </>
  );
}

/** Sorts designs by their index in `order`. Unlisted designs, such as new ones, sort first. */
function sortByIdOrder(designs: readonly DesignSummary[], order: readonly string[]): readonly DesignSummary[] {
  return designs.toSorted(ascending((item) => order.indexOf(item.id)));
}
