import { ArrowLeft, Download } from "lucide-react";
import { type AccuracyRow, formatErrorPercent } from "#src/analysis/metrics/accuracy/model-accuracy-row.ts";
import { hardCaseAccuracy, modelAccuracyTable } from "#src/analysis/metrics/accuracy/model-accuracy-table.ts";
import {
  type SolverDifferenceRow,
  solverDifferenceCaption,
  solverDifferences,
} from "#src/analysis/metrics/accuracy/solver-differences.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { download } from "#src/editor/shared/download.ts";
import { Badge } from "#src/editor/widgets/badge.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { PageBar } from "#src/editor/widgets/page-bar.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { usePageTitle } from "#src/editor/widgets/use-page-title.ts";
import {
  describeSolverAgreement,
  describeSolverOutlier,
  renderModelAccuracyMarkdown,
} from "#src/io/model-accuracy-markdown.ts";
import styles from "./fidelity.module.css";

const sections = [...modelAccuracyTable, hardCaseAccuracy];

const columns: readonly Column<AccuracyRow>[] = [
  {
    header: "Model",
    width: "20%",
    sortValue: (row) => row.model,
    cell: (row) => (
      <span className={styles["model"]}>
        <Badge tone={row.exactness === "exact" ? "load" : "near"}>
          {row.exactness === "exact" ? "Exact" : "Approximation"}
        </Badge>
        <span>{row.model}</span>
      </span>
    ),
  },
  { header: "Metric", width: "15%", cell: (row) => row.figure },
  { header: "Compared with", width: "20%", cell: (row) => row.against },
  { header: "Cases", align: "end", sortValue: (row) => row.cases, cell: (row) => row.cases },
  percentColumn("Mean error", (row) => row.meanErrorPercent),
  percentColumn("Max error", (row) => row.worstErrorPercent),
  percentColumn("Tolerance", (row) => row.tolerancePercent),
  { header: "Worst case", width: "13%", cell: (row) => row.worstCase },
  { header: "Limitations", width: "16%", cell: (row) => row.breaksWhere },
];

function percentColumn<Row>(header: string, percentOf: (row: Row) => number): Column<Row> {
  return { header, align: "end", sortValue: percentOf, cell: (row) => formatErrorPercent(percentOf(row)) };
}

function differenceColumns(firstHeader: string): readonly Column<SolverDifferenceRow>[] {
  return [
    { header: firstHeader, width: "22%", cell: (row) => row.name },
    { header: "Cases", align: "end", sortValue: (row) => row.cases, cell: (row) => row.cases },
    percentColumn("Within confidence interval", (row) => row.withinIntervalPercent),
    { header: "Median", align: "end", cell: (row) => formatErrorPercent(row.medianPercent) },
    { header: "p90", align: "end", cell: (row) => formatErrorPercent(row.p90Percent) },
    { header: "p99", align: "end", cell: (row) => formatErrorPercent(row.p99Percent) },
    percentColumn("Max", (row) => row.worstPercent),
    { header: "Worst case", width: "28%", cell: (row) => row.worstCase },
  ];
}
const metricColumns = differenceColumns("Metric");
const featureColumns = differenceColumns("Design feature");

/** Compares the analytic model with the simulation on random designs. */
function SolverComparison() {
  const { byFigure, byStyle, beyond } = solverDifferences;
  return (
    <section className={styles["section"]}>
      <h2>Analytic model vs. simulation</h2>
      <div className={styles["differences"]}>
        <p>
          {describeSolverAgreement(solverDifferences)} {solverDifferenceCaption}
        </p>
        <Table
          caption="Difference between the analytic model and the simulation, by metric"
          columns={metricColumns}
          rows={byFigure}
          rowKey={({ name }) => name}
        />
        <Table
          caption="Difference between the analytic model and the simulation, by design feature"
          columns={featureColumns}
          rows={byStyle}
          rowKey={({ name }) => name}
        />
        <ul>
          {beyond.map((outlier) => (
            <li key={outlier.design}>{describeSolverOutlier(outlier)}</li>
          ))}
        </ul>
      </div>
    </section>
  );
}

/** Shows each model's error against theory and measurements, as recorded by the tests. */
export function ModelAccuracyPage({ onHome }: { readonly onHome: () => void }) {
  usePageTitle("Model accuracy");
  const rows = sections.flatMap((section) => section.rows);
  const cases = sumBy(rows, (row) => row.cases);
  return (
    <div className={styles["page"]}>
      <PageBar>
        <Button icon={<ArrowLeft size={16} />} onClick={onHome}>
          All designs
        </Button>
        <Button
          icon={<Download size={16} />}
          onClick={() => download("plimsoll-fidelity.md", renderModelAccuracyMarkdown(sections, solverDifferences))}
        >
          Download as Markdown
        </Button>
      </PageBar>
      <main className={styles["content"]}>
        <div className={styles["lead"]}>
          <h1>Model accuracy</h1>
          <p>
            Each test run compares every model with exact theory, published tables, or an independent computation:{" "}
            {formatCount(cases)} cases in {formatCount(rows.length)} comparisons. An exact model differs from its
            reference only by rounding, or within the reference's precision or confidence interval. Each approximation
            lists its worst known case and its limitations.
          </p>
        </div>
        {sections.map(({ subject, rows: sectionRows }) => (
          <section key={subject} className={styles["section"]}>
            <h2>{subject}</h2>
            <Table
              caption={`${subject}: error by model`}
              columns={columns}
              rows={sectionRows}
              rowKey={(row) => `${row.model}|${row.figure}|${row.against}`}
            />
          </section>
        ))}
        <SolverComparison />
      </main>
    </div>
  );
}
