import type { JSX } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import {
  componentCost,
  costLineTitle,
  formatCostProduct,
  formatPriceStatus,
} from "#src/analysis/metrics/definitions/cost-metrics.ts";
import { describeMemoryPressure, formatResourceUse } from "#src/analysis/metrics/text/resource-text.ts";
import { formatNodeUtilization, utilizationState } from "#src/analysis/metrics/text/utilization-text.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { CostLine } from "#src/core/results/cost-report.ts";
import { joinNonEmpty, maxBy } from "#src/core/util/collections.ts";
import { capitalize, formatMoney, formatMultiple, formatUtilization, NO_VALUE } from "#src/core/util/format.ts";
import { MetricLink } from "#src/editor/shared/metric-entry.tsx";
import { useDesign, useReport } from "#src/editor/ui-store/use-session.ts";
import { Gauge } from "#src/editor/widgets/charts/gauge.tsx";
import { InspectorGroup } from "./inspector-group.tsx";
import styles from "./node-usage.module.css";

/** Like the card, it describes a database's primaries or its replicas, whichever are busier. */
export function NodeResources({ id }: { readonly id: string }): JSX.Element | null {
  const report = useReport();
  const design = useDesign();
  const rows = report?.nodes.filter((each) => ownerId(each.id) === id) ?? [];
  const row = maxBy(rows, ({ demandUtilization }) => demandUtilization);
  if (report === null || !row?.resources?.length || !hasTraffic(design)) return null;
  const subject = rows.length === 1 ? "" : row.id === id ? " (primary only)" : " (replicas only)";
  const load = report.load === 1 ? "peak" : `${formatMultiple(report.load)} load`;
  const scope = row.blockedBy === undefined ? `at ${load}` : formatNodeUtilization(design, row);
  const isPerInstance = Number(row.instances) > 1 && row.resources.some(({ resource }) => resource === "cpu");
  const memoryPressure = describeMemoryPressure(row.resources);
  const memoryState = memoryPressure === null ? "ok" : "near";
  const notes = [`${capitalize(scope)}.`, isPerInstance && "Machine resources are per instance.", memoryPressure];
  return (
    <InspectorGroup title="Utilization" summary={row.resources.map(({ title }) => title).join(", ")}>
      <div className={styles["usage"]}>
        <ul className={styles["resources"]} aria-label="Resources">
          {row.resources.map((resource) => {
            const { title, utilization } = resource;
            return (
              <li key={title} data-limit={title === row.limitingResource}>
                <span>{title}</span>
                {/* Data that exceeds memory is read from disk, so it's no overload. */}
                <Gauge
                  utilization={utilization}
                  state={resource.resource === "memory" ? memoryState : utilizationState(utilization)}
                />
                <span>{formatUtilization(utilization)}</span>
                <small>{formatResourceUse(resource) + subject}</small>
              </li>
            );
          })}
        </ul>
        <small>{joinNonEmpty(notes, " ")}</small>
      </div>
    </InspectorGroup>
  );
}

/** Shows a component's monthly cost as arithmetic, including its replicas. */
export function NodeBill({ id, name }: { readonly id: string; readonly name: string }): JSX.Element | null {
  const report = useReport();
  const lines =
    report?.cost.lines.filter((line) => line.of === "node" && ownerId(line.id) === id && line.quantity !== 0) ?? [];
  if (report === null || lines.length === 0) return null;
  const cost = componentCost(report, id);
  const isPartial = lines.some(({ monthlyCost }) => monthlyCost === null);
  const total = cost === null ? "No estimate" : formatMoney(cost);
  return (
    <InspectorGroup title="Monthly cost" summary={total}>
      <div className={styles["usage"]}>
        <ul className={styles["bill"]} aria-label="Cost items">
          {lines.map((line) => (
            <li key={`${line.id} ${costLineTitle(line)}`} title={costLineTitle(line)}>
              <small>
                {describeLine(line)}
                {line.monthlyCost && line.resource ? (
                  <span title={line.citation?.source}> ({formatPriceStatus([line])})</span>
                ) : null}
              </small>
              <small>{line.monthlyCost === null ? "" : "="}</small>
              <span>{line.monthlyCost === null ? NO_VALUE : formatMoney(line.monthlyCost)}</span>
            </li>
          ))}
        </ul>
        <MetricLink
          metric={{ of: "component-cost", id, figure: "monthlyCost" }}
          label={`monthly cost of ${name}`}
          strong
        >
          {total}
          {cost !== null && isPartial ? ", excluding unpriced items" : ""}
        </MetricLink>
      </div>
    </InspectorGroup>
  );
}

/** Capacity lines name their machines. Usage lines need a title, as input and output tokens have the same unit. */
function describeLine(line: CostLine): string {
  const title = costLineTitle(line);
  const prefix = line.price === null || (line.paidFor === "use" && line.label !== undefined) ? `${title}: ` : "";
  const product = line.quantity === null ? `${title}: quantity not set` : prefix + formatCostProduct(line);
  const text = line.resource === null ? title : product;
  return line.id === ownerId(line.id) ? text : `${text} (replicas)`;
}
