import { readCodeBlocks, readText } from "../../docs/pages.ts";
import { answer, metricTile, openTab, paneSection } from "../../e2e/support/analysis-pane.ts";
import { openEmptyDesign, settledBoxOf } from "../../e2e/support/canvas.ts";
import { componentNode, renameDesign, savedIndicator } from "../../e2e/support/editor.ts";
import { quickAdd } from "../../e2e/support/interview.ts";
import { expect, test } from "../../e2e/support/test.ts";
import { saveScreenshot } from "../save-screenshot.ts";

const guide = "docs/analysis.md";

/** Returns `text` after checking that the guide has it. */
function quoted(text: string): string {
  expect(readText(guide).replaceAll(/\s/g, " ")).toContain(text);
  return text;
}

test(guide, async ({ page }) => {
  const [sketch = ""] = readCodeBlocks(guide, "text");

  await test.step("find the first limit", async () => {
    await openEmptyDesign(page);
    await renameDesign(page, "Shop");
    await quickAdd(page, sketch);
    await expect(answer(page)).toContainText(quoted("Shop API is the first limit, at 2.6× this load"));
    await expect(metricTile(page, "Availability")).toContainText(quoted("99.967%"));
    await openTab(page, "Performance");
    await expect(paneSection(page, "Limits")).toContainText("Shop API");
    await openTab(page, "Overview");
  });

  await test.step("see where the time goes", async () => {
    const journeys = paneSection(page, "Journeys");
    const stripeIsSlowest = /Stripe[^,]*, the slowest step/;
    await metricTile(page, "p99 latency").click();
    await expect(journeys).toContainText("Mean of the slowest 1%");
    await expect(journeys).toContainText(stripeIsSlowest);
    await journeys.getByRole("radio", { name: "Average" }).click();
    await expect(journeys).not.toContainText("Mean of the slowest 1%");
    await expect(journeys).toContainText(stripeIsSlowest);
    await page.getByRole("button", { name: "Deselect journey" }).click();
  });

  await test.step("fix an overload", async () => {
    await quickAdd(page, quoted("shoppers reads 10k/s"));
    await expect(answer(page)).toContainText(quoted("20% of requests fail."));
    await expect(componentNode(page, "Shop API")).toContainText(quoted("125%"));
    await expect(page.getByRole("button", { name: quoted("1 other fix") })).toBeVisible();
    await expect(page.getByRole("button", { name: /assumptions, \d questions$/ })).toBeVisible();
    await expect(savedIndicator(page)).toBeVisible();
    await settledBoxOf(componentNode(page, "Shop API"));
    await saveScreenshot(page, "analysis");
    await page
      .getByRole("button", { name: /^Apply/ })
      .first()
      .click();
    await expect(answer(page)).toContainText(quoted("at 1.5× this load"));
  });

  await test.step("remove a risk", async () => {
    await openTab(page, "Risks");
    await paneSection(page, "Risks by severity")
      .getByRole("button", { name: quoted("PostgreSQL outage takes down") })
      .click();
    await expect(page.getByRole("button", { name: "Accept risk" })).toBeVisible();
    await page.getByRole("button", { name: "Apply fix" }).click();
    await expect(paneSection(page, "Availability")).toContainText(quoted("99.987%"));
    await expect(paneSection(page, "Availability").getByRole("row").nth(1)).toContainText("Stripe");
  });

  await test.step("read the bill", async () => {
    await openTab(page, "Cost");
    await expect(paneSection(page, "Cost by component")).toContainText(quoted("$1,120"));
    await expect(paneSection(page, "Prices")).toBeVisible();
  });

  await test.step("check an SLO", async () => {
    await quickAdd(page, quoted("shoppers p99 < 500ms"));
    await openTab(page, "Overview");
    await expect(answer(page)).toContainText(quoted("Misses 1 of 2 SLOs"));
  });
});
