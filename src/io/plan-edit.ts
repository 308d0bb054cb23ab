import { kindDirectory } from "#library/catalog.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { reject } from "#src/core/design/commands/command-result.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { nameKeyOf } from "./text-syntax/node-name-index.ts";
import { parseTextSyntax } from "./text-syntax/parse-text-syntax.ts";
import type { ParsedNode, ParsedText } from "./text-syntax/parsed-text.ts";
import { planText, type TextPlan } from "./text-syntax/plan-text.ts";

type PlannedEdit = Pick<ParsedText, "nodes"> & { readonly plan: TextPlan };

/** Plans text that can refer to the design's components by ID as well as by name. */
export function planEdit(design: Design, text: string): PlannedEdit {
  const names = new Set(Array.from(design.nodes.values(), nameKeyOf));
  const parsed = parseTextSyntax(text, design);
  const nodes = parsed.nodes.map((node) => {
    const { name, isQuoted, isGroup } = node;
    const match = isQuoted || !names.has(normalizeForSearch(name)) ? design.nodes.get(name) : undefined;
    return match && (!isGroup || kindDirectory.isContainer(match.kind)) ? { ...node, id: name } : node;
  });
  return planParsedEdit(design, { ...parsed, nodes });
}

/** New components get positions only if the design has some. */
export function planParsedEdit(design: Design, parsed: ParsedText): PlannedEdit {
  const isWholeDesign = [...design.nodes.values()].every(({ position }) => position === undefined);
  return { nodes: parsed.nodes, plan: planText(parsed, { design, isWholeDesign }) };
}

/** Lists the new components that have no connection or type. Such a name is more often a typo or a phrase. */
export function findLoneNames({ nodes, plan: { mentions, drawn } }: PlannedEdit): readonly ParsedNode[] {
  const seen = new Set(drawn.edges.flatMap(({ source, target }) => [source, target]));
  return nodes.filter(({ isForcedNew, isGroup, typeText }, index) => {
    const mention = mentions[index];
    if (!mention?.isNew || seen.has(mention.node)) return false;
    seen.add(mention.node);
    return !(isForcedNew || isGroup || typeText);
  });
}

/** Applies the text of an answer to a question. */
export const applyAnswer: Command<string> = (design, text) => {
  const { plan } = planEdit(design, text);
  const warning = plan.warnings.find(({ isNote }) => !isNote);
  if (warning === undefined) return upsertRecords(design, { records: plan.drawn, kinds: kindDirectory });
  return reject({ code: "syntax", path: [], message: warning.text, expected: "another answer" });
};

/** Returns the design with an answer and its updated guesses, or null if the answer doesn't fit its components. */
export function withAnswer(design: Design, text: string): Design | null {
  const edited = applyAnswer(design, text);
  return edited.ok && edited.value.nodes.size === design.nodes.size ? finishEdit(design, edited.value) : null;
}
