import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { parseMarkdown } from "#src/core/design/text/markdown.ts";
import { anchorOf } from "#src/editor/manual/load-manual-page.ts";
import { root } from "../../scripts/lib/processes.mjs";
import { allPages, readText } from "./pages.ts";

const pages = ["README.md", "CONTRIBUTING.md", "component-library/README.md", ...allPages];

const withoutCodeBlocks = (text: string): string => text.replace(/^ *```.*?^ *```/gms, "");
const capturesOf = (text: string, pattern: RegExp): readonly string[] =>
  [...withoutCodeBlocks(text).matchAll(pattern)].map(([match, group = match]) => group);

/** A placeholder is fine as the argument of a command, where the reader replaces it. */
const findPlaceholders = (text: string): readonly string[] =>
  capturesOf(
    withoutCodeBlocks(text).replace(/`[^`]+`/g, (code) => (code.includes(" ") ? "" : code)),
    /\b(?:COMMIT|TO[D]O|TBD|FIX[M]E|X{3}|PLACEHOLDER|NaN|undefined)\b|\[object Object\]|^[<>]{7}/gm,
  );

const findEmptyColumns = (text: string): readonly string[] =>
  parseMarkdown(text).flatMap((block) =>
    block.type === "table"
      ? (block.rows[0] ?? [])
          .filter((_, column) => block.rows.slice(1).every((row) => !row[column]?.length))
          .map(([title]) => title?.text ?? "")
      : [],
  );

const findBrokenLinks = (text: string, page: string): readonly string[] =>
  capturesOf(text, /\]\((?!https?:|#\/)([^)\s]+)\)/g).filter((link) => {
    const [file = "", anchor] = link.split("#");
    const target = file === "" ? page : join(dirname(page), file);
    if (!existsSync(join(root, target))) return true;
    return (
      anchor !== undefined &&
      !capturesOf(readText(target), /^#+ (.*)/gm)
        .map(anchorOf)
        .includes(anchor)
    );
  });

/** A path starts at the repository's root, or at a layer's folder in `src/`. */
function findMissingFiles(text: string): readonly string[] {
  const rootPaths = capturesOf(text, /[` ]((?:src|tests|scripts|component-library)\/[a-z\d./-]*)(?=[` ])/g);
  const layerPaths = capturesOf(text, /`((?:core|analysis|io|editor|features|app)\/[a-z\d./-]*(?:\.tsx?|\/))`/g);
  return [...rootPaths, ...layerPaths.map((path) => `src/${path}`)].filter((path) => !existsSync(join(root, path)));
}

test.each([
  ["a placeholder", findPlaceholders, "Add `COMMIT` here, and run `git show COMMIT`.", "COMMIT"],
  ["an empty table column", findEmptyColumns, "| Action | Keys |\n|---|---|\n| Call |  |", "Keys"],
  ["a broken link", findBrokenLinks, "[A](#limits), [B](docs/accuracy.md#nothing)", "docs/accuracy.md#nothing"],
  ["the path of a missing file", findMissingFiles, "`src/cli/` and `src/nothing.ts`", "src/nothing.ts"],
  ["the path of a missing module", findMissingFiles, "`io/svg/` and `io/nothing.ts`", "src/io/nothing.ts"],
])("no page has %s", (_, find, example, fault) => {
  expect(find(example, "README.md")).toEqual([fault]);
  expect(pages.flatMap((page) => find(readText(page), page).map((found) => `${page}: ${found}`))).toEqual([]);
});
