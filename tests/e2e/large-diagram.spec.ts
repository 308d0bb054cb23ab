import { openLarge } from "../bench/support/gestures.ts";
import { boxOf, connections, drag } from "./support/canvas.ts";
import { expect, test } from "./support/test.ts";

test("batched connections in a large diagram follow their components and respond to mouse and keyboard", async ({
  page,
}) => {
  await openLarge(page, "/", 150);
  const nodeById = (id: string) => page.locator(`.react-flow__node[data-id="${id}"]`);
  const bundles = page.locator("[data-bundled]");
  const shapes = () =>
    bundles.locator("path").evaluateAll((all) => all.map((path) => path.getAttribute("d") ?? "").join(""));
  await expect(connections(page)).toHaveCount(0);
  const before = await shapes();
  // Each connection has two subpaths: the line and the arrowhead.
  expect(before.match(/M/g)).toHaveLength(2 * 225);

  await drag(page, nodeById("n135"), { by: { x: 0, y: 150 }, steps: 4 });
  await expect.poll(shapes).not.toBe(before);

  const [from, to] = [await boxOf(nodeById("n10")), await boxOf(nodeById("n11"))];
  await page.mouse.click((from.x + from.width + to.x) / 2, from.y + from.height / 2);
  await expect(page.locator(".react-flow__edge.selected")).toHaveAccessibleName(/^Node 10 to Node 1[12]/);
  await expect(bundles).toHaveAttribute("data-bundled", "224");

  await nodeById("n30").click();
  await expect(connections(page)).toHaveCount(0);
  for (const name of [/^Node 30 to Node 31/, /^Node 30 to Node 32/]) {
    await page.keyboard.press("Tab");
    await expect(page.getByRole("group", { name })).toBeFocused();
  }

  await page.keyboard.press("Control+0");
  await expect(bundles).toHaveCount(0);
  await expect(connections(page).first()).toBeAttached();
});
