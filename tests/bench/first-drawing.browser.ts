import { type APIRequestContext, type BrowserContext, expect, type Page, test } from "@playwright/test";
import { closureOf, readChunks } from "../e2e/support/chunks.ts";
import { serveBareCanvas } from "./support/bare-canvas.ts";
import { holdRatio, printRows } from "./support/ratios.ts";

// The way to a new drawing that can be edited, beside a page with a bare React Flow canvas. Time is that of the processor in the page's own
// thread; of several rounds the least counts, since others on the machine only add. Bytes are those that the server sends, compressed.

const rounds = 5;

/**
 * The same for a page that holds `<Excalidraw />` of @excalidraw/excalidraw 0.18.1 and nothing else, built by Vite and served by this server:
 * from its address to the drawing surface, over the bare canvas in the same run. Its package brings 240 MB of others with it, so it was measured
 * once (Chromium 147, December 2026, least of five rounds).
 */
const excalidraw = { cold: 2.6, warm: 2.6 };

/** What the first version sent for a new drawing: 2 049 kB for the page, 823 kB for the analysis. */
const firstVersionBytes = 2_872_000;

interface Costs {
  /** From the address to the first page at rest, its editor fetched ahead. */
  readonly home: number;
  /** From the press on "New design" to the drawing at rest. */
  readonly drawing: number;
  readonly bare: number;
}

test("a new drawing against a bare canvas", async ({ browser, baseURL, request }) => {
  const bare = await serveBareCanvas();
  try {
    const costs: Record<"cold" | "warm", Costs[]> = { cold: [], warm: [] };
    const fetched = new Set<string>();
    // As somebody finds it who has never been here.
    for (let round = 0; round < rounds; round += 1) {
      const context = await browser.newContext({ baseURL: baseURL ?? "", storageState: { cookies: [], origins: [] } });
      for (const state of ["cold", "warm"] as const) {
        costs[state].push({ ...(await openDrawing(context, fetched)), bare: await openBare(context, bare.address) });
      }
      await context.close();
    }
    const least = (state: "cold" | "warm", part: keyof Costs) => Math.min(...costs[state].map((cost) => cost[part]));
    const over = (state: "cold" | "warm", part: keyof Costs) => least(state, part) / least(state, "bare");
    printRows("Processor time of the page, over that of a page with a bare canvas:", [
      ["", "cold", "warm"],
      ["the first page, with the editor fetched ahead", over("cold", "home"), over("warm", "home")],
      ["from there to a new drawing", over("cold", "drawing"), over("warm", "drawing")],
      ["a page with Excalidraw's package, once measured", excalidraw.cold, excalidraw.warm],
    ]);

    const chunks = await readChunks(request);
    const needed = new Set([
      ...fetched,
      ...closureOf(
        chunks,
        [...fetched].filter((path) => chunks.has(path)),
      ),
    ]);
    const bytes = await sentBytes(request, needed);
    printRows("Bytes until the new drawing is at rest, as a share of what the first version sent:", [
      [`${needed.size} files`, bytes / firstVersionBytes],
    ]);
    for (const state of ["cold", "warm"] as const) {
      holdRatio(`a new drawing over Excalidraw's package, ${state}`, over(state, "drawing") / excalidraw[state], 1);
    }
    holdRatio("bytes of a new drawing", bytes / firstVersionBytes, 1 / 3);
  } finally {
    bare.close();
  }
});

async function openDrawing(context: BrowserContext, fetched: Set<string>): Promise<Omit<Costs, "bare">> {
  const page = await context.newPage();
  page.on("response", (response) => {
    const { protocol, pathname } = new URL(response.url());
    // The previews of designs are made by the page, and not sent.
    if (protocol !== "blob:") fetched.add(pathname);
  });
  const editor = page.waitForResponse(/\/editor-screen-[^/]*\.js$/);
  const spentMs = await clockOf(page);
  await page.goto("/");
  await editor;
  await rest(page, spentMs);
  // Looking for the button by its name would cost the page a tenth of what is measured.
  const button = await page.getByRole("button", { name: "New design" }).boundingBox();
  if (button === null) throw new Error("There is no button for a new design");
  const home = await spentMs();
  await page.mouse.click(button.x + button.width / 2, button.y + button.height / 2);
  await expect(page.locator(".react-flow__pane")).toBeVisible();
  await rest(page, spentMs);
  const drawing = (await spentMs()) - home;
  await page.close();
  return { home, drawing };
}

async function openBare(context: BrowserContext, address: string): Promise<number> {
  const page = await context.newPage();
  const spentMs = await clockOf(page);
  await page.goto(`${address}?size=0`);
  await expect(page.locator(".react-flow__pane")).toBeVisible();
  await rest(page, spentMs);
  const spent = await spentMs();
  await page.close();
  return spent;
}

/** Until the page has had next to nothing to do for a second: on a busy machine it comes late to what it has fetched. */
async function rest(page: Page, spentMs: () => Promise<number>): Promise<void> {
  await page.waitForLoadState("networkidle");
  let before = await spentMs();
  for (let quiet = 0, looks = 0; quiet < 4 && looks < 80; looks += 1) {
    await page.waitForTimeout(250);
    const now = await spentMs();
    quiet = now - before < 3 ? quiet + 1 : 0;
    before = now;
  }
}

/** The processor time of the page's thread so far, by the clock that stands still while the thread waits for the processor. */
async function clockOf(page: Page): Promise<() => Promise<number>> {
  const browser = await page.context().newCDPSession(page);
  await browser.send("Performance.enable", { timeDomain: "threadTicks" });
  return async () => {
    const { metrics } = await browser.send("Performance.getMetrics");
    const found = metrics.find(({ name }) => name === "TaskDuration");
    if (found === undefined) throw new Error("The browser does not say how long its tasks took");
    return 1000 * found.value;
  };
}

async function sentBytes(request: APIRequestContext, paths: Iterable<string>): Promise<number> {
  let bytes = 0;
  for (const path of paths) {
    const response = await request.head(path, { headers: { "Accept-Encoding": "br" } });
    expect(response.ok(), path).toBe(true);
    bytes += Number(response.headers()["content-length"]);
  }
  return bytes;
}
