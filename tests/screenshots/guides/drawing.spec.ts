import type { Page } from "@playwright/test";
import type { Position } from "#src/core/design/document.ts";
import { readCodeBlocks } from "../../docs/pages.ts";
import { boxOf, componentNodes, openEmptyDesign, settledBoxOf } from "../../e2e/support/canvas.ts";
import { pointOn } from "../../e2e/support/connections.ts";
import { componentNode, renameDesign, runCommand, savedIndicator } from "../../e2e/support/editor.ts";
import { button, quickAdd } from "../../e2e/support/interview.ts";
import { dragBetween, drawBox, setStyle } from "../../e2e/support/style.ts";
import { expect, test } from "../../e2e/support/test.ts";
import { saveScreenshot } from "../save-screenshot.ts";

const guide = "docs/drawing.md";

const requestSteps = [
  "Browser to CloudFront",
  "CloudFront to ALB",
  "ALB to Photo API",
  "Photo API to Amazon S3",
  "Photo API to DynamoDB",
];
const backgroundSteps = ["Photo API to Amazon SQS", "Amazon SQS to Resize Lambda", "Resize Lambda to Amazon S3"];

type Box = Awaited<ReturnType<typeof boxOf>>;

const centerOf = ({ x, y, width, height }: Box): Position => ({ x: x + width / 2, y: y + height / 2 });

async function clickConnection(page: Page, name: string): Promise<void> {
  const { x, y } = await pointOn(page.getByRole("group", { name: new RegExp(`^${name}`) }));
  await page.mouse.click(x, y);
}

test(guide, async ({ page }) => {
  const [sketch = ""] = readCodeBlocks(guide, "text");
  const tabs = page.getByRole("tablist", { name: "Views" }).getByRole("tab");

  await test.step("add and connect components", async () => {
    await openEmptyDesign(page);
    await quickAdd(page, sketch);
    const browser = await settledBoxOf(componentNode(page, "Browser"));
    const palette = page.getByRole("complementary", { name: "Component palette" });
    const item = centerOf(await boxOf(button(palette, "Client")));
    await dragBetween(page, item, centerOf({ ...browser, y: browser.y + 128 }));
    await expect(page.getByRole("textbox", { name: "Name of Client" })).toBeFocused();
    await page.keyboard.type("Mobile app\n");
    const app = await settledBoxOf(componentNode(page, "Mobile app"));
    const cdn = await boxOf(componentNode(page, "CloudFront"));
    await page.keyboard.press("Escape");
    await componentNode(page, "Mobile app").hover();
    const dot = { x: app.x + app.width + 10, y: app.y + app.height / 2 };
    await dragBetween(page, dot, centerOf(cdn));
    await expect(page.getByRole("group", { name: /^Mobile app to CloudFront/ })).toBeAttached();
    await componentNode(page, "Mobile app").click();
    await componentNode(page, "Browser").click({ modifiers: ["Shift"] });
    await runCommand(page, "Align left");
    await page.keyboard.press("Escape");
  });

  await test.step("put components in a container", async () => {
    const names = ["ALB", "Photo API", "DynamoDB", "Amazon S3", "Amazon SQS", "Resize Lambda"];
    const boxes = await Promise.all(names.map((name) => boxOf(componentNode(page, name))));
    const left = Math.min(...boxes.map(({ x }) => x));
    const top = Math.min(...boxes.map(({ y }) => y));
    const right = Math.max(...boxes.map(({ x, width }) => x + width));
    const bottom = Math.max(...boxes.map(({ y, height }) => y + height));
    await drawBox(page, "Region", { x: left - 30, y: top - 40 }, { x: right + 30, y: bottom + 30 }, "us-east-1");
  });

  await test.step("style the diagram", async () => {
    for (const name of backgroundSteps) {
      await page.keyboard.press("Escape");
      await clickConnection(page, name);
      await setStyle(page, "Color", "Orange");
    }
    await componentNode(page, "Photo API").click();
    await runCommand(page, "Edit description");
    await page.getByRole("textbox", { name: "Edit description" }).fill("Checks and stores uploads");
    await page.keyboard.press("Escape");
    await expect(componentNode(page, "Photo API")).toContainText("Checks and stores uploads");
    await page.keyboard.press("Escape");
    const browser = await boxOf(componentNode(page, "Browser"));
    await page.mouse.dblclick(browser.x, browser.y - 150);
    await page.getByRole("textbox", { name: "Edit text" }).fill("# Photo upload");
    await page.keyboard.press("Escape");
  });

  await test.step("number the steps", async () => {
    await runCommand(page, "Number steps");
    const bar = page.getByRole("region", { name: "Number steps" });
    await expect(bar).toBeVisible();
    for (const name of [...requestSteps, ...backgroundSteps]) await clickConnection(page, name);
    await button(bar, "Done").click();
    await expect(page.locator("[data-step-of]")).toHaveCount(8);
  });

  await test.step("add a view", async () => {
    await componentNode(page, "Amazon SQS").click();
    for (const name of ["Resize Lambda", "Amazon S3"]) await componentNode(page, name).click({ modifiers: ["Shift"] });
    await runCommand(page, "New view: Selection");
    await expect(componentNodes(page)).toHaveCount(3);
    await tabs.last().dblclick();
    await page.keyboard.type("Thumbnails\n");
    await expect(tabs).toHaveText(["Everything", "Thumbnails"]);
    await tabs.first().click();
    await expect(componentNodes(page)).toHaveCount(9);
    await renameDesign(page, "Photo upload");
    await page.getByRole("button", { name: "Zoom to fit" }).click();
    await page.locator(".react-flow__pane").click({ position: { x: 600, y: 20 } });
    await settledBoxOf(componentNode(page, "Photo API"));
    await page.keyboard.press("Control+0");
    await expect(savedIndicator(page)).toBeVisible();
    await settledBoxOf(componentNode(page, "Photo API"));
    await saveScreenshot(page, "drawing");
  });

  await test.step("present and export the diagram", async () => {
    const title = page.getByRole("region", { name: "Slide", exact: true }).getByRole("heading");
    await page.keyboard.press("Alt+z");
    await expect(title).toBeVisible();
    await page.keyboard.press("ArrowRight");
    await expect(title).toHaveText("Thumbnails");
    await page.keyboard.press("Escape");
    await button(page, "Share").click();
    await page.getByRole("tab", { name: /^Image/ }).click();
    await page.getByRole("combobox", { name: "View to export" }).selectOption("All views");
    await expect(button(page, "Save as PDF")).toBeEnabled();
  });
});
