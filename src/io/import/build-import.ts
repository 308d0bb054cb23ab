import { kindDirectory } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { fitRates } from "#src/analysis/editing/rates/fit-rates.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { collapseSiblings } from "#src/core/design/collapse/collapse-siblings.ts";
import { findSiblings } from "#src/core/design/collapse/find-siblings.ts";
import { collapseLargeDesign } from "#src/core/design/collapse/set-collapsed.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { limits, overLimit } from "#src/core/design/limits.ts";
import { nodeName } from "#src/core/design/names.ts";
import { inDesignStyle } from "#src/core/design/style/card-style.ts";
import { definedFields, sumBy } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { withAnswer } from "../plan-edit.ts";
import { titleFromFileName } from "../text-syntax/open-text.ts";
import { addSchedules, addTraffic, typedRates } from "./add-traffic.ts";
import { type AppliedLayer, applyLayer } from "./apply-layer.ts";
import { applyMeasurements } from "./apply-measurements.ts";
import { applyMoves } from "./apply-moves.ts";
import { type BuiltNode, toLabel } from "./build-nodes.ts";
import { checkCoverage, connectUnreached } from "./complete-traffic.ts";
import { describeImport } from "./describe-import.ts";
import { inferFlow } from "./flow/infer-flow.ts";
import { markGuessedFlow } from "./flow/mark-guessed-flow.ts";
import type { ImportSource } from "./graph-reader.ts";
import type { ImportChoices, ImportPreview } from "./import-preview.ts";
import { ImportRows } from "./import-rows.ts";
import { isMeasuredGraph, type Measured } from "./imported-graph.ts";
import { matchComponents } from "./match-components.ts";
import { realRequestsOf } from "./merge-journeys.ts";
import { baseName, isGenericName } from "./paths.ts";
import { reviewGuesses } from "./review-guesses.ts";

export interface BuiltImport {
  /** The new design, or the updated one. It's laid out. */
  readonly design: Design;
  readonly preview: ImportPreview;
}

/** A smaller diagram is easy to read as it is. */
const minCrowdedNodes = 12;
/** With this many connections, the lines are hard to follow unless similar components share a card. */
const minTangledEdges = 50;

const rowPrefixOf = (layerIndex: number): string => (layerIndex === 0 ? "" : `${layerIndex}:`);

/** Builds a design from a source and the user's choices, or updates `current` from them. */
export function buildImport(
  { graph, overlays = [], projectName, files: [{ path: mainFile, isFromFolder: isFolder = false }] }: ImportSource,
  choices: ImportChoices,
  current?: Design,
): Result<BuiltImport, Problem> {
  const count = sumBy([graph, ...overlays], ({ components }) => components.length);
  const refuse = (limit: number, pluralNoun: string) => fail({ ...overLimit(limit, pluralNoun), path: "$" });
  if (count > limits.nodes) return refuse(limits.nodes, "components");
  const rows = new ImportRows(choices);
  const graphs = [graph, ...overlays].map((each, index) => {
    rows.prefix = rowPrefixOf(index);
    return inferFlow(each, rows);
  });
  if (sumBy(graphs, ({ journeys = [] }) => journeys.length) > limits.journeys)
    return refuse(limits.journeys, "journeys");
  if (count === 0 && (graph.notes ?? graph.decorations ?? []).length === 0 && (graph.pages?.names.length ?? 0) < 2) {
    const message = graph.warnings[0]?.message ?? "The file has no components.";
    return fail({ code: "shape", path: "$", message, expected: "a file with at least one component" });
  }
  const title = toLabel(graph.title ?? "") || titleFromFileName(baseName(mainFile));
  const start = current ?? emptyDesign((isGenericName(title) && toLabel(projectName ?? "")) || title);
  const layers: AppliedLayer[] = [];
  let design = start;
  for (const [index, layerGraph] of graphs.entries()) {
    rows.prefix = rowPrefixOf(index);
    for (const warning of layerGraph.warnings) rows.warn(warning);
    design = applyMoves(design, layerGraph, mainFile);
    const matches = matchComponents(layerGraph, design, mainFile);
    const layer = applyLayer(
      {
        graph: layerGraph,
        current: design,
        matches,
        mainFile,
        isFolder,
        rows,
        isMeasured: isMeasuredGraph(layerGraph),
      },
      choices,
    );
    if (rows.hasTooManyEdges) return refuse(limits.edges, "connections");
    layers.push(layer);
    design = layer.design;
  }
  rows.prefix = "";

  // If several files describe a component, the first one locates it.
  const built = layers.flatMap(({ nodes }) => nodes);
  const components = new Map(built.toReversed().map(({ node, component }) => [node.id, component]));
  const links = new Map(layers.toReversed().flatMap((layer) => [...layer.links]));
  const added = new Map([...components].filter(([id]) => !start.nodes.has(id)));
  const hasJourneys = graphs.some(({ journeys = [] }) => journeys.length > 0);
  const isDrawing = !graph.components.some(({ access }) => access);
  const isUnconnectedDrawing = isDrawing && design.edges.size === 0 && count > 0 && !isMeasuredGraph(graph);
  if (isUnconnectedDrawing)
    rows.warn({ message: "This drawing has no connections. To analyze it, connect its components." });
  const valid = validateChanges(
    start,
    hasJourneys || isUnconnectedDrawing ? design : addTraffic(design, added, choices, rows),
  );
  if (!valid.ok) return valid;

  const hasRates = typedRates(choices).length > 0;
  const isNew = (id: string) => !start.nodes.has(id) && !start.edges.has(id);
  const locate = (id: string) => (components.get(id) ?? links.get(id)?.connection)?.at;
  design = inferTraffic(valid.value);
  // Traces and sequence diagrams list every call.
  const listsCalls = graphs.some((each) => isMeasuredGraph(each) || each.sequence !== undefined);
  if (!listsCalls && current === undefined && hasRates) design = connectUnreached(design, added, rows);
  design = inferTraffic(addSchedules(design, components, rows, (id) => isNew(id) || hasRates));
  design = reviewGuesses(design, { isNew, locate, components, rows });
  const traced = graphs.flatMap(({ journeys = [] }) => journeys);
  const isMeasured = traced.some(({ ratePerSecond }) => ratePerSecond !== undefined);
  const samplingRate = sumBy(traced, ({ requests }) => requests) / sumBy(traced, realRequestsOf) || 1;
  if (graphs.some(isMeasuredGraph)) {
    const measured = chooseMeasurements(built, start, rows);
    design = applyMeasurements(design, measured, isMeasured && !hasRates, rows);
  }
  if (!listsCalls && !graph.isExport) design = markGuessedFlow(design, start, links, components, isDrawing);
  for (const text of choices.statements ?? []) {
    const answered = withAnswer(design, text);
    if (answered === null) rows.warn({ message: `An answer no longer fits the design, so it's ignored: ${text}` });
    design = answered ?? design;
  }
  design = fitRates(design);
  const coverage = checkCoverage(design, added, rows);
  const keepsLayout = current !== undefined || graph.decorations !== undefined;
  const collapseGroups = (open: Design) => (keepsLayout ? open : collapseLargeDesign(open, kindDirectory.isContainer));
  const sets = current || design.nodes.size < minCrowdedNodes ? [] : findSiblings(collapseGroups(design));
  const collapseOffer =
    sets.length === 0
      ? undefined
      : rows.offer(
          {
            id: "collapse-similar",
            title: `Collapse ${formatCount(sets.flat().length)} similar components into ${formatQuantity(sets.length, "group")}`,
            reason: "They have the same type and neighbors. Metrics don't change.",
          },
          !keepsLayout && design.edges.size >= minTangledEdges,
        );
  const collapse = (open: Design): Design => {
    const collapsed = collapseSiblings(collapseGroups(open), {
      sets: collapseOffer?.isOn ? sets : [],
      kinds: kindDirectory,
    });
    return collapsed.ok ? collapsed.value : collapseGroups(open);
  };
  if (current !== undefined) design = withNewNodesInStyle(design, current);
  design = keepsLayout ? collapse(withLayout(design)) : withLayout(collapse(design));
  const preview = describeImport(design, current, components, links, rows);
  return succeed({
    design,
    preview: {
      ...preview,
      isMeasured,
      samplingRate,
      ...definedFields({ coverage, collapseOffer }),
    },
  });
}

function withNewNodesInStyle(design: Design, current: Design): Design {
  const nodes = mapRecords(design.nodes, (node) =>
    current.nodes.has(node.id) ? node : inDesignStyle(current, node, kindDirectory.isContainer),
  );
  return { ...design, nodes };
}

/** Returns the measurements to apply, by node ID. The user can decline those of an existing component. */
function chooseMeasurements(
  built: readonly BuiltNode[],
  start: Design,
  rows: ImportRows,
): ReadonlyMap<string, Measured> {
  const chosen = new Map<string, Measured>();
  for (const {
    node: { id },
    component: { measured, at },
  } of built) {
    if (measured === undefined) continue;
    const errors = measured.errorRate > 0 ? `, ${formatPercent(measured.errorRate)} errors` : "";
    const reason = `Measured latency ${formatDurationMs(measured.latencyMs)}${errors}`;
    const row = { id: `measure:${id}`, title: nodeName(start, id), reason, at };
    if (!start.nodes.has(id) || rows.change({ ...row, change: "changed" }, true)) chosen.set(id, measured);
  }
  return chosen;
}

/** Checks every record that the import added or changed, because a reader's values come from untrusted input. */
function validateChanges(before: Design, after: Design): Result<Design, Problem> {
  const changed = <Item extends { readonly id: string }>(table: (design: Design) => ReadonlyMap<string, Item>) =>
    [...table(after).values()].filter((item) => table(before).get(item.id) !== item);
  const records = {
    nodes: changed(({ nodes }) => nodes),
    edges: changed(({ edges }) => edges),
    journeys: changed(({ journeys }) => journeys),
    annotations: changed(({ annotations }) => annotations),
  };
  return upsertRecords(after, { records, kinds: kindDirectory });
}
