import { type FocusEvent, useState } from "react";

interface RowsWhileEditing<Row> {
  readonly rows: readonly Row[];
  /** Event handlers for the list element. */
  readonly listProps: {
    readonly onFocus: () => void;
    readonly onBlur: (event: FocusEvent<HTMLElement>) => void;
  };
}

/**
 * Keeps a list's rows in place while the focus is inside it. Typing a value ends an assumption, which would otherwise
 * remove the field on the first keystroke.
 */
export function useRowsWhileEditing<Row extends { readonly key: string }>(
  latest: readonly Row[],
): RowsWhileEditing<Row> {
  const [frozen, setFrozen] = useState<readonly Row[] | null>(null);
  return {
    rows: frozen?.map((row) => latest.find(({ key }) => key === row.key) ?? row) ?? latest,
    listProps: {
      onFocus: () => setFrozen(frozen ?? latest),
      onBlur({ currentTarget, relatedTarget, target }) {
        // Ignore the blur if the focus moved within the list or to a row's popover, or if the window lost focus.
        if (
          relatedTarget?.closest("[role=dialog]") &&
          currentTarget.querySelector("[aria-haspopup][aria-expanded=true]")
        )
          return;
        if (!currentTarget.contains(relatedTarget) && document.activeElement !== target) setFrozen(null);
      },
    },
  };
}
