import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../scripts/lib/processes.mjs";

export const readText = (path: string): string => readFileSync(join(root, path), "utf8");

/** The guides, in reading order. */
export const guides: readonly string[] = [
  "getting-started",
  "drawing",
  "importing",
  "traffic",
  "analysis",
  "what-if",
  "sharing",
  "interviews",
  "automation",
  "accuracy",
].map((name) => `docs/${name}.md`);

const listMarkdown = (folder: string): readonly string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".md"))
    .map((path) => `${folder}/${path.replaceAll("\\", "/")}`)
    .sort();

export const referencePages: readonly string[] = listMarkdown("docs/reference");

/** The pages that the app shows. With README.md, they are the user docs. */
export const manualPages: readonly string[] = ["docs/README.md", ...guides, ...referencePages, "docs/upgrading.md"];

/** The pages in `docs/`, and the READMEs beside the code and the tests. */
export const allPages: readonly string[] = [
  ...listMarkdown("docs"),
  ...["src", "tests"].flatMap(listMarkdown).filter((path) => path.endsWith("/README.md")),
];

/** Throws if the file's content differs from `text`. Under `npm run docs`, writes the file instead. */
export function checkGeneratedFile(path: string, text: string): void {
  if (process.env["PLIMSOLL_DOCS"] === "write") writeFileSync(join(root, path), text);
  if (readText(path) !== text) throw new Error(`${path} is out of date. Run npm run docs.`);
}

/** Like `checkGeneratedFile`, but only for the sections between `<!-- from: NAME -->` and `<!-- end -->`. */
export function checkGeneratedSections(path: string, generate: (name: string) => string): void {
  checkGeneratedFile(
    path,
    readText(path).replace(
      /(<!-- from: (\S+) -->).*?(<!-- end -->)/gs,
      (_, start, name, end) => `${start}\n${generate(name)}\n${end}`,
    ),
  );
}

export function formatTable(header: readonly string[], rows: readonly (readonly unknown[])[]): string {
  const formatRow = (cells: readonly unknown[]) =>
    `| ${cells.map((cell) => String(cell ?? "").replaceAll("|", "\\|")).join(" | ")} |`;
  return [formatRow(header), `|${"---|".repeat(header.length)}`, ...rows.map(formatRow)].join("\n");
}

export const inlineCode = (value: unknown): string => `\`${value}\``;

export const codeBlock = (language: string, text: string): string => `\`\`\`${language}\n${text.trim()}\n\`\`\``;

export const readCodeBlocks = (path: string, language: string): readonly string[] =>
  [...readText(path).matchAll(new RegExp(`^\`\`\`${language}\n(.*?)\n\`\`\``, "gms"))].map(([, code = ""]) => code);

/** Returns the last code block above the generated section `name`, or an empty string. */
export function readCodeBlockAbove(path: string, name: string): string {
  const [above = ""] = readText(path).split(`<!-- from: ${name} -->`);
  return [...above.matchAll(/^```\w+\n(.*?)\n```/gms)].at(-1)?.[1] ?? "";
}

/** Returns the code blocks that follow a `<!-- file: NAME -->` marker, by name. */
export function readExampleFiles(path: string): Record<string, string> {
  const blocks = readText(path).matchAll(/^<!-- file: (\S+) -->\n+```\w+\n(.*?\n)```/gms);
  return Object.fromEntries([...blocks].map(([, name, content]) => [name, content]));
}
