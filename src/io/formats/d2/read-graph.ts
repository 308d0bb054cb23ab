import type { GraphReader, ReadInput, SourceFile } from "../../import/graph-reader.ts";
import { firstLineOf } from "../../import/graph-reader.ts";
import type { ImportWarning, SourceLocation } from "../../import/imported-graph.ts";
import { createLineCounter } from "../../import/line-counter.ts";
import { folderOf, joinPath } from "../../import/paths.ts";
import { checkDepth } from "../chart/chart.ts";
import { maxPages, type Page, readPages } from "../chart/read-pages.ts";
import { describeMissingFile } from "../chart/source-lines.ts";
import { parseD2, type Statement } from "./parse.ts";
import { buildShapeTree, keywordOf, type TreeContext } from "./shape-tree.ts";
import { toChart } from "./to-chart.ts";

const maxSteps = 300_000;

export const readGraph: GraphReader = (input) => readPages(input, () => findPages(input));

/** Finds the pages of D2 files: the root, and each layer, scenario, and step. */
function findPages(input: ReadInput): readonly Page[] {
  const context: TreeContext = { stepsLeft: maxSteps, importFile };
  const imports = new Map<string, readonly Statement[]>();
  const missing = new Map<string, ImportWarning>();
  const pages: Page[] = [];

  function importFile(name: string, at: SourceLocation): readonly Statement[] {
    const path = toFilePath(at.file, name);
    return imports.getOrInsertComputed(path, () => {
      const file = input.findFile(path);
      if (file === undefined) missing.set(path, { message: describeMissingFile(path), at });
      return parseD2(file?.text ?? "", { file: path, line: 1 });
    });
  }

  /** A layer inherits only classes and variables. A scenario inherits its base, and a step the step before it. */
  function addPage(
    own: readonly Statement[],
    inherited: readonly Statement[],
    page: Omit<Page, "read">,
    depth: number,
  ): void {
    checkDepth(depth, page.at);
    const statements = [...inherited, ...own];
    context.stepsLeft -= statements.length / 10;
    const keywordAt = ({ paths }: Statement): string | null => keywordOf(paths[0]?.[0]);
    const isPageList = (statement: Statement): boolean =>
      /^(?:layers|scenarios|steps)$/.test(keywordAt(statement) ?? "");
    const lists = own.filter(isPageList);
    const read: Page["read"] = () => {
      const chart = toChart(buildShapeTree(statements, context, page.at));
      for (const { message, at = page.at } of missing.values()) chart.warn(message, at);
      return chart;
    };
    // A root that only lists its layers isn't a page.
    const hasShapes = statements.some((statement) => keywordAt(statement) === null);
    if (hasShapes || lists.length === 0)
      pages.push({ ...page, name: page.name ?? (lists.length > 0 ? "Main" : undefined), read });
    const definitions = statements.filter((statement) => /^(?:classes|vars)$/.test(keywordAt(statement) ?? ""));
    for (const list of lists) {
      const keyword = keywordAt(list);
      let base = keyword === "layers" ? definitions : statements;
      const [, ...name] = list.paths[0] ?? [];
      for (const { at, paths, value, block } of name.length > 0 ? [{ ...list, paths: [name] }] : (list.block ?? [])) {
        if (context.stepsLeft < 0 || pages.length > maxPages) return;
        const body = block ?? (value?.type === "import" ? importFile(value.text, at) : []);
        const weight = (page.weight ?? 1) * (keyword === "layers" ? 0.75 : 0.1);
        addPage(body, base, { at, name: paths[0]?.[0]?.text.slice(0, 100), weight }, depth + 1);
        if (keyword === "steps") base = [...base, ...body];
      }
    }
  }

  const { files } = input;
  const imported = new Set(
    files.flatMap(({ path, text }) =>
      [...text.matchAll(/@"?([\w./-]+)/g)].map(([, name = ""]) => toFilePath(path, name)),
    ),
  );
  const roots = files.filter(({ path }) => !imported.has(path));
  for (const file of roots.length > 0 ? roots : files) {
    for (const { text, at } of findSources(file))
      addPage(parseD2(text, at), [], { at, name: roots.length > 1 ? file.path : undefined, weight: 1 }, 0);
  }
  return pages;
}

function toFilePath(from: string, name: string): string {
  return joinPath(folderOf(from), name.endsWith(".d2") ? name : `${name}.d2`);
}

/** A block that isn't closed runs to the end of the file. */
const codeBlock = /^[ \t]*```d2[ \t]*$(.*?)(?=^[ \t]*```|(?!.))/gms;

/** Returns the D2 code blocks of a Markdown file, or else the whole file. */
function findSources(file: SourceFile): readonly { readonly text: string; readonly at: SourceLocation }[] {
  const lineAt = createLineCounter(file.text);
  const blocks = [...file.text.matchAll(codeBlock)].map(({ 1: text = "", index }) => ({
    text,
    at: { file: file.path, line: lineAt(index) },
  }));
  return blocks.length > 0 ? blocks : [{ text: file.text, at: firstLineOf(file) }];
}
