import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { type Browser, expect, test } from "@playwright/test";
import { dropFile } from "../e2e/support/editor.ts";
import { serveBuilt } from "./support/bare-canvas.ts";
import { baselineCommit, withBaselineCheckout } from "./support/baseline.ts";
import { linkedSystemsFile } from "./support/linked-systems.ts";
import { assertRatios, type RatioRow } from "./support/ratios.ts";

// Measures from a load slider step until the browser is idle and shows all metrics and risks. The CPU time of all
// browser processes counts, which covers the worker, the page, and painting.

const STEPS = 5;
/**
 * The current and baseline versions alternate. The fastest round is used, because other processes can only add time.
 */
const ROUNDS = 2;
/** The browser is idle if it uses at most `maxCpuMs` of CPU time in `windowMs`. */
const IDLE = { maxCpuMs: 20, windowMs: 700 };

test("time from a load slider step to updated metrics, compared with the baseline commit", ({ browser, baseURL }) =>
  withBaselineCheckout(async (checkout) => {
    execFileSync(process.execPath, ["node_modules/vite/bin/vite.js", "build"], { cwd: checkout, stdio: "pipe" });
    const baseline = await serveBuilt(join(checkout, "dist"));
    try {
      const rows: RatioRow[] = [];
      for (const nodeCount of [100, 1000]) {
        const [ours, theirs]: [number[], number[]] = [[], []];
        for (let round = 0; round < ROUNDS; round++) {
          ours.push(await measureStepMs(browser, baseURL ?? "", nodeCount));
          theirs.push(await measureStepMs(browser, baseline.url, nodeCount));
        }
        rows.push([`${nodeCount} components`, Math.min(...ours), Math.min(...theirs), 1 / 2]);
      }
      assertRatios("Browser CPU ms per load slider step", baselineCommit, rows);
    } finally {
      baseline.close();
    }
  }));

/** Returns the median CPU time of several steps, each to a new load. */
async function measureStepMs(browser: Browser, url: string, nodeCount: number): Promise<number> {
  const system = await browser.newBrowserCDPSession();
  // Disable the progress animation, which would add more CPU time on a busier machine.
  const page = await browser.newPage({ reducedMotion: "reduce" });
  const cpuMsWhenIdle = async (before = Number.NEGATIVE_INFINITY): Promise<number> => {
    await page.waitForTimeout(IDLE.windowMs);
    const { processInfo } = await system.send("SystemInfo.getProcessInfo");
    const spent = processInfo.reduce((sum, { cpuTime }) => sum + 1000 * cpuTime, 0);
    return spent - before <= IDLE.maxCpuMs ? spent : cpuMsWhenIdle(spent);
  };
  await page.goto(url);
  await expect(page.getByRole("button", { name: "New design" })).toBeVisible();
  await dropFile(page, "large.plimsoll.json", linkedSystemsFile(nodeCount));
  await expect(page.getByText(/^(?:max|limit) \d|^Handles/).first()).toBeVisible({ timeout: 120_000 });
  const slider = page.getByRole("slider", { name: "Load" });
  await slider.focus({ timeout: 120_000 });
  const costs: number[] = [];
  let spent = await cpuMsWhenIdle();
  for (let step = 0; step < STEPS; step++) {
    const before = spent;
    await page.keyboard.press("ArrowRight");
    spent = await cpuMsWhenIdle();
    costs.push(spent - before);
  }
  // The baseline commit uses the label "Back to 1×".
  await expect(page.getByText(/(?:Reset|Back) to 1×/)).toBeVisible();
  await page.close();
  return costs.sort((one, other) => one - other)[STEPS >> 1] ?? Number.NaN;
}
