import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import { importanceMetrics, improvementMetrics } from "#src/core/metrics/definitions/importance-metrics.ts";
import { journeyMetrics } from "#src/core/metrics/definitions/journey-metrics.ts";
import { outageMetrics } from "#src/core/metrics/definitions/outage-metrics.ts";
import {
  availabilitySourceLabels,
  failsWithoutOutage,
  formatImprovementUnits,
  type NodeCriticality,
  rankByCriticality,
} from "#src/core/metrics/text/availability-text.ts";
import { formatJourneyAvailability } from "#src/core/metrics/text/format-verdict.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import type { ImprovementReport } from "#src/core/results/outage-report.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { RiskDisclosure } from "#src/editor/shared/risks/risk-disclosure.tsx";
import { Chip } from "#src/editor/widgets/chip.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { PaneNote } from "../pane-text.tsx";
import { useHighlight } from "../use-highlight.ts";
import styles from "./availability.module.css";
import tables from "./risk-tables.module.css";

export function AvailabilityTable({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const nameOfRow = ({ id }: JourneyReport) => journeyName(design, id);
  const journey = createMetricCells(
    journeyMetrics,
    ({ id }: JourneyReport, metric) => ({ of: "journey", id, figure: metric }),
    nameOfRow,
  );
  const outages = createMetricCells(
    outageMetrics,
    ({ id }: JourneyReport, metric) => ({ of: "outages", id, figure: metric }),
    nameOfRow,
  );
  const columns: readonly Column<JourneyReport>[] = [
    {
      id: "name",
      header: "Journey",
      cell: (row) => (
        <span className={tables["name"]}>
          {journeyName(design, row.id)}
          <AvailabilitySlo design={design} row={row} />
          {failsWithoutOutage(row) ? (
            <span className={tables["secondary"]}>Outages only: {journey.cell(row, "availability")}</span>
          ) : null}
        </span>
      ),
    },
    journey.column("answeredRatio", {
      cell: (row) => journey.cell(row, "answeredRatio", formatJourneyAvailability(report.verdict, row)),
    }),
    outages.column("downtimeMinutesPerYear"),
    {
      id: "outages",
      header: "Outages, MTTR",
      align: "end",
      cell: (row) => (
        <span className={tables["pair"]}>
          {outages.cell(row, "outagesPerYear")}
          {outages.cell(row, "meanOutageMinutes")}
        </span>
      ),
    },
  ];
  return <Table caption="Availability by journey" columns={columns} rows={report.journeys} rowKey={(row) => row.id} />;
}

function AvailabilitySlo({ design, row }: { readonly design: Design; readonly row: JourneyReport }) {
  const target = availabilityTargetOf(design, design.journeys.get(row.id));
  if (target === undefined) return null;
  return (
    <span className={tables["secondary"]}>
      <Chip state={row.meetsAvailabilityTarget === false ? "over" : "ok"}>{formatPercent(target)}</Chip>
    </span>
  );
}

const maxBars = 8;

const importanceCells = (design: Design) =>
  createMetricCells(
    importanceMetrics,
    ({ id }: NodeCriticality, metric) => ({ of: "importance", id, figure: metric }),
    ({ id }) => nodeName(design, id),
  );

/** Ranks components by how often they cause downtime (criticality). Other measures are in a collapsed table. */
export function ImportanceBars({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const highlight = useHighlight();
  const { cell } = importanceCells(design);
  const ranked = rankByCriticality(report.nodes);
  if (ranked.length === 0) return <PaneNote>No component has a measurable effect on downtime.</PaneNote>;
  return (
    <>
      <ol className={styles["bars"]} aria-label="Components by percentage of time with any impact">
        {ranked.slice(0, maxBars).map((node) => (
          <li key={node.id}>
            <button type="button" className={styles["pick"]} onClick={() => highlight([node.id])}>
              {nodeName(design, node.id)}
            </button>
            <span className={styles["bar"]} aria-hidden="true">
              <span style={{ width: `${node.criticality * 100}%` }} />
            </span>
            <span className={styles["value"]}>{cell(node, "criticality", undefined, true)}</span>
          </li>
        ))}
      </ol>
      <RiskDisclosure title="All importance measures">
        <ImportanceTable design={design} rows={ranked} />
      </RiskDisclosure>
    </>
  );
}

function ImportanceTable({ design, rows }: { readonly design: Design; readonly rows: readonly NodeCriticality[] }) {
  const { column } = importanceCells(design);
  const columns: readonly Column<NodeCriticality>[] = [
    {
      id: "name",
      header: "Component",
      cell: (row) => (
        <span className={tables["name"]}>
          {nodeName(design, row.id)}
          <span className={tables["secondary"]}>{availabilitySourceLabels[row.availabilityFrom]}</span>
        </span>
      ),
    },
    column("birnbaum"),
    column("riskAchievementWorth"),
    column("riskReductionWorth"),
  ];
  return <Table caption="Importance by component" columns={columns} rows={rows} rowKey={(row) => row.id} />;
}

/** Shows the downtime saved by one more instance or replica, and its cost. Rows keep their input order. */
export function ImprovementList({
  design,
  rows,
}: {
  readonly design: Design;
  readonly rows: readonly ImprovementReport[];
}) {
  const highlight = useHighlight();
  const { cell } = createMetricCells(
    improvementMetrics,
    ({ node }: ImprovementReport, metric) => ({ of: "improvement", id: node, figure: metric }),
    ({ node }) => nodeName(design, node),
  );
  const maxSavedMinutes = Math.max(...rows.map(({ downtimeSavedMinutesPerYear }) => downtimeSavedMinutesPerYear));
  return (
    <ol className={styles["bars"]} aria-label="Yearly downtime saved and monthly cost of one more instance or replica">
      {rows.slice(0, maxBars).map((row) => (
        <li key={row.node}>
          <button type="button" className={styles["pick"]} onClick={() => highlight([row.node])}>
            {nodeName(design, row.node)}
            <span className={tables["secondary"]}>{formatImprovementUnits(row)}</span>
          </button>
          <span className={styles["bar"]} aria-hidden="true">
            <span style={{ width: `${(row.downtimeSavedMinutesPerYear / maxSavedMinutes) * 100}%` }} />
          </span>
          <span className={styles["value"]}>
            {cell(row, "downtimeSavedMinutesPerYear", undefined, true)}
            {cell(row, "monthlyCost")}
          </span>
        </li>
      ))}
    </ol>
  );
}
