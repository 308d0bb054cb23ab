import { recognizeName } from "#src/analysis/inference/names/recognize-name.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { inferFlow } from "#src/io/import/flow/infer-flow.ts";
import { buildNodes } from "../../import/build-nodes.ts";
import { ImportRows } from "../../import/import-rows.ts";
import type { ImportWarning } from "../../import/imported-graph.ts";
import { operationOfText } from "../../import/operation-verbs.ts";
import { orientConnections, toLinks } from "../../import/orient-connections.ts";
import { addSequenceJourneys } from "../../import/sequence-journeys.ts";
import type { ParsedArrow, ParsedNode, ParsedText, ParseWarning } from "../../text-syntax/parsed-text.ts";
import { readGraph } from "./read-graph.ts";

/** A chart's items aren't highlighted in the text. */
const at = { from: 0, to: 0 };
const path = "Pasted Mermaid";
/** Matches "500 rps", but not "500 writes/s". Inference has no word to read in it, so the text can quote it. */
const bareRate = /^~?\d[\d.,]* ?[km]? ?(?:[rqt]p[sm]|(?:req|requests)?\/[a-z]+)$/i;

/**
 * Parses pasted or typed Mermaid, with the names, types, directions, and routes that a file import gives it. If the text has no
 * usable chart, the result has only a warning.
 */
export function parseMermaid(text: string): ParsedText {
  const result = readGraph({ files: [{ path, text: text.replace(/\r\n?/g, "\n") }], findFile: () => undefined });
  if (!result.ok) return { nodes: [], arrows: [], notes: [], warnings: [toWarning(result.problem)] };
  const graph = inferFlow(result.value);
  const rows = new ImportRows({});
  const built = buildNodes({
    graph,
    rows,
    current: emptyDesign(),
    matches: new Map(),
    mainFile: path,
    isMeasured: false,
  });
  const indexes = new Map([...built.values()].map(({ node }, index) => [node.id, index]));
  const nodes = [...built.values()].map(({ component, node }): ParsedNode => {
    const { name = "", kind, shape, product, settings, description, size, reason, from, guessed = {} } = node;
    const parentIndex = indexes.get(node.parent ?? "");
    return {
      at,
      name,
      ...(graph.sequence && { alias: recognizeName(name).name }),
      isQuoted: true,
      isForcedNew: false,
      isGroup: component.isGroup === true,
      imported: { kind, guessed, ...definedFields({ from, shape, product, settings, description, size, reason }) },
      ...definedFields({ parentIndex }),
    };
  });

  const arrows = orientConnections(toLinks(graph.connections, built), built, rows).map(
    ({ connection, source, target }): ParsedArrow => {
      const { label, settings, isDashed, isDisplayOnly } = connection;
      // The operation belongs to the route, so later journeys must not infer it from the connection's label.
      const isOperation = graph.sequence !== undefined && operationOfText(label ?? "") !== null;
      const isLiteral = isOperation || bareRate.test(label ?? "");
      const details = {
        ...(isLiteral && { isLiteral }),
        ...(label && { label }),
        ...(settings && { flow: { settings, text: "" } }),
      };
      return {
        at,
        meaning: isDisplayOnly ? "shows" : isDashed ? "dashed" : "calls",
        from: [{ nodeIndex: indexes.get(source.node.id) ?? 0 }],
        to: [{ nodeIndex: indexes.get(target.node.id) ?? 0, ...details }],
      };
    },
  );
  const others = (graph.pages?.names.length ?? 1) - 1;
  const skippedPages = {
    message: `Skipped ${formatQuantity(others, "other diagram")}. To choose one, import the file.`,
  };
  return {
    nodes,
    arrows,
    ...(graph.sequence && {
      addSequence: (draft, ids, warn) =>
        addSequenceJourneys(draft, graph.sequence, {
          before: draft.before,
          idOf: (key) => ids[indexes.get(built.get(key)?.node.id ?? "") ?? -1],
          warn: (message) => warn({ at, text: message }),
        }),
    }),
    notes: (graph.notes ?? []).map((note) => ({ at, text: note.text })),
    warnings: [...(others > 0 ? [skippedPages] : []), ...graph.warnings].map(toWarning),
  };
}

function toWarning({ message, at: location }: ImportWarning): ParseWarning {
  return { at, text: location === undefined ? message : message.replace(/\.( |$)/, ` (line ${location.line}).$1`) };
}
