import { resourceInSentence, resources } from "#src/core/component-api/prices/resources.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import type { PricedResource } from "#src/core/design/prices.ts";
import type { ElementCost } from "#src/core/metrics/cost-text.ts";
import { costOwnerName, journeyCostMetrics } from "#src/core/metrics/definitions/cost-metrics.ts";
import type { MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { formatMoney, formatNumber, formatPercent } from "#src/core/util/format.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { MetricLink } from "#src/editor/shared/metric-link.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import styles from "../risks/availability.module.css";
import pane from "../pane.module.css";
import { useHighlight } from "../use-highlight.ts";

const defaultBarCount = 10;

function costMetricOf({ of, id }: ElementCost): MetricReference {
  return of === "node" ? { of: "node", id, figure: "monthlyCost" } : { of: "edge-cost", id, figure: "monthlyCost" };
}

interface CostBarsProps {
  readonly design: Design;
  readonly items: readonly ElementCost[];
  /** The number of items shown as bars. The rest are summed in a note. */
  readonly count?: number;
}

export function CostBars({ design, items, count = defaultBarCount }: CostBarsProps) {
  const highlight = useHighlight();
  const maxCost = items[0]?.monthlyCost ?? 1;
  const rest = items.slice(count);
  return (
    <>
      <ol className={styles["bars"]} aria-label="Components by monthly cost, highest first">
        {items.slice(0, count).map((item) => (
          <li key={`${item.of} ${item.id}`}>
            <button
              type="button"
              className={styles["pick"]}
              onClick={() => (item.of === "node" ? highlight([item.id]) : highlight([], [item.id]))}
            >
              {item.name}
              <span className={pane["aside"]}>{formatResources(design, item)}</span>
            </button>
            <span className={styles["bar"]} aria-hidden="true">
              <span style={{ width: `${(item.monthlyCost / maxCost) * 100}%` }} />
            </span>
            <span className={styles["value"]}>
              <MetricLink metric={costMetricOf(item)} label={`monthly cost of ${item.name}`} strong>
                {formatMoney(item.monthlyCost)}
              </MetricLink>
            </span>
          </li>
        ))}
      </ol>
      {rest.length === 0 ? null : (
        <p className={pane["note"]}>
          {rest.length} more, totaling {formatMoney(rest.reduce((sum, { monthlyCost }) => sum + monthlyCost, 0))}/month.
        </p>
      )}
    </>
  );
}

/** Lists the billed resources, most expensive first, such as "managed databases, database storage". */
function formatResources(design: Design, { id, of, lines }: ElementCost): string {
  if (of === "node" && design.nodes.get(id)?.monthlyCost !== undefined) return "set manually";
  return [...lines]
    .filter(({ monthlyCost }) => (monthlyCost ?? 0) > 0)
    .sort((first, second) => (second.monthlyCost ?? 0) - (first.monthlyCost ?? 0))
    .flatMap(({ resource }) => (resource === null ? [] : [resourceInSentence(resource)]))
    .join(", ");
}

export function JourneyCostTable({
  design,
  rows,
}: {
  readonly design: Design;
  readonly rows: readonly JourneyReport[];
}) {
  const { column } = createMetricCells(
    journeyCostMetrics,
    ({ id }: JourneyReport, metric) => ({ of: "journey-cost", id, figure: metric }),
    ({ id }) => journeyName(design, id),
  );
  const columns: readonly Column<JourneyReport>[] = [
    {
      id: "name",
      header: "Journey",
      cell: (row) => <span className={pane["part"]}>{journeyName(design, row.id)}</span>,
    },
    column("monthlyCost", { sortValue: ({ monthlyCost }) => monthlyCost }),
    column("costPerMillionRequests", { sortValue: ({ costPerMillionRequests }) => costPerMillionRequests }),
  ];
  return <Table caption="Cost by journey" columns={columns} rows={rows} rowKey={(row) => row.id} />;
}

interface ResourceCost {
  readonly resource: PricedResource;
  readonly quantity: number;
  readonly price: number | null;
  readonly monthlyCost: number;
  readonly billedNames: string;
}

export function ResourceTable({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const { lines, monthlyTotal } = report.cost;
  const rows = [...new Set(lines.flatMap(({ resource }) => resource ?? []))]
    .map((resource): ResourceCost => {
      const resourceLines = lines.filter((line) => line.resource === resource && (line.monthlyCost ?? 0) > 0);
      return {
        resource,
        quantity: resourceLines.reduce((sum, line) => sum + (line.quantity ?? 0), 0),
        price: resourceLines[0]?.price ?? null,
        monthlyCost: resourceLines.reduce((sum, line) => sum + (line.monthlyCost ?? 0), 0),
        billedNames: resourceLines.map((line) => costOwnerName(design, line)).join(", "),
      };
    })
    .filter(({ monthlyCost }) => monthlyCost > 0)
    .sort((first, second) => second.monthlyCost - first.monthlyCost);
  const columns: readonly Column<ResourceCost>[] = [
    {
      id: "name",
      header: "Resource",
      cell: ({ resource, billedNames }) => (
        <span className={pane["part"]} title={billedNames}>
          {resources[resource].title}
          <span className={pane["aside"]}>{resources[resource].unit}</span>
        </span>
      ),
    },
    {
      id: "quantity",
      header: "Quantity",
      align: "end",
      hideIfNarrow: true,
      cell: ({ quantity }) => formatNumber(quantity),
    },
    { id: "price", header: "Price", align: "end", cell: ({ price }) => formatMoney(price) },
    {
      id: "cost",
      header: "Monthly cost",
      align: "end",
      sortValue: ({ monthlyCost }) => monthlyCost,
      cell: ({ monthlyCost }) => formatMoney(monthlyCost),
    },
    {
      id: "share",
      header: "% of total",
      align: "end",
      cell: ({ monthlyCost }) => formatPercent(monthlyCost / (monthlyTotal ?? monthlyCost), { digits: 2 }),
    },
  ];
  return <Table caption="Cost by resource" columns={columns} rows={rows} rowKey={({ resource }) => resource} />;
}
