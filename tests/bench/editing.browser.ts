import { expect, test } from "@playwright/test";
import { componentNode, currentLoad, dropFile, loadSlider } from "../e2e/support/editor.ts";
import { compareEditors, readWhenIdle } from "./support/compare-editors.ts";
import { metricsText } from "./support/gestures.ts";
import { linkedSystemsFile } from "./support/linked-systems.ts";

// Counts the CPU time of all browser processes until they're idle, which covers the worker, the page, and painting.

const typedLine = "booking api ~> kafka -> mail worker";

test("the load slider and quick add", async ({ browser }) => {
  const system = await browser.newBrowserCDPSession();
  const clock = async () => {
    const { processInfo } = await system.send("SystemInfo.getProcessInfo");
    return processInfo.reduce((sum, { cpuTime }) => sum + 1000 * cpuTime, 0);
  };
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
