import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { type Box, expandBox } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { boxOf, componentNodes, currentZoom, drag, settledBoxOf } from "./support/canvas.ts";
import { pointOn } from "./support/connections.ts";
import { componentNode, designName, dropFile, openHome, openTemplate, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { reducedMotion: "reduce" }, viewport: { width: 1600, height: 1000 } });

const items = (page: Page): Locator => page.locator(".react-flow__node");
const item = (page: Page, id: string): Locator => page.locator(`.react-flow [data-id="${id}"]`);

function expectSelected(page: Page, ids: readonly string[]): Promise<void> {
  const selected = page.locator(".react-flow__node.selected, .react-flow__edge.selected");
  const idsOfSelected = () => selected.evaluateAll((all) => all.map((each) => each.getAttribute("data-id")).sort());
  return expect.poll(idsOfSelected).toEqual(ids.toSorted());
}

/** Starts at the bottom right corner, because a container's title can be at the top left. */
async function dragArea(page: Page, { x, y, width, height }: Box): Promise<void> {
  await page.mouse.move(x + width, y + height);
  await page.mouse.down();
  await page.mouse.move(x, y, { steps: 4 });
  await page.mouse.up();
}

for (const { title, name, id } of [
  { title: "AWS web application in two zones", name: "Cache", id: "cache" },
  { title: "Three-tier web application in two zones", name: "NAT gateway A", id: "nat-a" },
]) {
  test(`an area around ${name} selects none of its containers, and Delete removes only that card`, async ({ page }) => {
    await openTemplate(page, title);
    const box = await settledBoxOf(componentNode(page, name));
    const count = await items(page).count();
    await dragArea(page, expandBox(box, 4));
    await expectSelected(page, [id]);
    await page.keyboard.press("Delete");
    await expect(item(page, id)).toHaveCount(0);
    await expect(items(page)).toHaveCount(count - 1);
  });
}

test("gestures in a cloud diagram act on what the user chose", async ({ page }) => {
  await openHome(page);
  const file = new URL("../support/realistic/aws-store.plimsoll.json", import.meta.url);
  await dropFile(page, "aws.plimsoll.json", readFileSync(file));
  const row = ["undecided-5", "undecided-14", "undecided-20", "undecided-19"];
  const rowBoxes = () => Promise.all(row.map((id) => boxOf(item(page, id))));
  const cloud = await settledBoxOf(item(page, "provider"));

  await test.step("Distribute spaces a row inside its containers", async () => {
    await dragArea(page, expandBox(boundingBoxOf(await rowBoxes()), 6));
    await expectSelected(page, row);
    await page.keyboard.press("Alt+Shift+H");
    const spread = async () => {
      const lefts = (await rowBoxes()).map(({ x }) => x);
      const gaps = lefts.slice(1).map((left, index) => left - (lefts[index] ?? 0));
      return Math.max(...gaps) - Math.min(...gaps);
    };
    await expect.poll(spread).toBeLessThan(2);
    expect(await boxOf(item(page, "provider"))).toEqual(cloud);
  });

  await test.step("Shift adds an area, and a Shift-click that misses keeps the selection", async () => {
    const area = expandBox(await boxOf(item(page, "undecided-15")), 6);
    await page.keyboard.down("Shift");
    await dragArea(page, area);
    await page.mouse.click(area.x, area.y);
    await page.keyboard.up("Shift");
    await expectSelected(page, [...row, "undecided-15"]);
  });

  await test.step("a shortcut acts on the selection at its keystroke, and reversing keeps the client", async () => {
    const first = "undecided-to-undecided-2";
    const second = "undecided-16-to-undecided-17";
    const onFirst = await pointOn(item(page, first), 0.15);
    const onSecond = await pointOn(item(page, second), 0.2);
    await page.mouse.click(onFirst.x, onFirst.y);
    await page.keyboard.press("Shift+H");
    await page.mouse.click(onSecond.x, onSecond.y);
    await expect(page.getByRole("button", { name: /^Undo: Reverse Users/ })).toBeVisible();
    await expect(componentNode(page, "Users")).toHaveAccessibleName(/^Users, client/);
  });

  await test.step("typing with the note tool writes a note, and doesn't rename the selection", async () => {
    await componentNode(page, "Amazon SES").click();
    await runCommand(page, "Add note");
    await page.keyboard.type("ok then");
    await page.keyboard.press("Escape");
    await expect(page.getByRole("group", { name: "Note: ok then" })).toBeVisible();
    await expect(componentNode(page, "Amazon SES")).toBeVisible();
    await page.keyboard.press("Delete");
  });

  await test.step("Alt drags a copy of a selected subnet by one of its cards", async () => {
    const subnet = await boxOf(item(page, "network-4"));
    const count = await items(page).count();
    await dragArea(page, expandBox(subnet, 5));
    await expectSelected(page, ["network-4", "undecided-10"]);
    await page.keyboard.down("Alt");
    await drag(page, item(page, "undecided-10"), { by: { x: 0, y: 140 }, steps: 4 });
    await page.keyboard.up("Alt");
    await expect(items(page)).toHaveCount(count + 2);
    expect(await boxOf(item(page, "network-4"))).toEqual(subnet);
  });

  await test.step("a copied zone pastes into a design that just opened", async () => {
    // After any click in text, the browser sends a paste to the first field of the next page.
    await designName(page).click();
    await item(page, "availability-zone").getByText("Availability Zone A", { exact: true }).click();
    await page.keyboard.press("ControlOrMeta+c");
    await page.getByRole("button", { name: "All designs" }).click();
    await page.getByRole("button", { name: "Blank canvas" }).first().click();
    await expect(page.getByRole("heading", { name: "Draw a system", exact: true })).toBeVisible();
    await page.keyboard.press("ControlOrMeta+v");
    await expect(componentNodes(page)).toHaveCount(3);
  });
});

test("a nudged frame takes its contents along, and leaves what it passes", async ({ page }) => {
  const nodes = [0, 130].map((y, index) => ({ id: `card-${index}`, kind: "service", position: { x: 20, y: y + 30 } }));
  const annotations = [
    { id: "frame", type: "frame", text: "Frame", position: { x: 0, y: 0 }, size: { width: 240, height: 130 } },
  ];
  await openHome(page);
  await dropFile(page, "frame.plimsoll.json", JSON.stringify({ format: "plimsoll", version: 1, nodes, annotations }));
  await item(page, "frame").getByText("Frame", { exact: true }).last().click();
  await settledBoxOf(item(page, "frame"));
  const topOf = async (id: string) => (await boxOf(item(page, id))).y / (await currentZoom(page));
  const gap = async () => Math.round((await topOf("card-1")) - (await topOf("card-0")));
  for (let step = 0; step < 14; step += 1) await page.keyboard.press("Shift+ArrowDown");
  await expect.poll(gap).toBe(130 - 14 * 8);
});
