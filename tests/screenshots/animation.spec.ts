import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { root } from "../../scripts/lib/processes.mjs";
import { waitForBackgroundResults } from "../bench/support/background-results.ts";
import { answer } from "../e2e/support/analysis-pane.ts";
import { componentNodes, connections, coveredComponents, openEmptyDesign } from "../e2e/support/canvas.ts";
import { componentNode, loadSlider, savedIndicator } from "../e2e/support/editor.ts";
import { expect, test } from "../e2e/support/test.ts";
import { centerOf, Recorder } from "./recorder.ts";

const maxBytes = 600_000;
/** The slider stops at its first step above this rate, which is more than the default database handles. */
const overloadPerSecond = 25_000;
const sliderStepPx = 14;

// A small window keeps the text legible at the width of a README.
test.use({ viewport: { width: 1120, height: 660 }, deviceScaleFactor: 1, contextOptions: { reducedMotion: "reduce" } });

const components = [
  { type: "Client", name: "Users", position: { x: 240, y: 170 } },
  { type: "Service", name: "API", position: { x: 240, y: 380 } },
  { type: "Relational database", name: "Postgres", position: { x: 560, y: 380 } },
] as const;
const calls = [
  { caller: "Users", side: "bottom", callee: "API" },
  { caller: "API", side: "right", callee: "Postgres" },
] as const;

async function readLoad(page: Page): Promise<number> {
  const text = await page.getByRole("textbox", { name: "Load", exact: true }).inputValue();
  return Number(text.replaceAll(",", ""));
}

const formatLoad = async (page: Page): Promise<string> => (await readLoad(page)).toLocaleString("en-US");

test("the README's animation draws, overloads, and fixes a design", async ({ page }) => {
  // It takes over 100 screenshots.
  test.slow();
  await openEmptyDesign(page);
  const recorder = new Recorder(page, { x: 300, y: 120 });
  const cacheFix = page.getByRole("list", { name: "Fixes" }).getByRole("listitem").filter({ hasText: "Add a cache" });
  async function hold(durationMs: number): Promise<void> {
    await expect(savedIndicator(page)).toBeVisible();
    await recorder.hold(durationMs);
  }

  await test.step("draw", async () => {
    await recorder.hold(400);
    for (const { type, name, position } of components) {
      await recorder.drag(
        page.getByLabel("Component palette").getByRole("button", { name: type, exact: true }),
        position,
      );
      await expect(page.getByRole("textbox", { name: `Name of ${type}` })).toBeFocused();
      await expect(savedIndicator(page)).toBeVisible();
      // The pointer would cover the name.
      await recorder.jumpTo({ x: position.x + 40, y: position.y + 20 });
      await recorder.enter(name);
      await hold(150);
    }
    for (const [index, { caller, side, callee }] of calls.entries()) {
      await recorder.moveTo(componentNode(page, caller));
      await recorder.drag(componentNode(page, caller).locator(`[data-side=${side}]`), componentNode(page, callee));
      await expect(connections(page)).toHaveCount(index + 1);
      await hold(200);
    }
  });

  await test.step("set the traffic", async () => {
    await recorder.click(componentNode(page, "Users"));
    await hold(300);
    await recorder.click(page.getByRole("textbox", { name: "Requests per second" }));
    await recorder.enter("5000");
    await expect(answer(page)).toContainText(/Handles 5,000\sreq\/s/);
    await waitForBackgroundResults(page);
    await hold(2200);
  });

  await test.step("overload", async () => {
    await recorder.moveTo(loadSlider(page));
    const { x, y } = await centerOf(loadSlider(page));
    await page.mouse.down();
    await recorder.jumpTo({ x: x + sliderStepPx, y });
    for (let step = 2; (await readLoad(page)) < overloadPerSecond; step++) {
      await expect(answer(page)).toContainText(await formatLoad(page));
      await hold(350);
      await recorder.jumpTo({ x: x + step * sliderStepPx, y });
    }
    await page.mouse.up();
    await expect(answer(page)).toContainText("Postgres is overloaded");
    await expect(answer(page)).toContainText(await formatLoad(page));
    await expect(cacheFix).toContainText(/\$\d/);
    await waitForBackgroundResults(page);
    await hold(3000);
  });

  await test.step("fix", async () => {
    const load = await formatLoad(page);
    await recorder.click(cacheFix.getByRole("button", { name: /^Apply/ }));
    await expect(answer(page)).toContainText(`Handles ${load}`);
    await expect(componentNodes(page)).toHaveCount(components.length + 1);
    await recorder.jumpTo({ x: 660, y: 200 });
    // The confirmation covers the new cache until it times out.
    await expect(page.getByRole("region", { name: "Messages" }).getByText(/^Applied/)).toBeHidden();
    await waitForBackgroundResults(page);
    await expect.poll(() => coveredComponents(page)).toEqual([]);
    await hold(3500);
  });

  const gif = recorder.toGif();
  writeFileSync(join(root, "docs", "editor.gif"), gif);
  expect(gif.length, "bytes").toBeLessThanOrEqual(maxBytes);
  expect(recorder.durationMs).toBeLessThanOrEqual(20_000);
});
