import type { Locator } from "@playwright/test";
import { boxOf, openEmptyDesign } from "./support/canvas.ts";
import { componentNode, openTemplate, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("presentation mode steps through slides, and Escape returns to the editor", async ({ page }) => {
  await openTemplate(page, "URL shortener");
  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByRole("button", { name: "Present" }).click();
  const title = page.getByRole("region", { name: "Slide", exact: true }).getByRole("heading");
  await expect(title).toHaveText("URL shortener");
  await expect(page.getByRole("banner")).toBeHidden();
  await page.keyboard.press("ArrowRight");
  await expect(title).not.toHaveText("URL shortener");
  await page.keyboard.press("PageUp");
  await expect(title).toHaveText("URL shortener");
  await page.keyboard.press("End");
  await expect(page.getByRole("button", { name: "Next slide" })).toHaveAttribute("aria-disabled", "true");
  await page.keyboard.press("Home");
  await expect(title).toHaveText("URL shortener");
  // Pointing at a component selects it, but a presenter's keys must not edit it.
  const node = componentNode(page, "Redirect API");
  for (const keys of ["Backspace", "Delete", "b b", "Enter", "ArrowDown", "Shift+ArrowRight", "1 2 Enter"]) {
    await page.keyboard.press("Home");
    await node.click();
    await expect(page.locator(".react-flow__node.selected")).toHaveCount(1);
    for (const key of keys.split(" ")) await page.keyboard.press(key);
  }
  await expect(title).not.toHaveText("URL shortener");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("banner")).toBeVisible();
  await expect(page.getByRole("button", { name: /^Undo/ })).toBeDisabled();
  await expect(title).toHaveCount(0);
});

test("frames become slides that can be reordered by mouse and keyboard", async ({ page }) => {
  await openEmptyDesign(page);
  await page.keyboard.press("/");
  await page.keyboard.type("web -> api");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  for (const name of ["Web", "API"]) {
    const { x, y, width, height } = await boxOf(componentNode(page, name));
    await page.keyboard.press("Escape");
    await page.keyboard.press("f");
    await expect(page.locator('[data-tool="area"]')).toBeAttached();
    await page.mouse.move(x - 24, y - 40);
    await page.mouse.down();
    await page.mouse.move(x + width + 24, y + height + 24, { steps: 5 });
    await page.mouse.up();
    await page.keyboard.type(`Only ${name}`);
    await page.keyboard.press("Control+Enter");
  }
  const [web, api] = [await boxOf(componentNode(page, "Web")), await boxOf(componentNode(page, "API"))];
  const title = await boxOf(page.getByText("Only Web", { exact: true }));
  await page.mouse.move(title.x + 20, title.y + 12);
  await page.mouse.down();
  await page.mouse.move(title.x + 20, title.y + 12 + 80, { steps: 8 });
  await page.mouse.up();
  const verticalShift = async (item: Locator, before: number) => Math.round((await boxOf(item)).y - before);
  await expect.poll(() => verticalShift(componentNode(page, "Web"), web.y)).toBeGreaterThan(50);
  expect(await verticalShift(componentNode(page, "Web"), web.y)).toBe(
    await verticalShift(page.getByText("Only Web", { exact: true }), title.y),
  );
  expect(await boxOf(componentNode(page, "API"))).toEqual(api);
  await expect(page.getByRole("button", { name: "Undo: Move the frame" })).toBeVisible();
  await page.keyboard.press("Control+z");
  await expect.poll(() => boxOf(componentNode(page, "Web"))).toEqual(web);

  await runCommand(page, "Reorder slides");
  const slides = page.getByRole("list", { name: "All slides" }).getByRole("listitem");
  await expect(slides).toHaveText([/Only Web/, /Only API/]);
  const [first, second] = [await boxOf(slides.first()), await boxOf(slides.last())];
  await page.mouse.move(first.x + 12, first.y + 16);
  await page.mouse.down();
  await page.mouse.move(second.x + 12, second.y + 20, { steps: 5 });
  await page.mouse.up();
  await expect(slides).toHaveText([/Only API/, /Only Web/]);
  await slides
    .last()
    .getByRole("button", { name: /Only Web$/ })
    .first()
    .press("Alt+ArrowUp");
  await expect(slides).toHaveText([/Only Web/, /Only API/]);
});
