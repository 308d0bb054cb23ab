import { expect, test } from "@playwright/test";
import { boxOf } from "../e2e/support/canvas.ts";
import { componentNode, currentLoad, dropFile, loadSlider, openTemplate } from "../e2e/support/editor.ts";
import { compareEditors, readWhenIdle, startBrowserClock } from "./support/compare-editors.ts";
import { metricsText } from "./support/gestures.ts";
import { linkedSystemsFile } from "./support/linked-systems.ts";

// Counts the CPU time of all browser processes until they're idle, which covers the worker, the page, and painting.

const typedLine = "booking api ~> kafka -> mail worker";

test("the load slider and quick add", async ({ browser }) => {
  const clock = await startBrowserClock(browser);
  await compareEditors("100 components, browser CPU ms", async (url) => {
    // The progress animation would add more CPU time on a busier machine.
    const page = await browser.newPage({ reducedMotion: "reduce" });
    await page.addInitScript(() => localStorage.setItem("plimsoll.panes", JSON.stringify({ isRightFolded: false })));
    await page.goto(url);
    await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
    await dropFile(page, "large.plimsoll.json", linkedSystemsFile(100));
    await expect(page.getByText(metricsText).first()).toBeVisible({ timeout: 120_000 });
    const measure = async (act: () => Promise<void>) => {
      const before = await readWhenIdle(page, clock);
      await act();
      return (await readWhenIdle(page, clock)) - before;
    };

    await loadSlider(page).focus();
    const stepMs = await measure(() => page.keyboard.press("ArrowRight"));
    const stepsMs = await measure(async () => {
      for (let step = 0; step < 10; step++) await page.keyboard.press("ArrowRight", { delay: 300 });
    });
    expect(await currentLoad(page)).toBeGreaterThan(1);

    await loadSlider(page).blur();
    const typingMs = await measure(() => page.keyboard.type(typedLine, { delay: 100 }));
    const addingMs = await measure(() => page.keyboard.press("Enter"));
    await expect(componentNode(page, "Mail worker")).toBeAttached();
    await page.close();
    return {
      "load slider step": stepMs,
      "ten slider steps, one per 300 ms": stepsMs,
      "keystroke in quick add": typingMs / typedLine.length,
      "adding three components": addingMs,
    };
  });
});

/** A drag feels unresponsive above 100 ms. The limit is doubled because the machine might be shared. */
const maxTaskMs = 200;

test("the longest task while dragging the load slider", async ({ page }) => {
  await openTemplate(page);
  const bottleneck = componentNode(page, "Redirect API");
  await expect(bottleneck).toHaveAccessibleName(/utilization/);
  const { x, y, width, height } = await boxOf(loadSlider(page));
  const moveTo = (offset: number) => page.mouse.move(x + width / 2 + offset, y + height / 2, { steps: 20 });
  await loadSlider(page).hover();
  const durations = await page.evaluateHandle(() => {
    const found: number[] = [];
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) found.push(duration);
    }).observe({ entryTypes: ["longtask"] });
    return found;
  });
  await page.mouse.down();
  await moveTo(80);
  await expect(bottleneck).toHaveAccessibleName(/overloaded/);
  await moveTo(-80);
  await page.mouse.up();
  await expect(bottleneck).not.toHaveAccessibleName(/overloaded/);
  const longestMs = Math.max(0, ...(await durations.jsonValue()));
  console.log(`\nLongest task above 50 ms in a drag: ${longestMs} ms (limit: ${maxTaskMs})`);
  expect(longestMs).toBeLessThanOrEqual(maxTaskMs);
});
