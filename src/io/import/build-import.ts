import { kindDirectory } from "#library/catalog.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { withLayout } from "#src/core/design/layout/with-layout.ts";
import { limits } from "#src/core/design/limits.ts";
import { formatNameList, formatQuantity } from "#src/core/findings/rules/rule-helpers.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { formatNumber } from "#src/core/util/format.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { Draft } from "../text-syntax/design-draft.ts";
import { titleFromFileName } from "../text-syntax/open-text.ts";
import { addTraffic, measuredJourneys } from "./add-traffic.ts";
import { buildEdges } from "./build-edges.ts";
import { type BuiltNode, buildNodes, toLabel } from "./build-nodes.ts";
import { baseName } from "./identify-file.ts";
import type { FoundComponent, ImportChoices, ImportPreview } from "./import-preview.ts";
import { ImportRows } from "./import-rows.ts";
import type { Link } from "./orient-connections.ts";
import type { ImportSource } from "./read-files.ts";
import { reviewGuesses } from "./review-guesses.ts";

export interface BuiltImport {
  /** The new design, or the updated one. It's laid out. */
  readonly design: Design;
  readonly preview: ImportPreview;
}

/** Builds a design from a source and the user's choices, or updates `current` from them. */
export function buildImport(
  { graph, files }: ImportSource,
  choices: ImportChoices,
  _current?: Design,
): Result<BuiltImport, Problem> {
  if (graph.components.length > limits.nodes) {
    const message = `The file has ${formatNumber(graph.components.length, { digits: 9 })} components.`;
    return fail({ code: "too-large", path: "$", message, expected: `at most ${limits.nodes}` });
  }
  const rows = new ImportRows(choices);
  for (const warning of graph.warnings) rows.warn(warning);
  const nodes = buildNodes(graph, rows);
  const built = [...nodes.values()];
  const empty = emptyDesign(toLabel(graph.title ?? "") || titleFromFileName(baseName(files[0].path)));
  const draft = new Draft({ ...empty, nodes: new Map(built.map(({ node }) => [node.id, node])) });

  const { journeys = [], notes = [] } = graph;
  const journeyIds = new Map(journeys.map(({ key, name = key }) => [key, draft.newId(name, "journey")]));
  for (const journey of measuredJourneys(journeys, journeyIds, nodes, choices)) draft.journeys.set(journey.id, journey);
  const links = buildEdges(graph, nodes, journeyIds, draft, rows);
  for (const { text } of notes.slice(0, maxNotes)) {
    const id = draft.newId("note");
    draft.annotations.set(id, { id, type: "note", text: text.slice(0, limits.textFieldLength) });
  }
  const { design: sketch, clientId } =
    journeys.length > 0
      ? { design: draft.design, clientId: undefined }
      : addTraffic(draft.design, built, choices, rows);
  const valid = validate(sketch);
  if (!valid.ok) return valid;

  const components = new Map(built.map(({ node, component }) => [node.id, component]));
  const locate = (id: string) => (components.get(id) ?? links.get(id)?.connection)?.at;
  const reviewed = reviewGuesses(inferTraffic(valid.value), locate, rows);
  const sourceBoxes = new Map([...components].flatMap(([id, { box }]) => (box ? [[id, box] as const] : [])));
  const design = withLayout(reviewed, { isContainer: kindDirectory.isContainer, sourceBoxes });
  const found = built.filter(({ component }) => component.isGroup !== true).map(toFound);
  const client = clientId === undefined ? [] : [{ nodeId: clientId, name: "Users", isGuess: true }];
  const edgeIds = new Map(
    [...links].flatMap(([id, { connection }]) =>
      ["connection", "direction"].map((prefix) => [`${prefix}:${connection.key}`, id] as const),
    ),
  );
  const withEdgeId = <Row extends { readonly id: string }>(row: Row): Row =>
    edgeIds.has(row.id) ? { ...row, edgeId: edgeIds.get(row.id) } : row;
  const clientRow = rows.guessed.filter(({ nodeId, type }) => type === "toggle" && nodeId?.startsWith("users"));
  const preview: ImportPreview = {
    found: [...client, ...found],
    connectionSummary: summarizeConnections([...links.values()]),
    guessed: [...new Set([...clientRow, ...rows.guessed])].map(withEdgeId),
    skipped: rows.skipped.map(withEdgeId),
    warnings: rows.warnings,
    isMeasured: journeys.some(({ ratePerSecond }) => ratePerSecond !== undefined),
    componentCount: client.length + found.length,
  };
  return succeed({ design, preview });
}

const maxNotes = 200;

function validate({ nodes, edges, journeys, annotations, name }: Design): Result<Design, Problem> {
  const records = {
    nodes: [...nodes.values()],
    edges: [...edges.values()],
    journeys: [...journeys.values()],
    annotations: [...annotations.values()],
  };
  return upsertRecords(emptyDesign(name), { records, kinds: kindDirectory });
}

function toFound({ node, component: { caption, at, guess, sizes } }: BuiltNode): FoundComponent {
  const { instances = 1 } = sizes ?? {};
  return {
    nodeId: node.id,
    name: node.name ?? node.id,
    ...(caption !== undefined && { caption }),
    ...(at && { at }),
    ...(instances > 1 && { instances }),
    isGuess: guess !== undefined,
  };
}

function summarizeConnections(links: readonly Link[]): string {
  const stated = links.filter(({ connection }) => connection.guess === undefined);
  const evidence = [...new Set(stated.flatMap(({ connection }) => connection.evidence ?? []))];
  const count = formatQuantity(stated.length, "connection");
  return evidence.length === 0 ? count : `${count} from ${formatNameList(evidence)}`;
}
