import type { JSX, ReactNode } from "react";
import { Table } from "#src/editor/widgets/table.tsx";

interface TextTableProps {
  readonly caption: string;
  readonly headings: readonly string[];
  readonly rows: readonly (readonly ReactNode[])[];
  /** The number of leading columns that contain names instead of numbers. */
  readonly nameColumns: number;
  /** Gives every column the same width, so that stacked tables align. */
  readonly isEven?: boolean;
}

export function TextTable({ caption, headings, rows, nameColumns, isEven = false }: TextTableProps): JSX.Element {
  return (
    <Table
      caption={caption}
      columns={headings.map((header, column) => ({
        header,
        align: column < nameColumns ? "start" : "end",
        ...(isEven && { width: `${100 / headings.length}%` }),
        cell: (row: number) => rows[row]?.[column],
      }))}
      rows={[...rows.keys()]}
      rowKey={String}
    />
  );
}
