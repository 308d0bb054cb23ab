import { type Node, parseTree } from "jsonc-parser";
import type { SourceFile } from "#src/io/import/graph-reader.ts";
import { describeJsonError, tryParseJson } from "#src/io/import/json-source.ts";
import { createLineCounter } from "#src/io/import/line-counter.ts";
import { ReadError } from "#src/io/import/read-error.ts";
import { type Block, call, type Expression, literal, parseTemplate } from "./parse-hcl.ts";

const labelCount = (type: string): number =>
  /^(?:resource|data)$/.test(type) ? 2 : Number(/^(?:variable|output|module|provider)$/.test(type));

/** Parses HCL's JSON syntax, or throws a `ReadError`. */
export function parseHclJson({ path, text }: SourceFile): Block[] {
  if (tryParseJson(text) === undefined) {
    const { message, line } = describeJsonError(text);
    throw new ReadError(message, { file: path, line });
  }
  const lineAt = createLineCounter(text);

  /** @param role the block type and the attribute, which decide whether a string is text, code, or a template */
  function toExpression({ type, value, offset, children }: Node, role: string): Expression {
    if (children) return call(type === "object" ? "{}" : "[]", ...children.map((child) => toExpression(child, role)));
    if (type !== "string" || /^variable (?!type)|^output description/.test(role)) return literal(value);
    const isCode = /^variable type$|^(?!locals).* (?:depends_on|iterator)$/.test(role) && !value.startsWith("$");
    return parseTemplate({ path, text: isCode ? `\${${value}}` : value }, lineAt(offset));
  }

  function toBlocks(node: Node, type: string, depth: number, labels: string[] = []): Block[] {
    if (node.type === "array") return node.children?.flatMap((item) => toBlocks(item, type, depth, labels)) ?? [];
    const properties = propertiesOf(node);
    if (labels.length < depth)
      return properties.flatMap(([key, item]) => toBlocks(item, type, depth, [...labels, key]));
    const at = { file: path, line: lineAt(node.offset) };
    const attributes = new Map<string, Expression>();
    const blocks = properties.flatMap(([key, item]) => {
      // Only a provider's schema tells a resource's maps from its nested blocks, and both give the same paths.
      const isObject = [item.type, item.children?.[0]?.type].includes("object");
      if (isObject && key !== "for_each" && !/^(?:variable|output|module|locals)$/.test(type))
        return toBlocks(item, key, type === "" ? labelCount(key) : Number(key === "dynamic"));
      attributes.set(key, toExpression(item, `${type} ${key}`));
      return [];
    });
    return [{ type, labels, attributes, blocks, at }];
  }

  return toBlocks(parseTree(text) as Node, "", 0).flatMap(({ blocks }) => blocks);
}

/** A property named "//" is a comment. */
function propertiesOf({ children = [] }: Node): [string, Node][] {
  return children.flatMap(({ children: [key, item] = [] }) =>
    item && key?.value !== "//" ? [[key?.value, item]] : [],
  );
}
