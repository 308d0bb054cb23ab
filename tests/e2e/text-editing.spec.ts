import type { Page } from "@playwright/test";
import { openInspectorGroup, openSection } from "./support/analysis-pane.ts";
import { openEmptyDesign } from "./support/canvas.ts";
import { componentNode, designName, savedIndicator } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { undoAll } from "./support/undo.ts";

const rationaleLabel = "Why is this component needed? Cite a metric.";

async function selectComponent(page: Page, name: string): Promise<void> {
  await page.goto("/");
  await page.getByRole("button", { name: /URL shortener/ }).click();
  await expect(savedIndicator(page)).toBeVisible();
  await componentNode(page, name).click();
}

test("a name that is still being typed survives a reload", async ({ page }) => {
  await selectComponent(page, "Redirect API");

  await test.step("a component name, after Ctrl+S", async () => {
    await page.keyboard.press("F2");
    await page.keyboard.type("Link service");
    await page.keyboard.press("Control+s");
    await page.reload();
    await expect(componentNode(page, "Link service")).toBeVisible();
    await page.keyboard.press("Control+z");
    await expect(componentNode(page, "Redirect API")).toBeVisible();
  });

  await test.step("the design name, without leaving its field", async () => {
    await designName(page).fill("Links");
    await page.reload();
    await expect(designName(page)).toHaveValue("Links");
    await designName(page).fill("");
    await designName(page).press("Escape");
    await expect(designName(page)).toHaveValue(/Redirect API/);
  });
});

test("a rationale that's still being typed survives closing the tab and going to the home page", async ({
  page,
  context,
}) => {
  await selectComponent(page, "Redirect API");
  const url = page.url();
  await openInspectorGroup(page, "Rationale");
  await page.getByLabel(rationaleLabel).fill("Without it");
  await page.getByLabel(rationaleLabel).press("End");
  await page.keyboard.type(" nobody finds a link");
  await page.close();
  const next = await context.newPage();
  await next.goto(url);
  await componentNode(next, "Redirect API").click();
  await openInspectorGroup(next, "Rationale");
  await expect(next.getByLabel(rationaleLabel)).toHaveValue("Without it nobody finds a link");
  await next.getByLabel(rationaleLabel).press("End");
  await next.keyboard.type(" again");
  await next.goto("/");
  await next.goto(url);
  await componentNode(next, "Redirect API").click();
  await openInspectorGroup(next, "Rationale");
  await expect(next.getByLabel(rationaleLabel)).toHaveValue("Without it nobody finds a link again");
});

test("notes, formatted text, and names can be edited on the canvas", async ({ page, context }) => {
  await selectComponent(page, "Redirect API");

  await test.step("an empty note leaves nothing to undo", async () => {
    const notes = page.locator(".react-flow__node-annotation");
    const before = await notes.count();
    await page.keyboard.press("n");
    await page.keyboard.press("Enter");
    await expect(page.getByLabel("Edit note")).toBeFocused();
    await expect(notes).toHaveCount(before + 1);
    await page.keyboard.press("Escape");
    await expect(notes).toHaveCount(before);
    await expect(page.getByRole("button", { name: /^Undo/ })).toBeDisabled();
  });

  await test.step("one undo removes the note and its text", async () => {
    await page.keyboard.press("n");
    await page.keyboard.press("Enter");
    await expect(page.getByLabel("Edit note")).toBeFocused();
    await page.keyboard.type("Ask the team about the cache");
    await page.keyboard.press("Escape");
    const note = page.locator(".react-flow__node").getByText("Ask the team about the cache", { exact: true });
    await expect(note).toBeVisible();
    await page.keyboard.press("Control+z");
    await expect(note).toBeHidden();
    await page.keyboard.press("Control+Shift+z");
    await expect(note).toBeVisible();
  });

  await test.step("the text editor continues lists and makes text bold", async () => {
    await undoAll(page);
    await componentNode(page, "Redirect API").click();
    await page.keyboard.press("t");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("textbox", { name: "Edit text" })).toBeFocused();
    await page.keyboard.type("1. List<T>\n");
    await page.keyboard.press("Control+b");
    await page.keyboard.type("fast");
    await expect(page.getByRole("textbox", { name: "Edit text" })).toHaveValue("1. List<T>\n2. **fast**");
    await page.keyboard.press("Escape");
    const words = page.locator(".react-flow__node-annotation.selected text");
    await expect(words).toHaveText(["1.", "List<T>", "2.", "fast"]);
    await expect(words.last()).toHaveCSS("font-weight", "600");
  });

  await undoAll(page);
  await componentNode(page, "Redirect API").click();
  await test.step("an off-screen component scrolls into view", async () => {
    await page.mouse.wheel(0, 4000);
    await expect(componentNode(page, "Redirect API")).toBeHidden();
    await page.keyboard.press("F2");
    await page.keyboard.type("Link service");
    await page.keyboard.press("Escape");
    await expect(componentNode(page, "Link service")).toBeFocused();
  });

  await test.step("composed text applies when the composition ends", async () => {
    await page.keyboard.press("Control+z");
    await expect(componentNode(page, "Redirect API")).toBeFocused();
    await page.keyboard.press("F2");
    const name = page.getByLabel("Name of Redirect API");
    const input = await context.newCDPSession(page);
    await input.send("Input.imeSetComposition", { text: "にほ", selectionStart: 2, selectionEnd: 2 });
    await expect(name).toHaveValue("にほ");
    await expect(componentNode(page, "Redirect API")).toBeVisible();
    await input.send("Input.insertText", { text: "日本" });
    await expect(componentNode(page, "日本")).toBeVisible();
    // Safari sends the key that confirms a composition after compositionend. Only keyCode 229 identifies it.
    await name.dispatchEvent("keydown", { key: "Enter", keyCode: 229 });
    await expect(name).toBeFocused();
    await page.keyboard.type("n");
    await expect(name).toHaveValue("日本n");
  });
});

test("a number applies as it's typed, and invalid input stays in its field after a reload", async ({ page }) => {
  await selectComponent(page, "Redirect API");
  const users = page.getByRole("textbox", { name: "Daily active users", exact: true });
  await openSection(page, "Capacity estimate");
  await users.fill("12");
  await users.press("End");
  await users.pressSequentially("5000");
  await expect(users).toHaveValue("125000");
  await users.pressSequentially("x");
  await page.reload();
  await openSection(page, "Capacity estimate");
  await expect(users).toHaveValue("125000x");
  await expect(page.getByText(/^Enter a number/)).toBeVisible();
  await users.fill("");
  await users.blur();
  await expect(page.getByText(/^Enter a number/)).toBeHidden();
});

test("a late frame doesn't take focus from the next text", async ({ page }) => {
  await openEmptyDesign(page);
  const editor = page.getByRole("textbox", { name: "Edit text" });
  await page.mouse.dblclick(300, 200);
  await editor.fill("First");

  // Ending an edit focuses its item in the next frame. Hold that frame back, as a busy machine does.
  const heldFrames = await page.evaluateHandle(() => {
    const callbacks: FrameRequestCallback[] = [];
    const request = window.requestAnimationFrame;
    const hold = () => Object.assign(window, { requestAnimationFrame: (each: never) => callbacks.push(each) });
    window.addEventListener("keydown", hold, { capture: true });
    window.addEventListener("keyup", () => Object.assign(window, { requestAnimationFrame: request }));
    return callbacks;
  });
  await page.keyboard.press("Escape");
  await page.mouse.dblclick(300, 400);
  await expect(editor).toBeFocused();
  await heldFrames.evaluate((callbacks) => {
    for (const callback of callbacks) callback(performance.now());
  });
  await expect(editor).toBeFocused();
});
