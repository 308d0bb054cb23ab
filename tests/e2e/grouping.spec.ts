import { boxOf, drag, openEmptyDesign } from "./support/canvas.ts";
import { findOrDo, part } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("Ctrl+G and Enter repeat the container that was chosen last, and its name is open at once", async ({ page }) => {
  await openEmptyDesign(page);
  await page.keyboard.press("/");
  await page.keyboard.type("web->api");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  for (const [key, name] of [
    ["z", "One"],
    ["Enter", "Two"],
  ] as const) {
    await page.keyboard.press("Control+a");
    await page.keyboard.press("Control+g");
    await expect(page.getByRole("menu", { name: "Put round the selection" })).toBeFocused();
    await page.keyboard.press(key);
    await expect(page.getByLabel("Name of Zone", { exact: true })).toBeFocused();
    await page.keyboard.type(name);
    await page.keyboard.press("Enter");
    await expect(page.getByRole("group", { name: new RegExp(`^${name}, .*zone with`) })).toBeFocused();
  }
});

test("Ctrl+G, R groups three components in a region, and ungrouping moves nothing", async ({ page }) => {
  await openEmptyDesign(page);
  await page.keyboard.press("/");
  await page.keyboard.type("web->api->pg");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  const names = ["Web", "API", "PostgreSQL"];
  // From each other: a view that is too small for the region moves.
  const places = async () => {
    const boxes = await Promise.all(names.map((name) => boxOf(part(page, name))));
    return boxes.map(({ x, y }) => [Math.round(x - (boxes[0]?.x ?? 0)), Math.round(y - (boxes[0]?.y ?? 0))]);
  };
  await expect(part(page, "PostgreSQL")).toBeVisible();
  const before = await places();
  await part(page, "Web").click();
  for (const name of names.slice(1)) await part(page, name).click({ modifiers: ["Shift"] });
  await page.keyboard.press("Control+g");
  await page.keyboard.press("r");
  await page.keyboard.type("EU");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("group", { name: /^EU, region with 3 parts/ })).toBeVisible();
  expect(await places()).toEqual(before);

  // A part that is pulled out leaves.
  await drag(page, part(page, "Web"), { by: { x: 0, y: -180 } });
  await expect(page.getByRole("group", { name: /^EU, region with 2 parts/ })).toBeVisible();
  await page.keyboard.press("Control+z");
  await page.getByRole("group", { name: /^EU, region with 3 parts/ }).focus();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Control+Shift+g");
  await expect(page.getByRole("group", { name: /^EU/ })).toHaveCount(0);
  expect(await places()).toEqual(before);

  // A box that is drawn round parts takes them in, and its name says what it is.
  const [from, to] = [await boxOf(part(page, "API")), await boxOf(part(page, "PostgreSQL"))];
  await page.keyboard.press("Escape");
  await page.keyboard.press("r");
  await expect(page.locator('[data-tool="area"]')).toBeAttached();
  await page.mouse.move(from.x - 30, from.y - 50);
  await page.mouse.down();
  await page.mouse.move(to.x + to.width + 30, to.y + to.height + 30, { steps: 6 });
  await page.mouse.up();
  await page.keyboard.type("eu-west");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("group", { name: /^eu-west, region with 2 parts/ })).toBeFocused();
  expect(await places()).toEqual(before);

  // A double click on its rim makes it as large as its contents need.
  const region = await boxOf(page.getByRole("group", { name: /^eu-west, region/ }));
  await page.mouse.dblclick(region.x + region.width / 3, region.y + region.height - 1);
  await expect(page.getByRole("button", { name: "Undo: Fit eu-west to its contents" })).toBeVisible();
  expect(await places()).toEqual(before);

  // Its colour goes from one part to another.
  await part(page, "API").click();
  await findOrDo(page, "highlight in violet");
  await page.keyboard.press("Control+Alt+c");
  await part(page, "Web").click();
  await page.keyboard.press("Control+Alt+v");
  await expect(page.getByRole("button", { name: "Undo: Paste colour to 1 part" })).toBeVisible();
});
