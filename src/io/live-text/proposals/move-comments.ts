import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { blankOut } from "../../text-syntax/proposals/find-blocks.ts";
import { parseBlock } from "../../text-syntax/proposals/parse-block.ts";
import { bindReading, storedIdOf } from "../bind-reading.ts";
import { readAlone } from "../read-text.ts";
import { indentAt, lineAt, sliceOf } from "../text-patches.ts";
import { blockOf } from "./split-text.ts";

const subjectTables = ["nodes", "edges", "journeys", "entities", "views"] as const;

interface Subject {
  readonly table: (typeof subjectTables)[number];
  readonly id: string;
}

interface BlockLine {
  /** Empty if the line has no statement. */
  readonly code: string;
  readonly comment: string | undefined;
  /** Null if the line can't be read. */
  readonly subjects: readonly Subject[] | null;
}

interface Block {
  readonly source: string;
  /** The design whose names the block uses. */
  readonly stored: Design;
}

/**
 * Returns the source of a rewritten block with the comments of the typed one. A comment on or directly above a statement
 * goes above the new statement about the same items. It's removed if there's none, or if one of its items is deleted.
 */
export function moveComments(proposal: Proposal, typed: Block, written: Block): string {
  if (parseBlock(blockOf(typed.source)).comments.length === 0) return written.source;
  const oldLines = readLines(proposal, typed);
  const newLines = readLines(proposal, written);
  const items = withProposedItems(written.stored, proposal);

  /** Returns a line number, which is 0 for a comment about the whole proposal and -1 for one to remove. */
  function findTarget(statement: BlockLine | undefined): number {
    if (!statement?.code) return 0;
    const { code, subjects } = statement;
    const same = /\p{L}/u.test(code) ? newLines.findIndex((line) => line.code === code) : -1;
    if (same >= 0 || !subjects?.every(({ table, id }) => items[table].has(id))) return same;
    if (subjects.length === 0) return 0;
    const scores = newLines.map((line) => similarityOf(subjects, line.subjects ?? []));
    return scores.lastIndexOf(Math.max(Number.MIN_VALUE, ...scores));
  }

  const comments = oldLines.flatMap(({ comment }, index) => {
    if (comment === undefined) return [];
    const statement = index === 0 ? undefined : oldLines.slice(index).find((line) => line.code || !line.comment);
    return { comment, target: findTarget(statement) };
  });
  const byTarget = Map.groupBy(comments, ({ target }) => target);
  const lines = written.source.split("\n").flatMap((line, index) => {
    const own = (byTarget.get(index) ?? []).map(({ comment }) => (indentAt(line, 0) || "  ") + comment);
    // The blank line keeps these comments apart from the first statement.
    return index === 0 && own.length > 0 ? [line, ...own, ""] : [...own, line];
  });
  return lines.join("\n");
}

/** From 0 to 1. A comment never leaves its journey or view, because deleting that must delete the comment. */
function similarityOf(typed: readonly Subject[], written: readonly Subject[]): number {
  const missing = typed.filter(({ table, id }) => !written.some((other) => other.table === table && other.id === id));
  if (missing.some(({ table }) => table === "journeys" || table === "views")) return 0;
  return (typed.length - missing.length) / Math.max(typed.length, written.length);
}

/** A block names both the items that it removes and those that it adds. */
function withProposedItems(stored: Design, proposal: Proposal): Design {
  const { design } = applyProposal(stored, proposal);
  const tables = subjectTables.map((table) => [table, new Map<string, object>([...design[table], ...stored[table]])]);
  return { ...stored, ...Object.fromEntries(tables) };
}

function readLines(proposal: Proposal, { source, stored }: Block): readonly BlockLine[] {
  const { code, comments, steps } = parseBlock(blockOf(source));
  // Without its keyword and its new value, a statement such as "rename api to Gateway" is an ordinary line.
  const keywords = steps.flatMap(({ type, at, text }) =>
    Array.from(
      type === "lines" ? [] : text.matchAll(/^\w+(?: \{)?| to [^"\n]*(?:".*")?$| \([^()]*\)$|\}$/g),
      (match) => ({
        at: { from: at.from + match.index, to: at.from + match.index + match[0].length },
      }),
    ),
  );
  const reading = readAlone(blankOut(code, keywords));
  const bound = bindReading(reading, withProposedItems(stored, proposal), storedIdOf(stored), true);
  const viewIds = [...bound.design.views.keys()];
  const subjects = [
    ...bound.mentions.map(
      ({ at, body = at, node }) => ({ at: { ...at, to: body.to }, table: "nodes", id: node }) as const,
    ),
    ...bound.links.map(({ arrow, edge }) => ({ at: arrow.at, table: "edges", id: edge }) as const),
    ...bound.blocks.map(({ at, journey }) => ({ at, table: "journeys", id: journey }) as const),
    ...bound.entityMentions.map(({ at, entity }) => ({ at, table: "entities", id: entity }) as const),
    ...(bound.parsed.views ?? []).map(({ at }, index) => ({ at, table: "views", id: viewIds[index] ?? "" }) as const),
  ];
  return Array.from(source.matchAll(/(?<=^|\n)/g), ({ index }): BlockLine => {
    const line = lineAt(source, index);
    const isOnLine = ({ at }: { readonly at: typeof line }): boolean => at.from <= line.to && at.to > line.from;
    const own = subjects.filter(isOnLine);
    const isUnread = own.length === 0 && (!bound.isReadable || bound.problems.some(isOnLine));
    return {
      code: sliceOf(code, line).trim().toLowerCase(),
      comment: comments.find(isOnLine)?.text,
      subjects: isUnread ? null : own,
    };
  });
}
