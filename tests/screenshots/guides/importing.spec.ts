import { readCodeBlocks } from "../../docs/pages.ts";
import { answer, metricTile, openTab } from "../../e2e/support/analysis-pane.ts";
import { componentNodes, openEmptyDesign, settledBoxOf } from "../../e2e/support/canvas.ts";
import { componentNode, dropFile, renameDesign, savedIndicator } from "../../e2e/support/editor.ts";
import { button } from "../../e2e/support/interview.ts";
import { expect, test } from "../../e2e/support/test.ts";
import { saveScreenshot } from "../save-screenshot.ts";

const guide = "docs/importing.md";

test(guide, async ({ page }) => {
  const [sketch = "", details = ""] = readCodeBlocks(guide, "text");
  const [compose = ""] = readCodeBlocks(guide, "yaml");
  const preview = page.getByRole("dialog", { name: /^Import / });

  await test.step("type a design, and add details", async () => {
    const editor = page.getByRole("textbox", { name: "Design text" });
    await openEmptyDesign(page);
    await button(page, "Text").click();
    await expect(editor).toBeFocused();
    await page.keyboard.insertText(`${sketch}\n`);
    await expect(componentNodes(page)).toHaveCount(5);
    await expect(answer(page)).toContainText(/Handles 1,000\sreq\/s/);
    await page.keyboard.insertText(`${details}\n`);
    await expect(componentNodes(page)).toHaveCount(7);
    await expect(editor.getByRole("button", { name: /^Guess: .*on miss/ })).toBeVisible();
    // Between two panes, the cards are too small to read.
    await button(page, "Analyze").click();
    await page.keyboard.press("Shift+1");
    await renameDesign(page, "Ticket shop");
    await editor.focus();
    await expect(savedIndicator(page)).toBeVisible();
    await settledBoxOf(componentNode(page, "API"));
    await saveScreenshot(page, "importing");
    await button(page, "Analyze").click();
  });

  await test.step("import a Compose file", async () => {
    await button(page, "All designs").click();
    await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
    await dropFile(page, "compose.yaml", compose);
    await expect(preview).toContainText("Peak traffic");
    await page.getByLabel("Peak requests per second").fill("1000");
    await expect(preview.getByRole("region", { name: "Found" })).toBeVisible();
    await button(preview, "Import 5 components").click();
  });

  await test.step("confirm the flow and the capacity", async () => {
    await expect(await openTab(page, "Assumptions")).toContainText("The flow is guessed");
    await button(page, "Confirm the flow as shown").click();
    await openTab(page, "Overview");
    await expect(answer(page)).toContainText("api is the first limit");
    await answer(page).getByRole("textbox").fill("1600");
    await page.keyboard.press("Enter");
    await expect(metricTile(page, "Max throughput")).toContainText("1,600");
  });

  await test.step("update the design", async () => {
    await dropFile(page, "compose.yaml", compose.replace("replicas: 2", "replicas: 4"));
    await expect(preview.getByRole("radio", { name: "Update this design" })).toBeChecked();
    await expect(preview.getByRole("region", { name: "Changes" })).toContainText(/4\sinstances/);
    await button(preview, "Update design").click();
    await expect(metricTile(page, "Max throughput")).toContainText("3,200");
  });
});
