import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { loadKindPage } from "./load-kind-page.ts";
import { MarkdownView } from "./markdown-view.tsx";

const render = (source: string): string =>
  renderToStaticMarkup(createElement(MarkdownView, { source })).replace(/<\/?div[^>]*>/g, "");

test.each([
  ["# Title\n\nOne *line*", "<h3>Title</h3><p>One <em>line</em></p>"],
  ["1. a\n   - **b**", "<ol><li><p>a</p><ul><li><p><strong>b</strong></p></li></ul></li></ol>"],
  ["```\na | b", "<pre><code>a | b</code></pre>"],
  [
    "| a |\n|-|\n| `x\\|y` |",
    '<table><thead><tr><th scope="col">a</th></tr></thead><tbody><tr><td><code>x|y</code></td></tr></tbody></table>',
  ],
  ["[a](https://example.org)", '<p><a href="https://example.org" target="_blank" rel="noreferrer">a</a></p>'],
  ["<img src=x onerror=alert(1)>", "<p>&lt;img src=x onerror=alert(1)&gt;</p>"],
  ["[x](javascript:alert(1))", "<p>[x](javascript:alert(1))</p>"],
  ["|---|", "<p>|---|</p>"],
  ["", ""],
])("renders %j", (source, html) => {
  expect(render(source)).toBe(html);
});

test.each([...catalog.keys()])("the help page for %s has no leftover Markdown syntax", async (id) => {
  const html = render((await loadKindPage(id)) ?? "").replace(/<code>.*?<\/code>/gs, "");
  expect(html.split("<h3>").length).toBeGreaterThan(2);
  expect(html).not.toMatch(/<p>[#|]|\*\*|`/);
});
