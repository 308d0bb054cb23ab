import { ArrowDown, ArrowUp } from "lucide-react";
import { type KeyboardEvent, type ReactNode, useMemo, useState } from "react";
import { classNames } from "./class-names.ts";
import { isolateRtl } from "./isolate-rtl.tsx";
import styles from "./table.module.css";
import { nextSort, type Sort, type SortValue, sortRows } from "./table-sort.ts";
import { VisuallyHidden } from "./visually-hidden.tsx";

export interface Column<Row> {
  /** Also identifies the sorted column. */
  readonly header: string;
  readonly cell: (row: Row) => ReactNode;
  /** If set, the column is sortable. */
  readonly sortValue?: (row: Row) => SortValue;
  /** Use "end" for numbers. */
  readonly align?: "start" | "end";
  readonly width?: number | string;
}

interface TableProps<Row> {
  readonly caption: string;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly rowKey: (row: Row) => string;
  /** Shows only this many rows, after sorting. */
  readonly maxRows?: number;
  readonly selectedKey?: string | null;
  readonly onSelect?: (key: string) => void;
}

function HeaderCell<Row>({
  column,
  sort,
  onSort,
}: {
  readonly column: Column<Row>;
  readonly sort: Sort | null;
  readonly onSort: () => void;
}) {
  const direction = sort?.columnId === column.header ? sort.direction : undefined;
  return (
    <th
      scope="col"
      className={classNames(column.align === "end" && styles["end"], direction !== undefined && styles["sorted"])}
      style={column.width === undefined ? undefined : { width: column.width }}
      aria-sort={direction}
    >
      {column.sortValue === undefined ? (
        column.header
      ) : (
        <button type="button" className={styles["sort"]} onClick={onSort}>
          {column.header}
          {direction === "ascending" ? <ArrowUp /> : <ArrowDown />}
        </button>
      )}
    </th>
  );
}

/** A compact table. With `onSelect`, the user can select a row by clicking it, or with the arrow keys and Enter. */
export function Table<Row>({ caption, columns, rows, rowKey, maxRows, selectedKey = null, onSelect }: TableProps<Row>) {
  const [sort, setSort] = useState<Sort | null>(null);
  const sorted = useMemo(() => {
    const sortValue = columns.find(({ header }) => header === sort?.columnId)?.sortValue;
    const all = sort === null || sortValue === undefined ? rows : sortRows(rows, sortValue, sort.direction);
    return all.slice(0, maxRows);
  }, [rows, columns, sort, maxRows]);
  const keys = sorted.map(rowKey);
  const tabStop = selectedKey !== null && keys.includes(selectedKey) ? selectedKey : keys[0];

  function onRowKeyDown(event: KeyboardEvent<HTMLTableRowElement>, key: string): void {
    if (event.target !== event.currentTarget) return;
    if (event.key === "Enter" || event.key === " ") {
      event.preventDefault();
      onSelect?.(key);
      return;
    }
    const row = event.currentTarget;
    const target =
      event.key === "ArrowDown" ? row.nextElementSibling : event.key === "ArrowUp" ? row.previousElementSibling : null;
    if (target instanceof HTMLElement) {
      event.preventDefault();
      target.focus();
    }
  }

  return (
    // biome-ignore lint/a11y/useSemanticElements: this is a scrollable group, not a set of form fields.
    <div
      className={styles["frame"]}
      tabIndex={onSelect === undefined ? 0 : undefined}
      role="group"
      aria-label={caption}
    >
      <table
        className={classNames(styles["table"], onSelect !== undefined && styles["selectable"])}
        role={onSelect === undefined ? undefined : "grid"}
      >
        <caption>
          <VisuallyHidden>{caption}</VisuallyHidden>
        </caption>
        <thead>
          <tr>
            {columns.map((column) => (
              <HeaderCell
                key={column.header}
                column={column}
                sort={sort}
                onSort={() => {
                  const sample = rows.map((row) => column.sortValue?.(row) ?? null).find((value) => value !== null);
                  setSort(nextSort(sort, column.header, sample ?? null));
                }}
              />
            ))}
          </tr>
        </thead>
        <tbody>
          {sorted.map((row) => {
            const key = rowKey(row);
            const selectionProps =
              onSelect === undefined
                ? {}
                : {
                    tabIndex: key === tabStop ? 0 : -1,
                    "aria-selected": key === selectedKey,
                    onClick: () => onSelect(key),
                    onKeyDown: (event: KeyboardEvent<HTMLTableRowElement>) => onRowKeyDown(event, key),
                  };
            return (
              <tr key={key} {...selectionProps}>
                {columns.map((column) => (
                  <td key={column.header} className={column.align === "end" ? styles["end"] : undefined}>
                    {isolateRtl(column.cell(row))}
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
