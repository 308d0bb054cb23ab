import { expect, type Page, test } from "@playwright/test";
import { serveBareCanvas } from "./support/bare-canvas.ts";
import { gestures, movesPerGesture, openBare, openLarge } from "./support/gestures.ts";

// Compares the canvas with a bare React Flow canvas of the same size (plain nodes, two handles, step edges, no
// metrics). Measures main-thread CPU time per mouse move, because frame times follow the refresh rate and show nothing
// until frames drop.
//
// If `PLIMSOLL_EARLIER` is the URL of an earlier version, that version is also measured on the smaller design, and no
// gesture may be slower than it. The versions alternate for `PLIMSOLL_ROUNDS` rounds. The fastest round is used,
// because other processes can only add time.

const sizes = [500, 1000];
const rounds = Number(process.env["PLIMSOLL_ROUNDS"] ?? 3);

const earlierUrl = process.env["PLIMSOLL_EARLIER"];

/**
 * At `assertedSize` components, a gesture may use at most this many times the CPU time that it uses on the bare canvas.
 */
const maxRatioToBare = 1.2;
const assertedSize = 1000;

/** CPU milliseconds per mouse move, by gesture. */
type Costs = ReadonlyMap<string, number>;

let bareCanvas: Awaited<ReturnType<typeof serveBareCanvas>>;
test.beforeAll(async () => {
  bareCanvas = await serveBareCanvas();
});
test.afterAll(() => bareCanvas.close());

for (const size of sizes) {
  test(`${size} components: panning, zooming, and dragging compared with a bare canvas`, async ({ page, baseURL }) => {
    test.setTimeout(rounds * 900_000);
    const earlier =
      earlierUrl === undefined || size === assertedSize ? [] : [["the earlier version", earlierUrl] as const];
    const applications = [["ours", baseURL ?? ""] as const, ...earlier];
    const measured = new Map<string, Costs[]>();
    const record = (name: string, costs: Costs) => measured.set(name, [...(measured.get(name) ?? []), costs]);
    for (let round = 0; round < rounds; round += 1) {
      for (const [name, url] of applications) {
        await openLarge(page, url, size);
        record(name, await measure(page));
      }
      await openBare(page, bareCanvas.url, size);
      record("bare", await measure(page));
    }
    const minCost = (name: string, gesture: string) =>
      Math.min(...(measured.get(name) ?? []).map((costs) => costs.get(gesture) ?? Number.NaN));
    for (const gesture of measured.get("ours")?.[0]?.keys() ?? []) {
      const [ours, bare] = [minCost("ours", gesture), minCost("bare", gesture)];
      const others = earlier.map(([name]) => `, ${(ours / minCost(name, gesture)).toFixed(2)} times ${name}`).join("");
      console.log(
        `${size} components, ${gesture}: ${ours.toFixed(1)} ms per move, ${(ours / bare).toFixed(2)} times the bare canvas${others}`,
      );
      for (const [name] of earlier) expect.soft(ours, gesture).toBeLessThanOrEqual(minCost(name, gesture));
      expect(ours).toBeGreaterThan(0);
      expect(bare).toBeGreaterThan(0);
      if (size === assertedSize) expect.soft(ours / bare, gesture).toBeLessThanOrEqual(maxRatioToBare);
    }
  });
}

async function measure(page: Page): Promise<Costs> {
  const results = new Map<string, number>();
  for (const { name, prepare, act } of gestures) {
    await prepare?.(page);
    results.set(name, await costOf(page, () => act(page)));
  }
  return results;
}

/** Uses the thread clock, which excludes time spent waiting for a CPU. */
async function costOf(page: Page, act: () => Promise<void>): Promise<number> {
  const browser = await page.context().newCDPSession(page);
  await browser.send("Performance.enable", { timeDomain: "threadTicks" });
  const taskSeconds = async () => {
    const { metrics } = await browser.send("Performance.getMetrics");
    const found = metrics.find(({ name }) => name === "TaskDuration");
    if (found === undefined) throw new Error("The browser doesn't report task durations");
    return found.value;
  };
  const before = await taskSeconds();
  await act();
  const cost = (await taskSeconds()) - before;
  await browser.detach();
  return (1000 * cost) / movesPerGesture;
}
