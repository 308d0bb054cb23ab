import { sampleOf } from "../support/sample-size.ts";
import { answer } from "./support/analysis-pane.ts";
import { openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/** Finds text that's crossed by a connection, overlaps another element, or is truncated. Runs in the page. */
function findLayoutProblems(): readonly string[] {
  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const labels = all(".react-flow__edgelabel-renderer > div");
  const badges = all(".react-flow__node-container span:not([hidden]), .react-flow__node [data-severity]");
  const components = all(".react-flow__node-component");
  const edgePoints = all(".react-flow__edge").map((edge) => {
    const path = edge.querySelector("path");
    const matrix = path?.getScreenCTM();
    if (!path || !matrix) return [];
    const length = Math.floor(path.getTotalLength() / 4) - 1;
    return Array.from({ length }, (_, step) => path.getPointAtLength(4 * step + 4).matrixTransform(matrix));
  });
  const problems = labels.length * edgePoints.length === 0 ? ["nothing to measure"] : [];
  const items = [...labels, ...badges, ...components].map((element) => ({
    thing: element,
    box: element.getBoundingClientRect(),
  }));
  for (const { thing: element, box } of items) {
    const isLabel = labels.includes(element);
    const crossingEdges = edgePoints.filter((points) =>
      points.some(({ x, y }) => x > box.left && x < box.right && y > box.top && y < box.bottom),
    );
    // A label is expected to overlap its own connection.
    if (crossingEdges.length > (isLabel ? 1 : 0)) problems.push(`a connection crosses ${element.textContent}`);
    const overlapping = items.filter(
      ({ box: { left, right, top, bottom } }) =>
        left < box.right && right > box.left && top < box.bottom && bottom > box.top,
    );
    if (isLabel && overlapping.length > 1) problems.push(`${element.textContent} overlaps another element`);
  }
  for (const span of all(".react-flow__node span"))
    if (getComputedStyle(span).textOverflow === "ellipsis" && span.scrollWidth > span.clientWidth)
      problems.push(`${span.textContent} is truncated`);
  return problems;
}

// Unit tests in src/io/templates check every template's geometry. This test checks that the densest ones render to
// match.
const titles = ["Microservices platform", "URL shortener", "Three-tier web application in two zones"];
for (const title of sampleOf(titles, 3)) {
  test(`${title} opens at full detail with no overlapping or truncated labels`, async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    await openTemplate(page, title);
    await expect(answer(page)).toContainText("Handles");
    await expect(page.getByRole("region", { name: "Canvas" })).toHaveAttribute("data-size", "whole");
    await expect.poll(() => page.evaluate(findLayoutProblems)).toEqual([]);
  });
}
