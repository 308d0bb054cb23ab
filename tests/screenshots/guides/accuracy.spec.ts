import { readCodeBlocks, readExampleFiles, readText } from "../../docs/pages.ts";
import { metricTile, paneSection } from "../../e2e/support/analysis-pane.ts";
import { openEmptyDesign } from "../../e2e/support/canvas.ts";
import { runCommand } from "../../e2e/support/editor.ts";
import { quickAdd } from "../../e2e/support/interview.ts";
import { expect, test } from "../../e2e/support/test.ts";
import { saveScreenshot } from "../save-screenshot.ts";

const guide = "docs/accuracy.md";

function documentedThroughput(row: string): string {
  return new RegExp(`^\\| ${row} \\| ([\\d,]+)`, "m").exec(readText(guide))?.[1] ?? `a row for ${row}`;
}

test(guide, async ({ page }) => {
  const tile = metricTile(page, "Max throughput");

  await test.step("read a likely range", async () => {
    await openEmptyDesign(page);
    await quickAdd(page, readCodeBlocks(guide, "text").join("\n"));
    await expect(tile).toContainText(documentedThroughput("Default capacity"));
    await expect(tile).toContainText(/\d to \d/);
  });

  await test.step("find what to measure next", async () => {
    await runCommand(page, "Show assumptions");
    await expect(paneSection(page, "Uncertain inputs")).toContainText("API capacity per instance");
    await saveScreenshot(page, "accuracy");
  });

  await test.step("calibrate from a load test", async () => {
    await paneSection(page, "Uncertain inputs")
      .getByRole("button", { name: /^Calibrate/ })
      .first()
      .click();
    const files = Object.entries(readExampleFiles(guide)).map(([name, text]) => ({
      name,
      mimeType: "text/plain",
      buffer: Buffer.from(text),
    }));
    const chooser = page.waitForEvent("filechooser");
    await page.getByRole("button", { name: "Open result files" }).click();
    await (await chooser).setFiles(files);
    await expect(page.getByRole("dialog").getByRole("row", { name: /p50/ }).first()).toBeVisible();
    await page.getByRole("dialog").getByRole("button", { name: "Apply" }).click();
    await page.getByRole("button", { name: "Close inspector" }).click();
    await page.getByRole("button", { name: "Back", exact: true }).click();
    await expect(tile).toContainText(documentedThroughput("Calibrated"));
  });
});
