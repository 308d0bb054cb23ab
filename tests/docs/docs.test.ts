import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import { analyze, readDesign } from "#src/api/api.ts";
import { jsonSchema, schemaText } from "#src/io/schema/json-schema.ts";
import { contextOf } from "#tests/support/io/report.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { root } from "../../scripts/lib/processes.mjs";
import { listKeys } from "./design-file-keys.ts";
import { generatedSections } from "./generated-sections.ts";
import { checkGeneratedFile, checkGeneratedSections, formatTable, readCodeBlocks, readText } from "./pages.ts";

const pages = readdirSync(join(root, "docs"))
  .filter((name) => name.endsWith(".md") && name !== "README.md")
  .sort();

// An e2e test checks shortcuts.md, because the list of shortcuts comes from the running editor. A slow test
// checks accuracy.md.
test.each(pages.filter((page) => !["shortcuts.md", "accuracy.md"].includes(page)))(
  "the generated sections of docs/%s are current",
  (page) => {
    checkGeneratedSections(
      `docs/${page}`,
      (name) => generatedSections[name]?.() ?? expect.fail(`No generator for the section "${name}"`),
    );
  },
);

/** The user manual, by task. The contributor pages aren't part of it. */
const pagesByTask: Readonly<Record<string, readonly string[]>> = {
  Design: [
    "getting-started",
    "drawing",
    "views",
    "text-syntax",
    "importing",
    "inference",
    "machines",
    "accuracy",
    "data",
    "shards-and-replicas",
    "load-balancers",
  ],
  Analyze: [
    "analysis",
    "journeys",
    "risks",
    "what-if",
    "proposals",
    "comparison",
    "scaling",
    "simulation",
    "calibration",
    "models",
  ],
  Share: ["exports", "collaboration", "storage", "self-hosting"],
  Practice: ["interviews", "interview-review"],
  Automate: ["command-line", "json-outputs", "library", "mcp"],
  "Look up": ["components", "design-file", "shortcuts", "glossary", "performance", "upgrading"],
};
const manualPages = Object.values(pagesByTask).flatMap((names) => names.map((name) => `${name}.md`));
const contributorPages = ["architecture.md", "testing.md"];

function describePage(name: string, folder = ""): { readonly link: string; readonly summary: string } {
  const [, title, firstSentence = ""] = /^# (.*)\n+([\s\S]*?\.)\s/.exec(readText(`docs/${name}.md`)) ?? [];
  return { link: `[${title}](${folder}${name}.md)`, summary: firstSentence.replaceAll("\n", " ") };
}

test("the manual's index lists the pages by task, each with its first sentence", () => {
  const sections = Object.entries(pagesByTask).map(([task, names]) => {
    const items = names.map((name) => describePage(name)).map(({ link, summary }) => `- ${link}: ${summary}`);
    return `## ${task}\n\n${items.join("\n")}`;
  });
  checkGeneratedSections("docs/README.md", () => sections.join("\n\n"));
  expect([...manualPages, ...contributorPages].sort()).toEqual(pages);
});

function findInManual(pattern: RegExp): readonly string[] {
  return ["README.md", ...manualPages].flatMap((page) => {
    const matches = readText(`docs/${page}`).match(pattern) ?? [];
    return matches.map((match) => `${page}: ${match}`);
  });
}

test("the manual has no commit hash", () => {
  // Requires a digit and a letter, so that numbers and words such as "defaced" don't match.
  const commitHash = /\b(?=[a-f]*\d)(?=\d*[a-f])[\da-f]{7,40}\b/g;
  expect("`ce0ebc1` defaced 1000000 70cb5b32".match(commitHash)).toEqual(["ce0ebc1", "70cb5b32"]);
  expect(findInManual(commitHash)).toEqual([]);
});

test("the manual links to no contributor page, because the editor doesn't have them", () => {
  expect(findInManual(new RegExp(`\\]\\((${contributorPages.join("|")})`, "g"))).toEqual([]);
});

test("the README has the current URL shortener metrics and list of pages", async () => {
  const context = contextOf(await templateDesign("url-shortener"));
  const metrics = Object.values(headlineTiles(context.design, context.report, null)).map(
    ({ label, value, unit }) => `${label}: **${`${value} ${unit}`.trim()}**`,
  );
  const headline = `> ${formatLead(context.design, context.report)}\n>\n> ${metrics.join(" · ")}`;
  const topics = formatTable(
    ["Topic", "Pages"],
    Object.entries(pagesByTask).map(([task, names]) => [
      task,
      names.map((name) => describePage(name, "docs/").link).join(", "),
    ]),
  );
  checkGeneratedSections("README.md", (name) => (name === "topics" ? topics : headline));
});

test("the README links every page and has at most 600 words", () => {
  const readme = readText("README.md");
  expect(pages.filter((page) => !readme.includes(`(docs/${page})`))).toEqual([]);
  expect(readme.split(/\s+/).length).toBeLessThanOrEqual(600);
});

test("the published JSON Schema is current", () =>
  checkGeneratedFile("public/design.schema.json", `${schemaText()}\n`));

test("every design file key has a description", () => {
  const keys = listKeys(jsonSchema());
  expect(keys.map(({ path }) => path)).toContain("edges[].settings.timeoutMs");
  expect(
    keys.filter(({ description }) => description === "").map(({ path }) => path),
    "Describe these keys in src/io/schema/key-descriptions.ts",
  ).toEqual([]);
});

test("both example designs in docs/reference/design-file.md handle their peak load", () => {
  expect(
    readCodeBlocks("docs/reference/design-file.md", "json").map(
      (text) => Number(analyze(readDesign(text)).maxLoad) > 1,
    ),
  ).toEqual([true, true]);
});
