import { kindDirectory } from "#library/catalog.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Annotation, Design, DesignEdge } from "#src/core/design/document.ts";
import { copyFragment } from "#src/core/design/fragment.ts";
import { confirmGuesses } from "#src/core/design/guesses.ts";
import { childrenOf } from "#src/core/design/queries.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { addTo, appendTo, indexById } from "#src/core/util/collections.ts";
import { walkTree } from "#src/core/util/walk-tree.ts";
import { writeDesignFacts } from "./facts/write-facts.ts";
import { NodeWriter } from "./node-writer.ts";
import { encodeLineBreaks } from "./quoted-text.ts";
import { type EdgeText, writeEdges } from "./write-edges.ts";
import { journeysInBlocks, writeJourneyBlocks } from "./write-journey-blocks.ts";

/**
 * Writes a design in the text syntax, with user-set values only. Parsing and rewriting the output gives the same text.
 * Duplicate names get a number.
 * @param isExplicit also writes the types and operations that inference would guess. A file needs them, because a later
 * release can guess differently.
 */
export function writeTextSyntax(design: Design, { isExplicit = false } = {}): string {
  return [...writeDesignFacts(design), new TextSyntaxWriter(confirmImportGuesses(design), isExplicit).text()].join(
    "\n",
  );
}

/** Text doesn't say that a connection was imported, so the percentages that were guessed from that become explicit. */
function confirmImportGuesses(design: Design): Design {
  const edges = [...design.edges.values()];
  if (edges.every(({ from }) => from === undefined)) return design;
  const typed = inferTraffic({ ...design, edges: indexById(edges.map((edge) => omit(edge, "from"))) }).edges;
  const differs = ({ id, settings = {} }: DesignEdge, key: string): boolean =>
    typeof settings[key] === "number" && settings[key] !== typed.get(id)?.settings?.[key];
  const confirmed = edges.map((edge) =>
    confirmGuesses(
      edge,
      ["calls", "weight"].filter((key) => differs(edge, key)),
    ),
  );
  return { ...design, edges: indexById(confirmed) };
}

/**
 * Writes the selected components with their children, connections, and notes. If only notes are selected, returns their
 * plain text.
 */
export function writeSelectionAsText(design: Design, ids: Iterable<string>): string {
  const byId = <Item extends { readonly id: string }>(items: readonly Item[]) => indexById(items);
  const { nodes, edges, annotations } = copyFragment(design, ids);
  if (nodes.length === 0) return annotations.flatMap(({ text }) => text ?? []).join("\n\n");
  const selection = { ...design, nodes: byId(nodes), edges: byId(edges), annotations: byId(annotations) };
  return new TextSyntaxWriter(selection, false).text();
}

/**
 * If two connections run in opposite directions, the later one is inferred to be the reply. Grouping connections by
 * caller must therefore keep their order.
 */
function splitAtReplies(edges: readonly EdgeText[]): readonly (readonly EdgeText[])[] {
  const batches: EdgeText[][] = [[]];
  const targets = new Map<string, Set<string>>();
  for (const edge of edges) {
    if (targets.has(edge.source) && targets.get(edge.target)?.has(edge.source)) {
      batches.push([]);
      targets.clear();
    }
    targets.set(edge.source, (targets.get(edge.source) ?? new Set<string>()).add(edge.target));
    batches.at(-1)?.push(edge);
  }
  return batches;
}

class TextSyntaxWriter {
  readonly #design: Design;
  readonly #nodeWriter: NodeWriter;
  readonly #named = new Set<string>();
  readonly #lines: string[] = [];

  constructor(design: Design, isExplicit: boolean) {
    this.#design = design;
    this.#nodeWriter = new NodeWriter(design, isExplicit, journeysInBlocks(design));
  }

  text(): string {
    const { nodes, annotations } = this.#design;
    for (const node of nodes.values()) {
      if (node.parent === undefined && this.#isContainer(node.id)) this.#lines.push(this.#writeGroup(node.id));
    }
    const written = writeEdges(this.#design);
    for (const edges of splitAtReplies(written)) this.#writeArrows(edges);
    for (const { id } of nodes.values()) if (!this.#named.has(id)) this.#lines.push(this.#name(id));
    for (const annotation of annotations.values()) this.#writeNote(annotation);
    this.#lines.push(...writeJourneyBlocks(this.#design, written, (id) => this.#name(id)));
    return this.#lines.map((line) => `${line}\n`).join("");
  }

  #isContainer(id: string): boolean {
    return kindDirectory.isContainer(this.#design.nodes.get(id)?.kind ?? "");
  }

  #name(id: string): string {
    if (this.#named.has(id)) return this.#nodeWriter.repeatMention(id);
    this.#named.add(id);
    return this.#nodeWriter.first(id);
  }

  /** Writes a group and its children. Connections are written after all groups to preserve their order. */
  #writeGroup(id: string): string {
    const inside = (parent: string): readonly string[] | null =>
      this.#isContainer(parent) ? childrenOf(this.#design, parent).map((child) => child.id) : null;
    let text = "";
    let isFirst = true;
    for (const { item, depth, type } of walkTree([id], inside)) {
      if (type === "close") text += isFirst ? "}" : " }";
      else text += `${depth === 0 ? "" : isFirst ? " " : ", "}${this.#name(item)}${type === "open" ? " {" : ""}`;
      isFirst = type === "open";
    }
    return text;
  }

  /**
   * Writes connections grouped by source, in file order. A chain stays on one line while each component has one caller
   * and one callee.
   */
  #writeArrows(all: readonly EdgeText[]): void {
    const from = new Map<string, EdgeText[]>();
    const callers = new Map<string, number>();
    for (const edge of all) {
      appendTo(from, edge.source, edge);
      addTo(callers, edge.target, 1);
    }
    const written = new Set<string>();
    for (const start of from.keys()) {
      if (written.has(start)) continue;
      written.add(start);
      let edges = from.get(start) ?? [];
      if (edges.length > 1) {
        for (const run of this.#runsOf(edges)) this.#lines.push(`${this.#name(start)} ${this.#run(run)}`);
        continue;
      }
      let line = this.#name(start);
      while (edges.length === 1) {
        line += ` ${this.#run(edges)}`;
        const next = edges[0]?.target ?? "";
        const continuesChain = callers.get(next) === 1 && !written.has(next) && from.get(next)?.length === 1;
        if (!continuesChain) break;
        written.add(next);
        edges = from.get(next) ?? [];
      }
      this.#lines.push(line);
    }
  }

  /** Groups consecutive connections that use the same operator. */
  #runsOf(edges: readonly EdgeText[]): readonly (readonly EdgeText[])[] {
    const runs: EdgeText[][] = [];
    for (const edge of edges) {
      const last = runs.at(-1);
      if (last?.[0] !== undefined && last[0].operator === edge.operator) last.push(edge);
      else runs.push([edge]);
    }
    return runs;
  }

  #run(edges: readonly EdgeText[]): string {
    const targets = edges.map(({ target, isFallback, label }, index) => {
      const before = isFallback ? (index === 0 ? "|| " : " || ") : index === 0 ? "" : ", ";
      return `${before}${this.#name(target)}${label}`;
    });
    return `${edges[0]?.operator ?? ""} ${targets.join("")}`;
  }

  #writeNote({ type, text = "", pinnedTo }: Annotation): void {
    const noteText = encodeLineBreaks(text.trim());
    if (noteText === "" || (type !== "note" && type !== "text")) return;
    const isPinned = pinnedTo !== undefined && this.#design.nodes.has(pinnedTo);
    this.#lines.push(isPinned ? `${this.#nodeWriter.repeatMention(pinnedTo)} # ${noteText}` : `# ${noteText}`);
  }
}
