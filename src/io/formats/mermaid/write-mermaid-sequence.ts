import { callLabel } from "#src/analysis/metrics/text/call-label.ts";
import { designWithRow } from "#src/analysis/paths/split-by-service.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import {
  directCalls,
  type JourneySequence,
  type SequenceCall,
  type SequenceItem,
} from "#src/core/results/journey-sequence.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { exportComment, omissionNotes } from "./export-marks.ts";

const conditionLabels = { hit: "on cache hit", miss: "on cache miss", fallback: "as a fallback" } as const;

/**
 * Exports a journey as a Mermaid sequence diagram. Async work stays at the call that starts it, and calls that never
 * run are left out. Comments record the component types and operations for a later import.
 * @param name the title. An import finds the journey by it, so the default is the stored name.
 */
export function writeMermaidSequence(
  stored: Design,
  sequence: JourneySequence,
  name = journeyName(stored, sequence.journey),
): string {
  const design = designWithRow(stored, sequence.journey);
  const { operation = "read" } = design.journeys.get(sequence.journey) ?? {};
  const ids = new Map([[sequence.source, "n0"]]);
  const idOf = (node: string): string => ids.getOrInsertComputed(node, () => `n${ids.size}`);

  function writeItems(items: readonly SequenceItem[], parent: SequenceCall | null): readonly string[] {
    return items.flatMap((item) => {
      if (item.type === "call") return item.visits > 0 ? writeCall(item, parent) : [];
      const branches = item.branches.filter((branch) => directCalls(branch.items).some(({ visits }) => visits > 0));
      if (branches.length < 2) return writeItems(branches[0]?.items ?? [], parent);
      const lines = branches.flatMap((branch, index) => {
        const [parallel, alternative] = index === 0 ? ["par", "alt"] : ["and", "else"];
        const header = item.type === "parallel" ? parallel : `${alternative} ${formatShare(branch.share)}`;
        return [header, ...indent(writeItems(branch.items, parent))];
      });
      return [...lines, "end"];
    });
  }

  function writeCall(call: SequenceCall, parent: SequenceCall | null): readonly string[] {
    const { mode, calls, condition, omitted } = call;
    const [caller, target] = [idOf(call.caller), idOf(call.target)];
    const inner = writeItems(call.items, call);
    const isActivated = inner.length > 0 || (mode === "sync" && parent === null);
    const arrow = `${mode === "sync" ? "->>" : "-)"}${isActivated ? "+" : ""}`;
    const ending = mode === "sync" ? `${target}-->>-${caller}: Response` : `deactivate ${target}`;
    let lines = [
      ...(call.operation === (parent?.operation ?? operation) ? [] : [`%% call: ${call.operation}`]),
      ...(isReplication(design, call) ? ["%% call: replication"] : []),
      `${caller}${arrow}${target}: ${escapeText(callLabel(design, sequence.journey, call)) || "Call"}`,
      ...(omitted === undefined ? inner : [`Note over ${target}: ${omissionNotes[omitted]}`]),
      ...(isActivated ? [ending] : []),
    ];
    if (calls !== 1)
      lines = block(calls < 1 ? `opt ${formatShare(calls)}` : `loop ${formatAmount(calls)} times`, lines);
    return condition === "always" ? lines : block(`opt ${conditionLabels[condition]}`, lines);
  }

  const body = writeItems(sequence.items, null);
  const participants = [...ids].map(([node, id]) => ({
    id,
    kind: design.nodes.get(node)?.kind,
    name: escapeText(nodeName(design, node)) || id,
  }));
  const lines = [
    exportComment,
    `%% journey: ${operation}`,
    `title ${escapeText(name) || "Journey"}`,
    ...participants.map(({ id, kind, name }) => `${kind === "client" ? "actor" : "participant"} ${id} as ${name}`),
    `%% types: ${participants.map(({ id, kind }) => `${id}=${kind}`).join(" ")}`,
    ...body,
  ];
  return `sequenceDiagram\n${indent(lines).join("\n")}\n`;
}

/** Synchronous replication has the mode of an ordinary call. */
function isReplication(design: Design, { mode, edge, target, operation }: SequenceCall): boolean {
  if (mode === "replication" || design.edges.get(edge)?.settings?.["mode"] === "replication") return true;
  return operation === "write" && design.nodes.get(target)?.kind === "read-replica";
}

const indent = (lines: readonly string[]): string[] => lines.map((line) => `  ${line}`);
const block = (header: string, lines: readonly string[]): string[] => [header, ...indent(lines), "end"];
const formatAmount = (value: number): string => String(roundToDigits(value, 4));
const formatShare = (share: number): string => `${formatAmount(100 * share)}% of requests`;

/**
 * Uses Mermaid's entity codes. A semicolon would end the statement, "#" and "%%" would start a comment, "$$" a formula,
 * and "wrap:" an option. Mermaid also drops an entity's semicolon after text that looks like a style rule.
 */
function escapeText(text: string): string {
  return text
    .replace(/[\p{Cc}\s]+/gu, " ")
    .trim()
    .replace(/[&"<>#;\\`*$@]|%(?=%)|(?<=wrap):|(?<=(?:style|classDef).*):/g, (char) => `#${char.charCodeAt(0)};`);
}
