import { readCodeBlocks, readText } from "../../docs/pages.ts";
import { answer, metricTile, openTab, paneSection, topRisks } from "../../e2e/support/analysis-pane.ts";
import { componentNodes, openEmptyDesign, settledBoxOf } from "../../e2e/support/canvas.ts";
import { captureDownload, componentNode, numberIn, renameDesign, savedIndicator } from "../../e2e/support/editor.ts";
import { button, quickAdd } from "../../e2e/support/interview.ts";
import { expect, test } from "../../e2e/support/test.ts";
import { readPdf, stripWhitespace } from "../../slow/read-pdf.ts";
import { saveScreenshot } from "../save-screenshot.ts";

const guide = "docs/getting-started.md";
const topRisk = "PostgreSQL outage takes down";

const documentedValue = (tile: string): string =>
  new RegExp(`^\\| ${tile} \\| (\\S+)`, "m").exec(readText(guide))?.[1] ?? `a row for ${tile}`;

test(guide, async ({ page }) => {
  const [sketch = "", traffic = "", correction = ""] = readCodeBlocks(guide, "text");

  await test.step("sketch a design, and add traffic", async () => {
    await openEmptyDesign(page);
    await quickAdd(page, sketch);
    await expect(componentNodes(page)).toHaveCount(6);
    await renameDesign(page, "Shop");
    await quickAdd(page, traffic);
    await expect(answer(page)).toContainText("Stripe is overloaded: it gets 300/s, and its quota is 100");
    await expect(page.getByRole("button", { name: /^Apply/ }).first()).toBeVisible();
    await expect(page.getByRole("button", { name: /assumptions, \d questions?$/ })).toBeVisible();
    await expect(paneSection(page, "Top risks")).toContainText(topRisk);
    await expect(savedIndicator(page)).toBeVisible();
    await settledBoxOf(componentNode(page, "Stripe"));
    await saveScreenshot(page, "getting-started");
  });

  await test.step("correct a guess", async () => {
    await quickAdd(page, correction);
    await expect(answer(page)).toContainText(/Handles 3,000\sreq\/s/);
    for (const tile of ["Max throughput", "p99 latency", "Availability", "Monthly cost"] as const) {
      await expect(metricTile(page, tile)).toContainText(documentedValue(tile));
    }
  });

  await test.step("fix a risk", async () => {
    const availability = await numberIn(metricTile(page, "Availability"));
    const cost = await numberIn(metricTile(page, "Monthly cost"));
    const risk = topRisks(page).first();
    await expect(risk).toContainText(topRisk);
    await risk.click();
    await page.getByRole("article", { name: topRisk }).getByRole("button", { name: "Apply fix" }).click();
    await expect(componentNode(page, "PostgreSQL")).toContainText("standby");
    await openTab(page, "Overview");
    await expect(paneSection(page, "Top risks")).not.toContainText(topRisk);
    await expect.poll(() => numberIn(metricTile(page, "Availability"))).toBeGreaterThan(availability);
    await expect.poll(() => numberIn(metricTile(page, "Monthly cost"))).toBeGreaterThan(cost);
  });

  await test.step("export the result", async () => {
    await button(page, "Share").click();
    await page.getByRole("tab", { name: /^Image/ }).click();
    const image = await captureDownload(page, () => button(page, "Download PNG").click());
    expect(image.name).toMatch(/\.png$/);
    await page.evaluate(() => {
      window.print = () => document.body.setAttribute("data-printed", "");
    });
    await page.getByRole("tab", { name: /^Report/ }).click();
    await button(page, "Print or save as PDF").click();
    await expect(page.locator("body")).toHaveAttribute("data-printed");
    const { pages } = await readPdf(await page.pdf({ preferCSSPageSize: true }));
    expect(stripWhitespace(pages.join(""))).toContain(stripWhitespace("Handles 3,000 req/s"));
  });
});
