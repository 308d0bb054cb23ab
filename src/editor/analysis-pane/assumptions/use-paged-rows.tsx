import { type ReactNode, useState } from "react";
import styles from "../tabs.module.css";

/**
 * Rows are paged because a large design has hundreds of assumptions, which rerender on each step of the load slider.
 */
const pageSize = 20;

/** Returns the first rows of a list and a button that shows more. */
export function usePagedRows<Row>(all: readonly Row[]): { readonly rows: readonly Row[]; readonly more: ReactNode } {
  const [limit, setLimit] = useState(pageSize);
  return {
    rows: all.slice(0, limit),
    more:
      all.length <= limit ? null : (
        <button type="button" className={styles["link"]} onClick={() => setLimit(limit + pageSize)}>
          Show more ({all.length - limit} left)
        </button>
      ),
  };
}
