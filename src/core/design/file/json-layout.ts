import { type Node, parseTree } from "jsonc-parser";
import { required } from "#src/core/util/required.ts";

/** An array item or an object property, with the spaces and comments that move with it. */
export interface Entry {
  /** Starts with a line break if the entry starts a line. */
  readonly leading: string;
  /** Empty in an array. */
  readonly key: string;
  /** The key as it's written, up to the value. */
  readonly label: string;
  readonly value: Node;
  readonly beforeComma: string;
  /** The rest of the line, if no entry or bracket follows on it. */
  readonly trailing: string;
}

export interface Container {
  /** The rest of the opening bracket's line, if no entry follows on it. */
  readonly afterOpening: string;
  readonly entries: readonly Entry[];
  readonly hasTrailingComma: boolean;
  readonly beforeClosing: string;
}

/** A syntax tree whose nodes map to the text as its author wrote it. */
export interface JsonLayout {
  readonly root: Node;
  readonly header: string;
  readonly footer: string;
  textOf(node: Node): string;
  split(container: Node): Container;
  commentsIn(node: Node): readonly string[];
}

interface Gap extends Pick<Entry, "beforeComma" | "trailing" | "leading"> {
  readonly hasComma: boolean;
}

const comments = /\/\/[^\r\n]*|\/\*.*?\*\//gs;

/** @param gap text between tokens, so that it contains no string */
export function findComments(gap: string): readonly string[] {
  return gap.match(comments) ?? [];
}

function splitGap(gap: string, index: number): Gap {
  const masked = gap.replace(comments, (comment) => " ".repeat(comment.length));
  const comma = masked.indexOf(",");
  // In "5 /* ms */ }", the comment belongs to the value.
  if (index > 0 && comma < 0 && !masked.includes("\n")) {
    const beforeComma = gap.trimEnd();
    return { hasComma: false, beforeComma, trailing: "", leading: gap.slice(beforeComma.length) };
  }
  const afterComma = comma + 1;
  const lineEnd = Math.max(afterComma, masked.indexOf("\n", afterComma));
  return {
    hasComma: comma >= 0,
    beforeComma: gap.slice(0, Math.max(0, comma)),
    trailing: gap.slice(afterComma, lineEnd),
    leading: gap.slice(lineEnd),
  };
}

const startOf = (node: Node): number => node.offset;
const endOf = (node: Node): number => node.offset + node.length;

export function readJsonLayout(source: string): JsonLayout {
  const root = required(parseTree(source, [], { allowTrailingComma: true }), "the syntax tree");

  /** Returns the text before each child, and after the last one. */
  function gapsOf(node: Node): readonly string[] {
    const { children = [] } = node;
    const bracketLength = node.type === "property" ? 0 : 1;
    const starts = [startOf(node) + bracketLength, ...children.map(endOf)];
    const ends = [...children.map(startOf), endOf(node) - bracketLength];
    return starts.map((start, index) => source.slice(start, ends[index]));
  }

  function split(container: Node): Container {
    const gaps = gapsOf(container).map(splitGap);
    const gapAt = (index: number): Gap => required(gaps.at(index), "the gap");
    const entries = (container.children ?? []).map((child, index): Entry => {
      const [key, value = child] = child.type === "property" ? (child.children ?? []) : [];
      const { beforeComma, trailing } = gapAt(index + 1);
      const { leading } = gapAt(index);
      const label = source.slice(startOf(child), startOf(value));
      return { leading, key: key?.value ?? "", label, value, beforeComma, trailing };
    });
    return {
      afterOpening: gapAt(0).beforeComma + gapAt(0).trailing,
      entries,
      hasTrailingComma: gapAt(-1).hasComma,
      beforeClosing: gapAt(-1).leading,
    };
  }

  function commentsIn(node: Node): readonly string[] {
    const { children } = node;
    if (children === undefined) return [];
    return gapsOf(node).flatMap((gap, index) => {
      const child = children[index];
      return [...findComments(gap), ...(child ? commentsIn(child) : [])];
    });
  }

  return {
    root,
    header: source.slice(0, startOf(root)),
    footer: source.slice(endOf(root)),
    textOf: (node) => source.slice(startOf(node), endOf(node)),
    split,
    commentsIn,
  };
}
