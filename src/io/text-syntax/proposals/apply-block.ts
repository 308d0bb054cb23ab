import { kindDirectory } from "#library/catalog.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { fitRates } from "#src/analysis/editing/rates/fit-rates.ts";
import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { findProposal, newProposalId, saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design, DesignEdge, Problem } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { indexById, lookUpAll } from "#src/core/util/collections.ts";
import { fail, type Result, succeed, valueOrNull } from "#src/core/util/result.ts";
import { findLoneNames, planParsedEdit } from "../../plan-edit.ts";
import { changesOnly, parseDeclarations } from "../declarations/parse-declarations.ts";
import { planDeclarations } from "../declarations/plan-declarations.ts";
import { Draft } from "../design-draft.ts";
import { parseTextSyntax } from "../parse-text-syntax.ts";
import type { ParseWarning, ProposalBlock, TextError, TextRange } from "../parsed-text.ts";
import { positionNewNodes } from "../plan-text.ts";
import { applyChangeStatement, suggestName } from "./apply-change-statement.ts";
import { type BlockStep, exactKeyword, parseBlock } from "./parse-block.ts";

export interface Applied {
  readonly design: Design;
  readonly warnings: readonly ParseWarning[];
}

export type Outcome<Value = Applied> = Result<Value, TextError>;

const shift = ({ from, to }: TextRange, by: number): TextRange => ({ from: from + by, to: to + by });

function shiftWarning({ at, quickFix, ...warning }: ParseWarning, by: number): ParseWarning {
  return { ...warning, at: shift(at, by), ...(quickFix && { quickFix: { ...quickFix, at: shift(quickFix.at, by) } }) };
}

export const headerOf = ({ at, bodyStart }: ProposalBlock): TextRange => ({ from: at.from, to: at.from + bodyStart });

export function failAt(at: TextRange, { code, message, expected }: Omit<Problem, "path">): Outcome<never> {
  return fail({ at, code, message, expected });
}

/** Returns the design that a block proposes, which has no proposals. Ranges refer to the text that has the block. */
export function applyBlock(before: Design, block: ProposalBlock): Outcome<Applied & { readonly note?: string }> {
  if (block.isOpen)
    return failAt(headerOf(block), {
      code: "syntax",
      message: "The block is incomplete.",
      expected: "a closing brace",
    });
  const { note, steps } = parseBlock(block);
  const warnings: ParseWarning[] = [];
  let inferred = before;
  let design = before;
  const infer = (): Design => (design === inferred ? design : finishEdit(inferred, design));
  for (const step of steps) {
    const isExact = step.type === exactKeyword;
    const offset = block.at.from + step.at.from;
    const applied = applyStep(isExact ? infer() : design, step);
    if (!applied.ok) return failAt(shift(applied.problem.at, offset), applied.problem);
    warnings.push(...applied.value.warnings.map((warning) => shiftWarning(warning, offset)));
    design = applied.value.design;
    if (isExact) inferred = design;
  }
  // As in `edit`, routes are repaired last, so that a journey can follow the connections that replace a removed one.
  return succeed({ design: infer(), warnings, ...(note !== undefined && { note }) });
}

/** Applies one step without updating the guesses. Ranges refer to its text. */
export function applyStep(design: Design, { type, text }: Omit<BlockStep, "at">): Outcome {
  if (type === "lines") return applyLines(design, text);
  if (type === exactKeyword) return applyDeclarations(design, text);
  const result = applyChangeStatement(design, type, text);
  if (!result.ok) return failAt({ from: 0, to: text.length }, result.problem);
  return succeed({ design: result.value, warnings: [] });
}

function applyLines(design: Design, text: string): Outcome {
  // A bare ID isn't a name here, because it would keep a renamed component's old name valid.
  const planned = planParsedEdit(design, parseTextSyntax(text, design));
  const { error, drawn, warnings, ties, mentions } = planned.plan;
  if (error !== null) return fail(error);
  const [tie = []] = ties;
  const ambiguous = planned.nodes[mentions.findIndex(({ node }) => tie.includes(node))];
  if (ambiguous !== undefined) {
    const { at, name } = ambiguous;
    const message = `Several components are named “${name}”.`;
    return failAt(at, { code: "missing-reference", message, expected: `an ID, as in "${name}"@${tie[0]}` });
  }
  const [lone] = findLoneNames(planned);
  if (lone !== undefined) {
    const { at, name } = lone;
    const similar = suggestName(name, Array.from(design.nodes.values(), recordName), "an existing component");
    const message = `No component is named “${name}”.`;
    return failAt(at, { code: "missing-reference", message, expected: `${similar}, or “+${name}” to add it` });
  }
  const result = upsertRecords(design, { records: drawn, kinds: kindDirectory });
  return result.ok ? succeed({ design: result.value, warnings }) : failAt({ from: 0, to: text.length }, result.problem);
}

/** Reads `exactly { … }` as an export's block whose declarations replace the records that have their names. */
function applyDeclarations(before: Design, text: string): Outcome {
  const opening = `${exactKeyword} {`;
  const header = `design "" {\n- ${changesOnly}\n`;
  const toText = (at: TextRange): TextRange =>
    at.from < header.length ? { from: 0, to: opening.length } : shift(at, opening.length - header.length);
  const { declarations, rest } = parseDeclarations(header + text.slice(opening.length));
  const unread = /\S.*/.exec(rest);
  if (declarations === undefined || unread !== null) {
    const at = toText({ from: unread?.index ?? 0, to: (unread?.index ?? 0) + (unread?.[0].trimEnd().length ?? 0) });
    const expected = "a declaration, as in a text export, or the line outside these braces";
    return failAt(at, { code: "syntax", message: "This line declares nothing.", expected });
  }
  const parsed = { nodes: [], arrows: [], notes: [], warnings: [] };
  const declared = planDeclarations({ ...parsed, declarations: { ...declarations, matchesNames: true } }, before);
  if (declared.error !== null) return failAt(toText(declared.error.at), declared.error);
  const draft = new Draft({ ...declared.design, edges: inDeclaredOrder(declared.design, declared.edgeIds ?? []) });
  if ([...before.nodes.values()].some(({ position }) => position !== undefined))
    positionNewNodes(draft, new Set([...draft.nodes.keys()].filter((id) => !before.nodes.has(id))), {});
  return succeed({ design: fitRates(draft.design), warnings: [] });
}

/** A component calls its declared connections in the order of their lines. */
function inDeclaredOrder({ edges }: Design, ids: readonly string[]): Design["edges"] {
  const declared = new Set(ids);
  const bySource = Map.groupBy(lookUpAll(edges, [...declared]), ({ source }) => source);
  const inSlot = (edge: DesignEdge): DesignEdge =>
    (declared.has(edge.id) && bySource.get(edge.source)?.shift()) || edge;
  return indexById([...edges.values()].map(inSlot));
}

/** Stores each block as a proposal. A block extends the proposal that already has its name. */
export function addProposalBlocks(stored: Design, blocks: readonly ProposalBlock[]): Outcome {
  let design = stored;
  const warnings: ParseWarning[] = [];
  for (const block of blocks) {
    const { base, save } = openForEditing(design, block.name);
    const applied = applyBlock(base, block);
    if (!applied.ok) return applied;
    const saved = save(applied.value.design, applied.value.note);
    if (!saved.ok) return failAt(headerOf(block), saved.problem);
    design = saved.value;
    warnings.push(...applied.value.warnings);
  }
  return succeed({ design, warnings });
}

interface EditedProposal {
  /** The proposal's design, or the current design if the proposal is new. */
  readonly base: Design;
  /** Returns the stored design. Without a note, the proposal keeps its own. */
  readonly save: (proposed: Design, note: string | undefined) => Result<Design, Problem>;
}

/** Starts an edit of the proposal with that name, which needn't exist yet. */
export function openForEditing(stored: Design, name: string): EditedProposal {
  const existing = valueOrNull(findProposal(stored, name));
  const fields = { id: existing?.id ?? newProposalId(stored, name), name: existing?.name ?? name.trim() };
  return {
    base: existing === null ? withoutProposals(stored) : applyProposal(stored, existing).design,
    save: (proposed, note) => saveProposal(stored, { ...fields, note: note ?? existing?.note, proposed }),
  };
}
