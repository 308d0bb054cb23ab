import { expect, test } from "vitest";
import { explainMetric } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { contextOf } from "#tests/support/io/report.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { richCell } from "../document.ts";
import { componentCostTable, journeyCostTable } from "./cost-tables.ts";
import { distributionTables, durabilityTables, flowTables } from "./data-tables.ts";
import { downtimeTables } from "./downtime-tables.ts";
import { journeyTable, latencyTable } from "./latency-tables.ts";

test.each(["url-shortener", "disaster-recovery"])(
  "every metric cell has an explanation, and every row selects existing components (%s)",
  async (template) => {
    const context = contextOf(await templateDesign(template));
    const { design, report } = context;
    const cells = [
      ...[durabilityTables, distributionTables, flowTables, componentCostTable, journeyCostTable].flatMap((tables) =>
        tables(context),
      ),
      ...report.journeys.flatMap((journey) => [
        ...downtimeTables(context, journey),
        ...journeyTable(context, journey),
        ...latencyTable(design, journey),
      ]),
    ].flatMap((block) => (block.type === "table" ? block.rows.flat().map(richCell) : []));
    const metrics = cells.flatMap(({ metric }) => metric ?? []);
    expect(metrics.length).toBeGreaterThan(50);
    expect(metrics.filter((metric) => explainMetric(context, metric) === null)).toEqual([]);
    expect(cells.flatMap(({ nodes = [] }) => nodes).filter((id) => !design.nodes.has(ownerId(id)))).toEqual([]);
    expect(JSON.stringify(cells.map(({ text, note }) => [text, note]))).not.toMatch(/undefined|NaN|\[object/);
  },
);
