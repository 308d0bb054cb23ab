import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { formatNumber } from "#src/core/util/format.ts";
import type { SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import styles from "../results.module.css";
import { formatSimulatedTime } from "../simulation-text.ts";
import { compareRuns, type RunDifference } from "./compare-runs.ts";
import { displayScaleOf, formatMeasurement } from "./format-measurement.ts";
import { formatConditions } from "./run-headline-text.ts";

interface RunComparisonTableProps {
  readonly design: Design;
  readonly run: SimulationRun;
}

const verdictTooltips = {
  apart: "The confidence intervals don't overlap, so the runs differ.",
  overlap: "The confidence intervals overlap, so the difference may be noise.",
  unknown: "A confidence interval is missing. Set Runs to 2 or more for both simulations.",
} as const;
const verdictLabels = { apart: "differs", overlap: "no clear difference", unknown: "unknown" } as const;

export function RunComparisonTable({ design, run }: RunComparisonTableProps) {
  const session = useSessionCommands();
  const earlier = useSession((state) => state.simulation.earlier);
  const comparedRun = useSession((state) => state.simulation.comparedWith);
  if (earlier.length === 0) return null;
  const other = earlier.find(({ number }) => number === comparedRun) ?? null;
  const rows = other?.report == null || run.report === null ? null : compareRuns(other.report, run.report);
  const columns: readonly Column<RunDifference>[] = [
    {
      id: "figure",
      header: "Metric",
      cell: ({ subject, metric }) => (
        <span className={styles["figure"]}>
          {metric}
          <span className={styles["part"]}>
            {subject.type === "journey" ? journeyName(design, subject.id) : nodeName(design, subject.id)}
          </span>
        </span>
      ),
    },
    { id: "before", header: `Run ${comparedRun ?? ""}`, align: "end", cell: (row) => formatRunValue(row, "before") },
    { id: "now", header: `Run ${run.number}`, align: "end", cell: (row) => formatRunValue(row, "now") },
    {
      id: "verdict",
      header: "Difference",
      cell: (row) => (
        <span className={styles["verdict"]} data-verdict={row.verdict} title={verdictTooltips[row.verdict]}>
          {row.verdict === "apart" ? formatDifference(row) : verdictLabels[row.verdict]}
        </span>
      ),
    },
  ];
  return (
    <section className={styles["section"]} aria-label="Compare runs">
      <div className={styles["bar"]}>
        <h3>Compare runs</h3>
        <SelectField
          label="Earlier run"
          hideLabel
          value={other === null ? "" : String(other.number)}
          options={[
            { value: "", label: "Select an earlier run" },
            ...earlier.map((each) => ({ value: String(each.number), label: formatRunName(design, each) })),
          ]}
          onChange={(value) => session.compareSimulation(value === "" ? null : Number(value))}
        />
      </div>
      {rows === null ? (
        <p className={styles["note"]}>Select an earlier run to compare its metrics and overlay it on the charts.</p>
      ) : (
        <>
          <p className={styles["note"]}>{summarizeDifferences(rows)}</p>
          <div className={styles["tables"]}>
            <Table
              caption={`Run ${comparedRun} compared with run ${run.number}`}
              columns={columns}
              rows={rows}
              rowKey={({ subject, metric }) => `${subject.type} ${subject.id} ${metric}`}
            />
          </div>
        </>
      )}
    </section>
  );
}

/** For example: "Run 2: 60 s, 1.5× peak load, scenario “Cache outage”". */
function formatRunName(design: Design, run: SimulationRun): string {
  return `Run ${run.number}: ${formatSimulatedTime(run.report?.seconds ?? run.config.options.seconds)}, ${formatConditions(design, run)}`;
}

function formatRunValue(row: RunDifference, side: "before" | "now"): string {
  const reference = row.now.value ?? row.before.value;
  return formatMeasurement(row[side], row.unit, reference === null ? undefined : displayScaleOf(row.unit, reference));
}

function formatDifference({ difference, unit, now }: RunDifference): string {
  if (difference === null) return "";
  const text =
    unit === "ratio"
      ? // Show a difference between ratios in percentage points, because "%" would read as a relative change.
        `${formatNumber(difference * 100)} points`
      : formatMeasurement(
          { value: difference, halfWidth95: null },
          unit,
          displayScaleOf(unit, now.value ?? difference),
        );
  return difference > 0 ? `+${text}` : text;
}

function summarizeDifferences(rows: readonly RunDifference[]): string {
  const apart = rows.filter(({ verdict }) => verdict === "apart").length;
  const comparableCount = rows.filter(({ verdict }) => verdict !== "unknown").length;
  if (comparableCount === 0) return "Can't test for differences, because a single run has no confidence interval.";
  return apart === 0
    ? "No metric differs significantly."
    : `${apart} of ${comparableCount} metrics differ significantly.`;
}
