import { boxOf, componentNodes, drag, openEmptyDesign, pasteText } from "./support/canvas.ts";
import { componentNode, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign } from "./support/undo.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

test("components can be grouped by keyboard, by a drawn box, and by similarity", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("Ctrl+G, R groups three components in a region, and ungrouping moves nothing", async () => {
    await page.keyboard.press("/");
    await page.keyboard.type("web->api->pg");
    await page.keyboard.press("Enter");
    await page.keyboard.press("Escape");
    const names = ["Web", "API", "PostgreSQL"];
    // Compare relative positions, because the viewport moves if the region doesn't fit.
    const relativePositions = async () => {
      const boxes = await Promise.all(names.map((name) => boxOf(componentNode(page, name))));
      return boxes.map(({ x, y }) => [Math.round(x - (boxes[0]?.x ?? 0)), Math.round(y - (boxes[0]?.y ?? 0))]);
    };
    await expect(componentNode(page, "PostgreSQL")).toBeVisible();
    const before = await relativePositions();
    await componentNode(page, "Web").click();
    for (const name of names.slice(1)) await componentNode(page, name).click({ modifiers: ["Shift"] });
    await page.keyboard.press("Control+g");
    await page.keyboard.press("r");
    await page.keyboard.type("EU");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("group", { name: /^EU, region with 3 components/ })).toBeVisible();
    expect(await relativePositions()).toEqual(before);

    await drag(page, componentNode(page, "Web"), { by: { x: 0, y: -180 } });
    await expect(page.getByRole("group", { name: /^EU, region with 2 components/ })).toBeVisible();
    await page.keyboard.press("Control+z");
    await page.getByRole("group", { name: /^EU, region with 3 components/ }).focus();
    await page.keyboard.press("Enter");
    await page.keyboard.press("Control+Shift+g");
    await expect(page.getByRole("group", { name: /^EU/ })).toHaveCount(0);
    expect(await relativePositions()).toEqual(before);

    // Drawing a box around components groups them, and the name determines the container type.
    const [from, to] = [await boxOf(componentNode(page, "API")), await boxOf(componentNode(page, "PostgreSQL"))];
    await page.keyboard.press("Escape");
    await page.keyboard.press("r");
    await expect(page.locator('[data-tool="area"]')).toBeAttached();
    await page.mouse.move(from.x - 30, from.y - 50);
    await page.mouse.down();
    await page.mouse.move(to.x + to.width + 30, to.y + to.height + 30, { steps: 6 });
    await page.mouse.up();
    await page.keyboard.type("eu-west");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("group", { name: /^eu-west, region with 2 components/ })).toBeFocused();
    expect(await relativePositions()).toEqual(before);

    const region = await boxOf(page.getByRole("group", { name: /^eu-west, region/ }));
    await page.mouse.dblclick(region.x + region.width / 3, region.y + region.height - 1);
    await expect(page.getByRole("button", { name: "Undo: Resize eu-west to fit" })).toBeVisible();
    expect(await relativePositions()).toEqual(before);

    await componentNode(page, "API").click();
    await runCommand(page, "highlight in violet");
    await page.keyboard.press("Control+Alt+c");
    await componentNode(page, "Web").click();
    await page.keyboard.press("Control+Alt+v");
    await expect(page.getByRole("button", { name: "Undo: Paste properties to 1 component" })).toBeVisible();
  });

  await test.step("Ctrl+G, Enter reuses the last container type and starts renaming the container", async () => {
    await clearDesign(page);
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
      await expect(page.getByRole("menu", { name: "Group as" })).toBeFocused();
      await page.keyboard.press(key);
      await expect(page.getByLabel("Name of Zone", { exact: true })).toBeFocused();
      await page.keyboard.type(name);
      await page.keyboard.press("Enter");
      await expect(page.getByRole("group", { name: new RegExp(`^${name}, .*zone with`) })).toBeFocused();
    }
  });

  await test.step("similar components collapse into one card as one undo step", async () => {
    await clearDesign(page);
    await pasteText(page, ["mail", "audit", "billing"].map((name) => `kafka ~> ${name} worker -> postgres`).join("\n"));
    await expect(componentNodes(page)).toHaveCount(5);
    await runCommand(page, "Collapse similar components");
    await expect(componentNode(page, "workers")).toHaveAccessibleName(/collapsed group, 3 components/);
    await page.getByRole("button", { name: "Undo: Collapse 3 similar components" }).click();
    await expect(componentNodes(page)).toHaveCount(5);
  });
});
