import { catalog } from "#library/catalog.ts";
import { withAutoSizes } from "#src/analysis/compile/auto-size.ts";
import { costsByElement } from "#src/analysis/metrics/cost-text.ts";
import { settingAssumptions } from "#src/analysis/metrics/definitions/assumptions.ts";
import { costOwnerName } from "#src/analysis/metrics/definitions/cost-metrics.ts";
import { journeySloVerdict } from "#src/analysis/metrics/journey-slo-verdict.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import { type SolverReport, withSolverFields } from "#src/core/results/solver-report.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { outgoingCondition, outgoingIds, outgoingResultId } from "../../outgoing/outgoing-ids.ts";
import type { ExportInput, TableName } from "../formats.ts";
import { type Cell, formatCsv } from "./cells.ts";

type Rows = readonly (readonly Cell[])[];

const rowsOf = <Name extends string>(
  names: readonly Name[],
  records: readonly Readonly<Record<NoInfer<Name>, Cell>>[],
): Rows => [names, ...records.map((record) => names.map((name) => record[name]))];

const tables: Readonly<Record<TableName, (design: Design, report: SolverReport) => Rows>> = {
  parts: (design, { nodes }) =>
    rowsOf(
      [
        "id",
        "name",
        "kind",
        "instances",
        "arrivalsPerSecond",
        "capacityPerSecond",
        "utilization",
        "waitMeanMs",
        "latencyP99Ms",
        "instancesNeeded",
        "availability",
        "monthlyCost",
        "blockedBy",
        "demandPerSecond",
      ],
      nodes
        .filter(({ id }) => !design.nodes.get(id)?.shape)
        .map((node) => ({
          ...node,
          utilization: node.demandUtilization,
          blockedBy: node.blockedBy ?? "",
          name: nodeName(design, node.id),
          kind: design.nodes.get(node.id)?.kind ?? "",
          waitMeanMs: node.waitMs.mean,
          latencyP99Ms: node.residenceMs.p99,
        })),
    ),
  connections: (design, { edges }) =>
    rowsOf(
      ["id", "from", "to", "mode", "condition", "callsPerSecond", "bytesPerSecond", "networkMs", "monthlyCost"],
      edges.map((edge) => {
        const { source = "", target = "" } = design.edges.get(edge.id) ?? {};
        // The report counts the bytes of the demand, and this column those of the calls that are made.
        const bytesPerSecond = edge.bytesPerSecond * ratioOrZero(edge.callsPerSecond, edge.demandPerSecond);
        return { ...edge, bytesPerSecond, from: nodeName(design, source), to: nodeName(design, target) };
      }),
    ),
  journeys: (design, { journeys }) =>
    rowsOf(
      [
        "id",
        "name",
        "offeredPerSecond",
        "completedPerSecond",
        "maxPerSecond",
        "latencyP50Ms",
        "latencyP95Ms",
        "latencyP99Ms",
        "availability",
        "targets",
        "monthlyCost",
      ],
      journeys.map((journey) => {
        const { p50, p95, p99 } = journey.latencyMs;
        return {
          ...journey,
          name: journeyName(design, journey.id),
          latencyP50Ms: p50,
          latencyP95Ms: p95,
          latencyP99Ms: p99,
          targets: journeySloVerdict(journey),
        };
      }),
    ),
  risks: (design, { risks }) =>
    rowsOf(
      ["rule", "severity", "parts", "title", "impact", "detection", "response", "prevention", "fix", "accepted"],
      risks.map((risk) => ({
        ...risk,
        parts: nodeNames(design, risk.nodes).join(", "),
        fix: risk.fix?.title ?? null,
        accepted: risk.acknowledged ?? null,
      })),
    ),
  costs: (design, report) =>
    rowsOf(
      ["id", "name", "resource", "paidFor", "quantity", "price", "monthlyCost"],
      costsByElement(design, report).flatMap(({ lines }) =>
        lines.map((line) => ({ ...line, name: costOwnerName(design, line) })),
      ),
    ),
  assumptions: (design) =>
    rowsOf(
      ["part", "setting", "value", "unit", "source"],
      [...withAutoSizes(design, catalog).nodes.values()].flatMap((node) => {
        const kind = catalog.get(node.kind);
        if (kind === undefined) return [];
        const values = kind.resolve(node.settings ?? {});
        const sources = settingAssumptions(
          node,
          kind,
          kind.form.map(({ name }) => name),
        );
        return kind.form.map(({ name, unit }, index) => ({
          part: nodeName(design, node.id),
          setting: name,
          value: cellOf(values[name]),
          unit,
          source: sources[index]?.source ?? "",
        }));
      }),
    ),
};

function cellOf(value: unknown): Cell {
  if (typeof value === "string" || typeof value === "number" || typeof value === "boolean") return value;
  return value == null ? null : JSON.stringify(value);
}

/** The columns that have IDs. */
const translators = new Map<Cell, typeof outgoingResultId>([
  ["id", outgoingResultId],
  ["blockedBy", outgoingResultId],
  ["condition", outgoingCondition],
]);

function withOutgoingIdCells([head = [], ...rows]: Rows, design: Design): Rows {
  const ids = outgoingIds(design);
  const translate = (cell: Cell, column: number): Cell => {
    const translator = translators.get(head[column] ?? "");
    return translator !== undefined && typeof cell === "string" ? translator(cell, ids) : cell;
  };
  return [head, ...rows.map((row) => row.map(translate))];
}

export function writeCsv({ design, report, table = "parts" }: ExportInput): string | null {
  if (report === null) return null;
  const rows = tables[table](design, withSolverFields(report));
  return formatCsv(withOutgoingIdCells(rows, design));
}
