import { type Browser, expect, test } from "@playwright/test";
import { dropFile } from "../e2e/support/editor.ts";
import { compareEditors, readWhenIdle, startMainThreadClock } from "./support/compare-editors.ts";
import { linkedSystemsFile } from "./support/linked-systems.ts";

const [viewCount, viewSize] = [10, 20];
const large: { nodes: { id: string }[] } = JSON.parse(linkedSystemsFile(viewCount * viewSize));
// These views have no stored layout, so the first visit to each also computes one.
const views = Array.from({ length: viewCount }, (_, index) => ({
  id: `part-${index}`,
  members: large.nodes.slice(index * viewSize, (index + 1) * viewSize).map(({ id }) => id),
}));

test("switching views", async ({ browser }) => {
  await compareEditors("200 components and ten views, main-thread ms", async (url) => {
    const { page, time } = await open(browser, url, JSON.stringify({ ...large, views }));
    const costsMs: number[] = [];
    for (const { id, members } of views)
      costsMs.push(
        await time(async () => {
          await page.getByText(id, { exact: true }).click();
          await expect(page.locator(`.react-flow__node[data-id="${members[0]}"]`)).toBeVisible();
        }),
      );
    await expect(page.locator(".react-flow__node")).toHaveCount(viewSize);
    await page.close();
    return { "slowest switch": Math.max(...costsMs) };
  });
});

async function open(browser: Browser, url: string, file: string) {
  const page = await browser.newPage();
  await page.goto(url);
  await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();
  const clock = await startMainThreadClock(page);
  const time = async (act: () => Promise<void>): Promise<number> => {
    const startMs = await readWhenIdle(page, clock);
    await act();
    return (await readWhenIdle(page, clock)) - startMs;
  };
  await dropFile(page, "design.plimsoll.json", file);
  await expect(page.locator(".react-flow__node").first()).toBeVisible({ timeout: 60_000 });
  return { page, time };
}
