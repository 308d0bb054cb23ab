import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { linkTargetOf } from "#src/analysis/appearance/link-icons.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import { duplicateItems, pasteFragment } from "#src/core/design/commands/insert-copies.ts";
import { setLink } from "#src/core/design/commands/set-link.ts";
import type { Annotation, Command, Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { checkEditedDesign } from "#src/core/design/file/check-edited-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { copyFragment, printFragment, readFragment } from "#src/core/design/fragment.ts";
import { canvasItems } from "#src/core/design/queries.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { writeMermaid } from "#src/io/formats/mermaid/write.ts";
import { writeStructurizr } from "#src/io/formats/structurizr/write.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { buildReport } from "#src/io/report/build-report.ts";
import { writeHtml } from "#src/io/report/write-html.ts";
import { withoutLinks } from "#src/io/svg/draw-links.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";
import { importChart, warningsOf } from "#tests/support/io/charts.ts";
import { contextOf } from "#tests/support/io/report.ts";

const url = "https://example.com/runbook?team=a&page=2#restart";
const script = "javascript:alert(1)";

function edit<Args>(design: Design, command: Command<Args>, args: Args): Design {
  const outcome = command(design, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

const linksOf = (design: Design) => canvasItems(design).flatMap(({ link }) => link ?? []);
const svgOf = (design: Design): string => renderSvg(design, catalog, null, { theme: "light" });

const sketch = withLayout(editText(emptyDesign(), "users 100/s -> api -> postgres").design);
const plain: Design = {
  ...sketch,
  annotations: indexById<Annotation>([{ id: "note", type: "note", pinnedTo: "api", text: "Restart weekly" }]),
  views: indexById([{ id: "data", name: "Data", members: ["postgresql"] }]),
};
const linked = edit(edit(plain, setLink, { id: "api", link: url }), setLink, { id: "postgresql", link: "view:data" });
const api = required(plain.nodes.get("api"), "the API");
const unchecked: Design = { ...plain, nodes: put(plain.nodes, { ...api, link: script }) };

test("another scheme never becomes a live link", () => {
  expect(setLink(plain, { id: "api", link: script }).ok).toBe(false);
  expect(checkEditedDesign(plain, unchecked, kinds)).toHaveLength(1);
  expect(svgOf(unchecked) + writeMermaid(unchecked, catalog, null)).not.toContain("javascript");
  for (const text of [printDesignFile(unchecked), `flowchart LR\na --> b\nclick a "${script}"`]) {
    expect(linksOf(importChart(text).design)).toEqual([]);
    expect(warningsOf(text).join()).toMatch(/link.*https:/i);
  }
});

test.each([
  ["Mermaid", `flowchart LR\napi --> db\nclick api "${url}" "Runbook"\nclick db showDetails`],
  ["D2", `direction: right\napi: { link: "${url}" }\napi -> db`],
  ["PlantUML", `@startuml\ncomponent api [[${url}{Runbook}]]\ndatabase db\napi --> db\n@enduml`],
  ["a PlantUML url line", `@startuml\n[api] --> [db]\nurl of [api] is [[${url}]]\n@enduml`],
  ["C4", `@startuml\nContainer(api, "API", $link="${url}")\nContainerDb(db, "DB")\nRel(api, db)\n@enduml`],
  ["Structurizr", `workspace {\nmodel {\na = softwareSystem "API" {\nurl ${url}\n}\nb = person "B"\nb -> a\n}\n}`],
  ["a Mermaid export", writeMermaid(linked, catalog, null) ?? ""],
  ["a Structurizr export", writeStructurizr({ design: linked, report: null })],
])("imports a web link from %s", (_, text) => {
  expect(linksOf(importChart(text).design)).toEqual([url]);
});

test("links survive a file, the clipboard, a duplicate, and a proposal", () => {
  const links = linksOf(linked);
  const ids = ["api", "postgresql"];
  const args = {
    newId: (prefix: string, taken: ReadonlySet<string>) => `${prefix}-copy${taken.size}`,
    offset: { x: 0, y: 400 },
    kinds,
  };
  const fragment = required(valueOrNull(readFragment(printFragment(copyFragment(linked, ids)), kinds)), "a fragment");
  expect(linksOf(importChart(printDesignFile(linked)).design)).toEqual(links);
  expect(linksOf(edit(linked, duplicateItems, { ...args, ids }))).toEqual([...links, ...links]);
  expect(linksOf(edit(plain, pasteFragment, { ...args, fragment }))).toEqual(links);
  expect(linksOf(edit(emptyDesign(), pasteFragment, { ...args, fragment }))).toEqual([url]);

  const stored = edit(plain, saveProposal, { id: "docs", name: "Docs", proposed: linked });
  const proposal = required(stored.proposals.get("docs"), "the proposal");
  expect(linksOf(applyProposal(stored, proposal).design)).toEqual(links);
  const withoutView = applyProposal({ ...stored, views: new Map() }, proposal).design;
  expect(linkTargetOf(withoutView, "view:data")).toBeNull();
});

test.each([
  ["api", "orders"],
  ["Data", "Storage"],
])("links survive changing %s to %s in the text pane", (from, to) => {
  const design = edit(linked, setLink, { id: "note", link: url });
  const shown = showText(design).text;
  expect(shown).toContain(from);
  expect(linksOf(editText(design, shown.replaceAll(from, to)).design)).toEqual([url, "view:data", url]);
});

test("an SVG has only the web links, and a raster image has none", () => {
  const svg = svgOf(linked);
  const start = `<a class="link" href="${url.replace("&", "&amp;")}" target="_blank" rel="noopener noreferrer">`;
  expect(svg.match(/<a [^>]*>/g)).toEqual([start]);
  expect(withoutLinks(svg)).not.toContain("example.com");
});

test("an HTML report links to web pages and to its views", async () => {
  const page = await writeHtml(buildReport(contextOf(linked)));
  expect(page).toContain('<a class="link" href="https://example.com/');
  expect(page).toContain('<a class="link" href="#view-0"><title>Open view Data</title>');
  expect(page).toContain('<span id="view-0">');
});
