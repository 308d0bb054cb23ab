import { stalenessMetrics } from "#src/analysis/metrics/definitions/staleness-metrics.ts";
import {
  describeDiskLimit,
  explainStaleness,
  formatFilledBy,
  formatGrowth,
  formatStaleness,
} from "#src/analysis/metrics/text/entity-text.ts";
import type { Design, Entity } from "#src/core/design/document.ts";
import { entityName, journeyPhrase, journeyWithVerb, nodeName } from "#src/core/design/names.ts";
import type { DataReport, ReadReport } from "#src/core/results/data-report.ts";
import type {
  EntityReport,
  HolderGrowth,
  HolderReport,
  Staleness,
  StoreFreshness,
} from "#src/core/results/entity-report.ts";
import { descending, excluding, findById, joinNonEmpty, onlyItem, unique } from "#src/core/util/collections.ts";
import { formatCount, NO_VALUE } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { required } from "#src/core/util/required.ts";
import { type Blocks, caption, type RichCell, richCell, sizedTable } from "../document.ts";
import { formatNameList } from "../group-identical-nodes.ts";
import { nodeCell, type TableRow, titledTable } from "./data-table.ts";

/** One entity in one store, or a whole store if it lists no entity. */
interface Placement extends StoreFreshness, Partial<Pick<HolderReport, "role" | "growth" | "shardKey" | "isAssumed">> {
  readonly entity?: Entity;
}

const title = "Data by store";
const stalenessNote = "Staleness is how long after a confirmed write a read can still return the old data.";

/** Shows what each store and cache holds, how the data gets there, and how stale it can be. */
export function placementTable(design: Design, data: DataReport): Blocks {
  return titledTable(title, placementRows(design, data), stalenessNote);
}

/** Like `placementTable`, without a title. If not all rows fit, it keeps those that matter most. */
export function shortPlacementTable(design: Design, data: DataReport, maxRows: number): Blocks {
  const rows = placementRows(design, data);
  if (rows.length === 0) return [];
  const omitted = rows.toSorted(descending((row) => importanceOf(row, rows))).slice(maxRows);
  const more = omitted.length === 0 ? "" : `The full report has ${formatQuantity(omitted.length, "more row")}.`;
  const cells = excluding(rows, omitted).map((row) => shortColumns.map(([column]) => row[column] ?? ""));
  return [...sizedTable(shortColumns, cells), ...caption(stalenessNote, more)];
}

const shortColumns = [
  ["Store", 110],
  ["Holds", 140],
  ["Filled by", 100],
  ["Staleness", 130],
  ["Growth", 90],
] as const;

/** Data that's too stale comes first, then one row for each entity, and then data that can lag. */
function importanceOf(row: TableRow, rows: readonly TableRow[]): number {
  const { tone, metric } = richCell(row["Staleness"]);
  if (tone === "missed") return 3;
  const holds = richCell(row["Holds"]).text;
  const isEntity = holds !== "" && holds !== NO_VALUE;
  if (isEntity && rows.find((other) => richCell(other["Holds"]).text === holds) === row) return 2;
  return metric === undefined ? 0 : 1;
}

function placementRows(design: Design, data: DataReport): readonly TableRow[] {
  const { entities = [], freshness } = data;
  const holders = new Set(entities.flatMap((entity) => entity.holders.map(({ node }) => node)));
  const others = freshness.filter(({ node }) => !holders.has(node));
  return [
    ...entities.flatMap((entity) => entityRows(design, data, entity)),
    ...mergeSimilar(others).map((group) =>
      placementRow(design, data, group, { text: holders.size > 0 ? NO_VALUE : "" }),
    ),
  ];
}

function entityRows(design: Design, data: DataReport, { id, holders, accesses }: EntityReport): readonly TableRow[] {
  const entity = design.entities.get(id);
  if (entity === undefined) return [];
  const { key, fields = [] } = entity;
  const schema = joinNonEmpty([key && `Key: ${key}`, fields.length > 0 && `Fields: ${fields.join(", ")}`], ". ");
  const name = entityName(entity);
  if (holders.length === 0)
    return [{ Store: "Unassigned", Holds: noted(name, schema), "Filled by": "", Staleness: "", Growth: "" }];
  const placements = holders.map((holder): Placement => {
    const reads = accesses.filter(({ node, operation }) => node === holder.node && operation === "read");
    const cache = holder.isAssumed && data.freshness.find(({ node }) => node === holder.node);
    return { ...holder, entity, readers: cache?.readers ?? unique(reads.map(({ journey }) => journey)) };
  });
  return mergeSimilar(placements).map((group, index) => {
    const { shardKey, isAssumed } = required(group[0], "placement");
    if (isAssumed) return placementRow(design, data, group, noted(name, "Assumed"));
    const text = shardKey === undefined ? name : `${name}, by ${shardKey}`;
    return placementRow(design, data, group, noted(text, index === 0 ? schema : ""));
  });
}

/** Groups the placements that would read the same apart from a name, such as those of 16 shards. */
function mergeSimilar(placements: readonly Placement[]): readonly (readonly Placement[])[] {
  const groups = Map.groupBy(placements, ({ filledBy, staleness, readers, role, shardKey, isAssumed, growth }) =>
    JSON.stringify([
      filledBy.type === "replication" ? filledBy.type : filledBy,
      [formatStaleness(staleness), "cause" in staleness && staleness.cause],
      [readers, role, shardKey, isAssumed],
      growth && growthCell(growth),
    ]),
  );
  return [...groups.values()].flatMap((group) => (group.length < 3 ? group.map((each) => [each]) : [group]));
}

function placementRow(design: Design, data: DataReport, group: readonly Placement[], holds: RichCell): TableRow {
  const { filledBy, staleness, readers, role, growth } = required(group[0], "placement");
  const nodes = group.map(({ node }) => node);
  const fillers = unique(group.map((each) => formatFilledBy(design, each.filledBy)));
  const note = [
    role === "source" && staleness.type !== "not-checked" && "Source of truth",
    readers.length > 0 && `Serves ${formatNameList(readers.map((id) => journeyPhrase(design, id)))}`,
  ];
  return {
    Store: nodeCell(design, nodes, joinNonEmpty(note, ". ")),
    Holds: holds,
    "Filled by": fillers.length > 1 ? "Replication" : filledBy.type === "not-checked" ? NO_VALUE : fillers.join(),
    Staleness: stalenessCell(design, data, group),
    Growth: growth ? growthCell(growth) : "",
  };
}

function growthCell(growth: HolderGrowth): RichCell {
  const copies = growth.copies !== undefined && `Includes ${formatCount(growth.copies)} copies`;
  return noted(formatGrowth(growth), joinNonEmpty([copies, describeDiskLimit(growth)], ". "));
}

function stalenessCell(design: Design, { journeys }: DataReport, group: readonly Placement[]): RichCell {
  const first = required(group[0], "placement");
  const { node, entity, staleness, readers } = first;
  const cause = describeCause(design, staleness);
  const isExample = group.some((other) => describeCause(design, other.staleness) !== cause);
  const needs = readers
    .flatMap((id) => findById(journeys, id) ?? [])
    .filter((read) => isTooStale(read, first))
    .map(({ id, consistency }) => `${journeyWithVerb(design, id, "requires", "require")} ${consistency} consistency`);
  const isBroken = needs.length > 0 || (staleness.type === "unbounded" && staleness.cause !== "no-expiry");
  if (!isBroken && isFromCacheDefaults(design, first)) return { text: NO_VALUE };
  return {
    ...noted(formatStaleness(staleness), joinNonEmpty([isExample ? `For example, ${cause}` : cause, ...needs], ". ")),
    tone: isBroken ? "missed" : "info",
    ...("delays" in staleness && {
      metric: { of: "staleness", id: node, entity: entity?.id ?? null, figure: "ms" },
      metricTitle: stalenessMetrics.ms.title,
    }),
  };
}

/** The settings that decide how long a cache keeps an old value. */
const freshnessSettings = ["strategy", "ttlMs"];

/** Whether a cache's staleness follows from neither a setting nor the diagram, but only from its default strategy. */
function isFromCacheDefaults(design: Design, { node, filledBy, staleness }: Placement): boolean {
  const { settings = {}, guessed = {} } = design.nodes.get(node) ?? {};
  const isConfigured = freshnessSettings.some((name) => name in settings && !(name in guessed));
  if (filledBy.type !== "misses" || isConfigured) return false;
  if ("delays" in staleness) return staleness.delays.every(({ cause }) => cause === "replication");
  return staleness.type === "rare" || staleness.type === "current";
}

/** A single delay would only repeat the row's other cells. */
function describeCause(design: Design, staleness: Staleness): string {
  const { node = "", cause, isHeldBack } = ("delays" in staleness && onlyItem(staleness.delays)) || {};
  if (cause === "ttl") return `Writes don't invalidate ${nodeName(design, node)}, so its TTL applies`;
  const isObvious = (cause === "consumer" && !isHeldBack) || cause === "replication";
  return isObvious ? "" : explainStaleness(design, staleness);
}

const noted = (text: string, note: string): RichCell => (note === "" ? { text } : { text, note, inlineNote: note });

function isTooStale({ keepsConsistency, consistency, sources }: ReadReport, { node, staleness }: Placement): boolean {
  if (keepsConsistency) return false;
  const source = sources.find((each) => each.node === node);
  if (source !== undefined && (consistency === "strong" || !source.ownWritesVisible)) return true;
  return staleness.type === "unbounded" || "delays" in staleness;
}
