import { type ReactNode, useState } from "react";
import { PaneLink } from "./pane-text.tsx";

/** The number of rows that each click adds. */
const pageSize = 20;

/** Returns the first rows of a list and a button that shows more. */
export function usePagedRows<Row>(
  all: readonly Row[],
  firstPageSize: number,
): { readonly rows: readonly Row[]; readonly more: ReactNode } {
  const [limit, setLimit] = useState(firstPageSize);
  // The button would take as much space as a single hidden row.
  if (all.length <= limit + 1) return { rows: all, more: null };
  return {
    rows: all.slice(0, limit),
    more: <PaneLink onClick={() => setLimit(limit + pageSize)}>Show more ({all.length - limit} left)</PaneLink>,
  };
}
