import type { SourceLocation } from "../../import/imported-graph.ts";
import { type Chart, setLabel } from "../chart/chart.ts";
import { parseLabel, removeQuotes } from "../chart/label.ts";
import { Sequence } from "../chart/sequence.ts";
import type { SourceLine } from "../chart/source-lines.ts";

/** Matches an arrow. Its groups are the second dash of a dashed line, and the head. */
const arrow = /(?:<<)?-(-)?(>>|>|\)|[xX](?![a-z]{2,}(?:--?>| --?>))|\|[\\/]|\\\\|\/\/)/;
const boxColor =
  /^(?:rgba?\([^)]*\)|hsla?\([^)]*\)|#\w+|transparent|(?:light|dark)?(?:aqua|blue|gr[ae]y|green|orange|pink|purple|red|yellow|cyan|white))(?: |$)/i;

/** Parses the body of a Mermaid sequence diagram. */
export function readSequence(chart: Chart, lines: readonly SourceLine[]): void {
  const sequence = new Sequence(chart);
  let isInBox = false;
  for (const { text, at } of lines.flatMap(splitStatements)) {
    const word = /^[a-z_]+(?=:? |$)/i.exec(text)?.[0] ?? "";
    const [keyword, rest] = [word.toLowerCase(), text.slice(word.length + 1).trim()];
    // A participant can be named like a keyword, as in "Box ->> API".
    if (/^(?:<<)?--?[>)x]/.test(rest)) addMessage(chart, sequence, text, at);
    else if (keyword === "participant" || keyword === "actor") declare(chart, keyword, rest, at);
    else if (keyword === "create") declare(chart, rest.split(" ")[0] ?? "", rest.replace(/^\w+ /, ""), at);
    else if (keyword === "box") {
      const title = parseLabel(rest.replace(boxColor, "").replace(/ #\w+$/, ""));
      const box = chart.declare(`box ${title || chart.nodes.size}`, at);
      box.name = title;
      chart.open(box, at);
      isInBox = true;
    } else if (text === "end") {
      if (isInBox) chart.close();
      else sequence.close();
      isInBox = false;
    } else if (/^(?:loop|par|par_over|alt|opt|critical|break|rect)$/.test(word))
      sequence.open(word.replace("_over", ""), rest, at);
    else if (/^(?:else|and|option)$/.test(word)) sequence.nextBranch();
    else if (keyword === "title") chart.title = parseLabel(rest);
    else if (!/^(?:note|links?|properties|acctitle|accdescr)$/.test(keyword)) addMessage(chart, sequence, text, at);
  }
  sequence.finish();
}

/** A semicolon ends a statement, unless it ends an entity or is followed by plain text. */
function splitStatements({ text, at }: SourceLine): readonly SourceLine[] {
  if (text.startsWith("%%")) return [];
  return text
    .split(/(?<![#&]\w{1,7});(?=$| ?\w{1,40} ?--?[>)x]| ?(?:participant|actor|end)\b)/)
    .map((segment) => ({ text: segment.trim(), at }));
}

/** Parses `id`, `id as Label`, or `id@{ "type": "database" } as Label`. */
function declare(chart: Chart, keyword: string, text: string, at: SourceLocation): void {
  const [head = "", ...alias] = text.split(/ as /i);
  const [id = "", attributes = ""] = head.split("@{");
  const node = chart.declare(id.trim(), at);
  const attribute = (name: string): string | undefined =>
    new RegExp(`${name}"? ?: ?"?([^",}]+)`).exec(attributes)?.[1]?.trim();
  setLabel(node, removeQuotes(alias.join(" as ") || (attribute("alias") ?? id)));
  const type = attribute("type") ?? keyword;
  if (type === "actor") node.fallbackKind = "client";
  else if (type === "database") node.shapeKind = "relational-database";
  else if (type === "queue") node.shapeKind = "queue";
}

function addMessage(chart: Chart, sequence: Sequence, text: string, at: SourceLocation): void {
  const [ends = "", ...label] = text.split(":");
  const found = arrow.exec(ends);
  if (found === null) return;
  const source = ends.slice(0, found.index).replace("()", "").trim();
  const target = ends
    .slice(found.index + found[0].length)
    .replace(/^[-+\s()]+/, "")
    .trim();
  if (source === "" || target === "" || label.length === 0) {
    chart.warn("This message was skipped. Write it as “sender->>receiver: text”.", at);
    return;
  }
  for (const key of [source, target]) if (!chart.nodes.has(key)) setLabel(chart.component(key, at), removeQuotes(key));
  sequence.add({
    source,
    target,
    at,
    label: label.join(":"),
    isDashed: found[1] !== undefined,
    isAsync: found[2] === ")",
  });
}
