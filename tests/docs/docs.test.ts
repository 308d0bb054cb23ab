import { posix } from "node:path";
import { expect, test } from "vitest";
import { headlineTiles } from "#src/analysis/metrics/headline-tiles.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import { analyze, readDesign } from "#src/api/api.ts";
import { required } from "#src/core/util/required.ts";
import { jsonSchema, schemaText } from "#src/io/schema/json-schema.ts";
import { contextOf } from "#tests/support/io/report.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { listKeys } from "./design-file-keys.ts";
import {
  allPages,
  checkGeneratedFile,
  checkGeneratedSections,
  formatTable,
  guides,
  manualPages,
  readCodeBlocks,
  readText,
  referencePages,
} from "./pages.ts";

const contributorPages = ["docs/architecture.md", "docs/testing.md"];

const countWords = (path: string): number => readText(path).trim().split(/\s+/).length;

/** Returns a link to the page from `folder`, and the page's first sentence. */
function describePage(path: string, folder: string): readonly [link: string, summary: string] {
  const [, title, firstSentence = ""] = /^# (.*)\n+([\s\S]*?\.)\s/.exec(readText(path)) ?? [];
  return [`[${title}](${posix.relative(folder, path)})`, firstSentence.replaceAll("\n", " ")];
}

test("the manual's index lists every page with its first sentence", () => {
  const pagesBySection: Record<string, readonly string[]> = { guides, reference: referencePages };
  checkGeneratedSections("docs/README.md", (section) => {
    const marker = section === "guides" ? "1." : "-";
    const items = required(pagesBySection[section], section).map((page) => describePage(page, "docs").join(": "));
    return items.map((item) => `${marker} ${item}`).join("\n");
  });
  expect([...manualPages, ...contributorPages].sort()).toEqual(allPages.filter((page) => page.startsWith("docs/")));
});

test.each(guides)("%s has an example, one image, and at most 1,500 words", (guide) => {
  expect(readText(guide)).toMatch(/^```\w+$/m);
  expect(readText(guide).match(/^!\[.+\]\(.+\)$/gm)).toHaveLength(1);
  expect(countWords(guide)).toBeLessThanOrEqual(1500);
});

function findIn(pages: readonly string[], pattern: RegExp): readonly string[] {
  return pages.flatMap((page) => (readText(page).match(pattern) ?? []).map((match) => `${page}: ${match}`));
}

test("the manual has no commit hash", () => {
  // Requires a digit and a letter, so that numbers and words such as "defaced" don't match.
  const commitHash = /\b(?=[a-f]*\d)(?=\d*[a-f])[\da-f]{7,40}\b/g;
  expect("`ce0ebc1` defaced 1000000 70cb5b32".match(commitHash)).toEqual(["ce0ebc1", "70cb5b32"]);
  expect(findIn(manualPages, commitHash)).toEqual([]);
});

test("no page describes how an earlier release behaved", () => {
  const history =
    /\b(?:(?:since|new in|before|until) (?:version |release )?1\.[01]\b(?![\d×%])|formerly|ha(?:s|ve) since)/gi;
  expect("New in 1.1. Limits have since grown until 1.1× load.".match(history)).toEqual(["New in 1.1", "have since"]);
  // The upgrade steps depend on the release that the reader has.
  const pages = allPages.filter((page) => page !== "docs/upgrading.md");
  expect(findIn(["README.md", ...pages], history)).toEqual([]);
});

test("the README has the current URL shortener metrics and list of guides", async () => {
  const context = contextOf(await templateDesign("url-shortener"));
  const metrics = Object.values(headlineTiles(context.design, context.report, null)).map(
    ({ label, value, unit }) => `${label}: **${`${value} ${unit}`.trim()}**`,
  );
  const headline = `> ${formatLead(context.design, context.report)}\n>\n> ${metrics.join(" · ")}`;
  const guideRows = guides.map((guide) => describePage(guide, "."));
  const guideTable = formatTable(["Guide", "Task"], guideRows);
  checkGeneratedSections("README.md", (name) => (name === "guides" ? guideTable : headline));
});

test("the README has at most 600 words", () => {
  expect(countWords("README.md")).toBeLessThanOrEqual(600);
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
