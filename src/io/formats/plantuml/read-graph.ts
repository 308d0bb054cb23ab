import type { PatternTable } from "../../import/collections.ts";
import type { GraphReader, ReadInput, SourceFile } from "../../import/graph-reader.ts";
import { firstLineOf } from "../../import/graph-reader.ts";
import { ReadError } from "../../import/read-error.ts";
import { Chart } from "../chart/chart.ts";
import { parseLabel } from "../chart/label.ts";
import { type Page, readPages } from "../chart/read-pages.ts";
import { Sequence } from "../chart/sequence.ts";
import { type SourceLine, splitLines } from "../chart/source-lines.ts";
import { preprocess } from "./preprocess.ts";
import { describeNode, parseArrow, parseDeclaration, unwrap, withoutCreole } from "./statements.ts";
import { readStructure } from "./structure.ts";

/** Statements that only these types of diagram have. */
const unsupportedTypes: PatternTable = [
  [/^(?:(?:abstract )?class|enum|object) [\w"]|^entity .*\{$/, "a class or data model"],
  [/^(?:start|stop|:.*;)$|^\(\*\)/, "an activity"],
  [/^\[\*\] ?-|^state [\w"]/, "a state"],
];
const sequenceStatement = /^(?:participant|activate|autonumber|alt|loop|par|opt|box)\b(?! ?[-.<(])|^==/i;
const structureStatement =
  /^(?:component|node|rectangle|package|cloud|frame|folder|artifact|storage|agent|card|usecase|interface|left to right|top to bottom)\b(?! ?[-<])|^\w+ ?\(|^[[(:][^-<]|\{$/i;

export const readGraph: GraphReader = (input) =>
  readPages(input, () => input.files.flatMap((file) => findPages(file, input.findFile)));

function findPages(file: SourceFile, findFile: ReadInput["findFile"]): readonly Page[] {
  const lines = splitLines(file);
  const diagrams: SourceLine[][] = [];
  let open: SourceLine[] | undefined;
  for (const line of lines) {
    if (line.text.startsWith("@startuml")) {
      open = [];
      diagrams.push(open);
    }
    open?.push(line);
    if (line.text.startsWith("@enduml")) open = undefined;
  }
  return (diagrams.length > 0 ? diagrams : [lines]).map((diagram) => ({
    at: diagram[0]?.at ?? firstLineOf(file),
    weight: diagram.some(({ text }) => sequenceStatement.test(text)) ? 0.3 : 1,
    read: () => readDiagram(diagram, findFile),
  }));
}

function readDiagram(source: readonly SourceLine[], findFile: ReadInput["findFile"]): Chart {
  const chart = new Chart();
  const lines = preprocess(chart, source, findFile);
  const title = lines.find(({ text }) => /^title [^-.<]/i.test(text))?.text.slice("title ".length);
  if (title !== undefined) chart.title = parseLabel(withoutCreole(title));
  const hasComponents = lines.some(({ text }) => /^(?:component|node|database|Container|System)\b/.test(text));
  for (const [pattern, type] of hasComponents ? [] : unsupportedTypes) {
    const at = lines.find(({ text }) => pattern.test(text))?.at;
    if (at !== undefined)
      throw new ReadError(`This is ${type} diagram. Use a component, deployment, C4, or sequence diagram.`, at);
  }
  if (isSequence(lines)) readSequence(chart, lines);
  else readStructure(chart, lines);
  return chart;
}

/** As in PlantUML, a diagram is a sequence diagram unless a statement rules that out. */
function isSequence(lines: readonly SourceLine[]): boolean {
  return !lines.some(({ text }) => {
    const arrow = parseArrow(text);
    if (arrow === null) return structureStatement.test(text) && !sequenceStatement.test(text);
    const { left, right, leftHead, rightHead, line } = arrow;
    return (
      /^[[(:]/.test(left) ||
      /^[[(:]/.test(right) ||
      leftHead + rightHead === "" ||
      /[^-]/.test(line.replace(/\[.*\]/, ""))
    );
  });
}

function readSequence(chart: Chart, lines: readonly SourceLine[]): void {
  const sequence = new Sequence(chart);
  for (const { text, at } of lines) {
    const arrow = parseArrow(text);
    const declaration = parseDeclaration(text.replace(/^create /, ""));
    const [, word = "", rest = ""] = /^(\w+)(?:#\w+)? ?(.*)/.exec(text) ?? [];
    const keyword = word.toLowerCase();
    if (arrow !== null) {
      const { left, right, leftHead, rightHead, line, label } = arrow;
      const isBackward = leftHead.includes("<") && !rightHead.includes(">");
      const [source = "", target = ""] = (isBackward ? [right, left] : [left, right]).map(
        (end) => chart.component(unwrap(end), at).key,
      );
      const isDashed = line.replace(/\[.*\]/, "").length > 1;
      const isAsync = !isDashed && />>|<</.test(leftHead + rightHead);
      sequence.add({ source, target, at, label: withoutCreole(label), isDashed, isAsync });
    } else if (declaration !== null) describeNode(chart.declare(declaration.key, at), declaration);
    else if (keyword === "box") chart.openBox(parseLabel(/"(.*)"/.exec(rest)?.[1] ?? rest.replace(/#\w+/, "")), at);
    else if (/^end ?box$/i.test(text)) chart.close();
    else if (keyword === "end") sequence.close();
    else if (keyword === "else") sequence.nextBranch(rest);
    else if (/^(?:loop|par|alt|opt|critical|break|group)$/.test(keyword)) sequence.open(keyword, rest, at);
  }
  sequence.finish();
}
