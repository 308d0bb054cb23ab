import type { Locator, Page } from "@playwright/test";
import { addComponent, boxOf, componentNodes, drag, openEmptyDesign, pasteText } from "./support/canvas.ts";
import { captureDownload, componentNode, designName, openTemplate, utilization } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

// Reduced motion makes viewport changes instant.
test.use({ contextOptions: { reducedMotion: "reduce" } });

async function expectInView(page: Page, locator: Locator): Promise<void> {
  const frame = await boxOf(page.getByRole("region", { name: "Canvas" }));
  await expect(async () => {
    const box = await boxOf(locator);
    expect(box.x).toBeGreaterThanOrEqual(frame.x);
    expect(box.y).toBeGreaterThanOrEqual(frame.y);
    expect(box.x + box.width).toBeLessThanOrEqual(frame.x + frame.width);
    expect(box.y + box.height).toBeLessThanOrEqual(frame.y + frame.height);
  }).toPass();
}

test("a pasted design fills an empty design, or adds its components to the visible area of another", async ({
  page,
}) => {
  await openTemplate(page);
  const file = await captureDownload(page, () => page.keyboard.press("Control+Shift+S"));
  const text = file.bytes.toString("utf8");

  await openEmptyDesign(page);
  await pasteText(page, text);
  await expect(designName(page)).toHaveValue("URL shortener");
  // The pasted design includes its traffic, so the components have metrics.
  await expect.poll(() => utilization(page, "Redirect API")).toBeGreaterThan(0);
  const count = await componentNodes(page).count();
  await expectInView(page, componentNode(page, "Browsers"));

  await openEmptyDesign(page);
  await addComponent(page, "cdn");
  await expect(componentNode(page, "CDN")).toBeFocused();
  // Pan away from the original position of the copied components.
  await page.keyboard.down("Space");
  await drag(page, componentNode(page, "CDN"), { by: { x: -300, y: 200 } });
  await page.keyboard.up("Space");
  await pasteText(page, text);
  await expect(page.getByText(/^Pasted the components and traffic of URL shortener, but not its/)).toBeVisible();
  await expectInView(page, componentNode(page, "Browsers"));
  await page.getByRole("button", { name: "Open as new design" }).click();
  await expect(designName(page)).toHaveValue("URL shortener");
  await expect(componentNodes(page)).toHaveCount(count);
});

test("pasted plain text becomes a text item or a note at the pointer", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("plain text", async () => {
    await page.mouse.move(420, 240);
    await pasteText(page, "No seat is sold twice");
    await expect(page.locator(".react-flow__node-annotation")).toBeFocused();
    const text = page.getByRole("group", { name: "Text: No seat is sold twice" });
    await expect(text).toBeVisible();
    const { x, y, width, height } = await boxOf(text);
    expect(Math.abs(x + width / 2 - 420)).toBeLessThan(10);
    expect(Math.abs(y + height / 2 - 240)).toBeLessThan(10);
    await pasteText(page, "{ web }\napi\npg");
    const note = page.getByRole("group", { name: /^Note: \{ web \}/ });
    await expect(note).toBeVisible();
    expect((await boxOf(note)).y).toBeGreaterThan(y + height);
    // The "-" key starts a connection, which a note can't have.
    await page.keyboard.press("-");
    await expect(page.getByText("Select a component first.")).toBeVisible();
  });

  await test.step("text syntax pasted with Shift", async () => {
    await page.keyboard.press("Control+Shift+V");
    await pasteText(page, "web -> api -> pg");
    await expect(page.getByRole("group", { name: "Text: web -> api -> pg" })).toBeVisible();
    await expect(componentNodes(page)).toHaveCount(0);
  });

  await test.step("terminal colors don't become part of a name, on the canvas or in quick add", async () => {
    const colored = "web -> \u001b[32mapi\u001b[0m\napi -> pg";
    await page.keyboard.press("Escape");
    await pasteText(page, colored);
    await expect(componentNodes(page)).toHaveCount(3);
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.evaluate((text) => navigator.clipboard.writeText(text), colored);
    const quickAdd = page.getByRole("textbox", { name: "Quick add" });
    await quickAdd.fill("users -> ");
    await quickAdd.press("Control+v");
    await expect(quickAdd).toHaveValue("users -> web -> api\napi -> pg");
  });
});
