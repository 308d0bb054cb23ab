import type { Page } from "@playwright/test";
import { loadDial, openTemplate, part, shownLoad } from "./support/editor.ts";
import { openPage } from "./support/pages.ts";
import { expect, test } from "./support/test.ts";

/** A drag feels unresponsive above 100 ms. The limit is doubled because the machine might be shared. */
const longestTaskMs = 200;

test("dragging the load slider updates metrics, shows overload, and never blocks the UI", async ({ page }) => {
  await page.addInitScript(recordLongTasks);
  await openTemplate(page);
  await openPage(page, "Overview");
  const bottleneck = part(page, "Redirect API");
  await expect(bottleneck).toHaveAccessibleName(/utilization \d+%, [\d,]+ per second, p99/u);
  const rate = page.getByRole("row", { name: /^Follow a link/ });
  await expect(rate).toContainText(/34,700/u);
  await page.evaluate(() => performance.mark("drag"));

  const { x, y } = await middleOf(page);
  await page.mouse.move(x, y);
  await page.mouse.down();
  const seen = [await shownLoad(page)];
  for (let offset = 4; offset <= 80; offset += 4) {
    await page.mouse.move(x + offset, y);
    seen.push(await shownLoad(page));
  }
  expect(seen, "the slider follows the pointer").toEqual([...seen].sort((first, second) => first - second));
  const load = seen.at(-1) ?? 0;
  expect(load).toBeGreaterThan(2.5);
  await expect(page.getByRole("heading", { name: `Journeys at ${load}× peak load` })).toBeVisible();
  await expect(bottleneck).toHaveAccessibleName(/overloaded, .*, overloaded/u);
  for (const percentile of [2, 3]) await expect(rate.getByRole("cell").nth(percentile)).not.toContainText(/\d\s?ms/u);
  await expect(rate).toContainText("missed");
  await expect(page.getByText(/Redirect API is overloaded/)).toBeVisible();

  for (let offset = 80; offset >= -80; offset -= 8) await page.mouse.move(x + offset, y);
  await page.mouse.up();
  const low = await shownLoad(page);
  expect(low).toBeLessThan(0.5);
  await expect(page.getByRole("heading", { name: `Journeys at ${low}× peak load` })).toBeVisible();
  await expect(bottleneck).toHaveAccessibleName(/utilization \d+%, [\d,]+ per second, p99/u);
  await expect(rate).toContainText("met");
  expect(await longTasksSince(page, "drag"), "long tasks that blocked the UI").toEqual([]);

  await page.getByRole("button", { name: "Reset to 1×" }).click();
  await expect(rate).toContainText(/34,700/u);
});

test("a command sets the load slider to the load limit, and that metric shows its explanation", async ({ page }) => {
  await openTemplate(page);
  await expect(part(page, "Redirect API"), "the design is analyzed").toHaveAccessibleName(/utilization/u);
  await page.keyboard.press("Control+K");
  await page.keyboard.type("Set load to the load limit");
  await page.keyboard.press("Enter");
  await expect(part(page, "Redirect API")).toHaveAccessibleName(/ 99\.\d+%/u);
  await expect(page.getByText("Meets all 4 SLOs at 1.83× peak load")).toBeVisible();
  await page.getByRole("button", { name: /explain load limit/ }).click();
  const explanation = page.getByRole("region", { name: /^Explanation/ });
  await expect(explanation).toContainText("Redirect API");
  await page.keyboard.press("Escape");
  await expect(explanation).toHaveCount(0);
});

async function middleOf(page: Page): Promise<{ readonly x: number; readonly y: number }> {
  const box = await loadDial(page).boundingBox();
  if (box === null) throw new Error("The load slider isn't visible");
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Records long tasks. Runs in the page as an init script. */
function recordLongTasks(): void {
  const tasks: { readonly startMs: number; readonly durationMs: number }[] = [];
  Reflect.set(window, "longTasks", tasks);
  new PerformanceObserver((list) => {
    for (const { startTime, duration } of list.getEntries()) tasks.push({ startMs: startTime, durationMs: duration });
  }).observe({ entryTypes: ["longtask"] });
}

function longTasksSince(page: Page, mark: string): Promise<readonly number[]> {
  return page.evaluate(
    ([name, limitMs]) => {
      const startMs = performance.getEntriesByName(name)[0]?.startTime ?? 0;
      const tasks: readonly { readonly startMs: number; readonly durationMs: number }[] = Reflect.get(
        window,
        "longTasks",
      );
      return tasks
        .filter((task) => task.startMs >= startMs && task.durationMs > limitMs)
        .map((task) => task.durationMs);
    },
    [mark, longestTaskMs] as const,
  );
}
