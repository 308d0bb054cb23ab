import { type ReactNode, useState } from "react";
import { ascending, idsOf } from "#src/core/util/collections.ts";
import type { DesignStorage, DesignSummary } from "#src/editor/session/ports.ts";
import { ConfirmDialog } from "#src/editor/widgets/confirm-dialog.tsx";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import type { MenuEntry } from "#src/editor/widgets/menu.tsx";
import { DesignCard } from "./design-card.tsx";
import styles from "./designs.module.css";
import { counted } from "./saved-time.ts";
import type { DesignCommands } from "./use-designs.ts";

interface DesignListProps {
  readonly designs: readonly DesignSummary[];
  /** The most recently edited design, which is shown first regardless of the sort order. */
  readonly latest?: DesignSummary | null;
  /** Shown between the latest design and the others. */
  readonly heading?: ReactNode;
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

export function DesignList({
  designs,
  latest: last = null,
  heading = null,
  query = "",
  storage,
  commands,
}: DesignListProps) {
  const [renamed, setRenamed] = useState<RenameState | null>(null);
  const [pendingDelete, setPendingDelete] = useState<DesignSummary | null>(null);
  const order = last === null ? designs : [last, ...designs.filter((design) => design !== last)];
  const displayed = renamed === null ? order : sortByIdOrder(order, renamed.order);
  const latest = last === null ? null : (displayed[0] ?? null);
  const isShown = (design: DesignSummary) => design.id === renamed?.id || matches(design, query);
  const others = displayed.filter((design) => design !== latest && isShown(design));
  const hasNoMatches = others.length === 0 && query.trim() !== "" && !(latest !== null && isShown(latest));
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
  const card = (design: DesignSummary, isLatest: boolean) => (
    <DesignCard
      key={design.id}
      isLatest={isLatest}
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
      {latest === null ? null : <ul className={styles["grid"]}>{card(latest, true)}</ul>}
      {heading}
      {hasNoMatches ? (
        <EmptyState title={`No designs match "${query.trim()}"`}>Try a shorter search.</EmptyState>
      ) : (
        <ul className={styles["grid"]}>{others.map((design) => card(design, false))}</ul>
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
        This deletes the design, its {counted(pendingDelete?.nodeCount ?? 0, "component")}, and its version history. You
        can't undo this.
      </ConfirmDialog>
    </>
  );
}

/** Sorts designs by their index in `order`. Unlisted designs, such as new ones, sort first. */
function sortByIdOrder(designs: readonly DesignSummary[], order: readonly string[]): readonly DesignSummary[] {
  return designs.toSorted(ascending((item) => order.indexOf(item.id)));
}
