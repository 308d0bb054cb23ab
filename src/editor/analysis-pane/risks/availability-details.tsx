import { useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import { designOutageMetrics } from "#src/core/metrics/definitions/outage-metrics.ts";
import {
  availabilityCaveat,
  formatLoadCaveat,
  sortByCostEffectiveness,
  worthwhileImprovements,
} from "#src/core/metrics/text/availability-text.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import type { ImprovementReport } from "#src/core/results/outage-report.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { PaneNote } from "../pane-text.tsx";
import { AvailabilityTable, ImportanceBars, ImprovementList } from "./availability-tables.tsx";
import { CutSetList } from "./cut-set-list.tsx";
import styles from "./risk-tables.module.css";

/** Shows downtime per journey, its causes, and the best improvements. Downtime doesn't depend on the load. */
export function AvailabilityDetails({ journey }: { readonly journey: JourneyReport }) {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  if (report === null) return null;
  const improvements = worthwhileImprovements(report);
  return (
    <div className={styles["stack"]}>
      <Summary design={design} report={report} />
      <section className={styles["group"]}>
        <h4>
          Journeys
          <span>1 year = 365.25 days</span>
        </h4>
        <AvailabilityTable design={design} report={report} />
      </section>
      <CutSets design={design} report={report} initial={journey} />
      {report.outages.downtimeMinutesPerYear > 0 ? (
        <section className={styles["group"]}>
          <h4>
            Critical components
            <span>percentage of time with any impact</span>
          </h4>
          <ImportanceBars design={design} report={report} />
        </section>
      ) : null}
      {improvements.length > 0 ? <Improvements design={design} improvements={improvements} /> : null}
    </div>
  );
}

type Order = "gain" | "dollar";

/** Ranks added instances and replicas by downtime saved, in total or per dollar. */
function Improvements({
  design,
  improvements,
}: {
  readonly design: Design;
  readonly improvements: readonly ImprovementReport[];
}) {
  const [order, setOrder] = useState<Order>("dollar");
  const rows = order === "gain" ? improvements : sortByCostEffectiveness(improvements);
  return (
    <section className={styles["group"]}>
      <h4>
        Reduce time with any impact
        <span>saved/year, cost/month</span>
      </h4>
      <div>
        <SegmentedControl<Order>
          label="Sort improvements"
          value={order}
          options={[
            { value: "dollar", label: "Per dollar" },
            { value: "gain", label: "Total saved" },
          ]}
          onChange={setOrder}
        />
      </div>
      <ImprovementList design={design} rows={rows} />
    </section>
  );
}

function Summary({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const { outages, journeys } = report;
  const missed = journeys.filter(({ meetsAvailabilityTarget }) => meetsAvailabilityTarget === false);
  const { cell } = createMetricCells(
    designOutageMetrics,
    (_outages: typeof outages, metric) => ({ of: "outages", id: null, figure: metric }),
    () => null,
  );
  return (
    <div className={styles["group"]}>
      <PaneNote>
        Downtime weights each outage by the requests that it fails. Availability of all requests (outages only):{" "}
        {cell(outages, "requestAvailability")}. Time with any impact: {cell(outages, "downtimeMinutesPerYear")}/year.
        {outages.outagesPerYear === null || outages.meanOutageMinutes === null ? null : (
          <>
            {" "}
            {cell(outages, "outagesPerYear")} outages/year, averaging {cell(outages, "meanOutageMinutes")} each.
          </>
        )}
        {missed.length > 0
          ? ` Availability SLO missed: ${missed.map(({ id }) => journeyName(design, id)).join(", ")}.`
          : null}
      </PaneNote>
      <PaneNote>
        {formatLoadCaveat(design, report)} {availabilityCaveat}
      </PaneNote>
    </div>
  );
}

function CutSets({
  design,
  report,
  initial,
}: {
  readonly design: Design;
  readonly report: AnalysisReport;
  readonly initial: JourneyReport;
}) {
  const [selectedId, setSelectedId] = useState<string | null>(null);
  const journey = itemById(report.journeys, selectedId) ?? initial;
  const options = report.journeys.map(({ id }) => ({ value: id, label: journeyName(design, id) }));
  return (
    <section className={styles["group"]}>
      <h4>
        Causes of downtime
        <span>percentage of downtime</span>
      </h4>
      {report.journeys.length > 1 ? (
        <SelectField label="Journey" value={journey.id} options={options} onChange={setSelectedId} />
      ) : null}
      <CutSetList design={design} nodes={report.nodes} id={journey.id} outages={journey} />
    </section>
  );
}
