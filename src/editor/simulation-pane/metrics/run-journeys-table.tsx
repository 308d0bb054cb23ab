import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import { statusLabels } from "#src/core/metrics/simulation/completion-rate.ts";
import { formatPercent, formatRate, NO_VALUE } from "#src/core/util/format.ts";
import type { SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import styles from "../results.module.css";
import { type JourneyRow, journeyRows } from "./journey-rows.ts";

interface RunJourneysTableProps {
  readonly design: Design;
  readonly run: SimulationRun;
  /** The ID of the journey that the charts show. */
  readonly journey: string;
  readonly onSelect: (id: string) => void;
}

/** Lists a run's journeys. Selecting one shows it in the charts. */
export function RunJourneysTable({ design, run, journey, onSelect }: RunJourneysTableProps) {
  const columns: readonly Column<JourneyRow>[] = [
    { id: "name", header: "Journey", cell: ({ id }) => journeyName(design, id) },
    { id: "completed", header: "Completed", align: "end", cell: (row) => <CompletedCell row={row} /> },
    { id: "latency", header: "Latency", align: "end", cell: ({ latency }) => latency ?? NO_VALUE },
  ];
  return (
    <Table
      caption="Results by journey"
      columns={columns}
      rows={journeyRows(run)}
      rowKey={({ id }) => id}
      selectedKey={journey}
      onSelect={onSelect}
    />
  );
}

function CompletedCell({ row: { fraction, status, offeredPerSecond } }: { readonly row: JourneyRow }) {
  return (
    <>
      <span className={styles["verdict"]} data-verdict={status === "ok" ? undefined : "off"}>
        {status === "ok" ? "" : `${statusLabels[status]}: `}
        {formatPercent(fraction)}
      </span>
      <span className={styles["part"]}>of {formatRate(offeredPerSecond)} offered</span>
    </>
  );
}
