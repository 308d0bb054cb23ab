import { type BrowserContext, chromium, type LaunchOptions, type Page } from "@playwright/test";
import { collectPageErrors } from "./test.ts";

export interface KillableBrowser {
  readonly page: Page;
  /**
   * Returns the number of the latest edit that the UI has shown as saved. Each edit puts its number in the design name.
   */
  readonly acknowledged: () => number;
  /** Returns the longest time that the UI has shown the saving state, including a save in progress. */
  readonly longestSaveMs: () => number;
  /** Resolves the next time that the UI shows the saving state. */
  readonly nextSave: () => Promise<void>;
  /** Sends SIGKILL to all of the browser's processes. */
  readonly kill: () => Promise<void>;
}

export async function launchKillableBrowser(
  profile: string,
  options: LaunchOptions,
  baseURL: string,
  faults: string[],
): Promise<KillableBrowser> {
  const context = await chromium.launchPersistentContext(profile, { ...options, baseURL, locale: "en-GB" });
  const processId = await browserProcessId(context);
  let acknowledged = -1;
  let savingSinceMs: number | null = null;
  let longestSaveMs = 0;
  const saveListeners: (() => void)[] = [];
  await collectPageErrors(context, faults);
  await context.exposeFunction("reportState", (state: string, title: string) => {
    if (savingSinceMs !== null) longestSaveMs = Math.max(longestSaveMs, Date.now() - savingSinceMs);
    savingSinceMs = state === "saving" ? (savingSinceMs ?? Date.now()) : null;
    if (state === "saving") for (const listener of saveListeners.splice(0)) listener();
    if (state !== "saved") return;
    const edit = /^Edit (\d+) /.exec(title)?.[1];
    if (edit !== undefined) acknowledged = Math.max(acknowledged, Number(edit));
  });
  await context.addInitScript(reportSaveStates);
  const page = context.pages()[0] ?? (await context.newPage());
  const closed = new Promise<void>((resolve) => context.on("close", () => resolve()));
  let isKilled = false;
  return {
    page,
    acknowledged: () => acknowledged,
    longestSaveMs: () => Math.max(longestSaveMs, savingSinceMs === null ? 0 : Date.now() - savingSinceMs),
    nextSave: () => new Promise((resolve) => saveListeners.push(resolve)),
    async kill() {
      if (!isKilled) process.kill(-processId, "SIGKILL");
      isKilled = true;
      await closed;
    },
  };
}

/** Returns the browser's process ID, which is also its process group ID because Playwright starts a new group. */
async function browserProcessId(context: BrowserContext): Promise<number> {
  const browser = context.browser();
  if (browser === null) throw new Error("The context has no browser");
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  await session.detach();
  const id = processInfo.find(({ type }) => type === "browser")?.id;
  if (id === undefined) throw new Error("The browser did not report its process ID");
  return id;
}

/**
 * Runs in the page and sends the test each displayed save status, with the page title. The title updates after the
 * design name renders, so it never names a newer edit than the status covers.
 */
function reportSaveStates(): void {
  new MutationObserver(() => {
    const states = ["saved", "saving", "unsaved", "failed"].map((state) => `[data-state=${state}]`);
    const state = document.querySelector(states.join(", "))?.getAttribute("data-state");
    const report: unknown = Reflect.get(window, "reportState");
    if (typeof report === "function") report(state ?? "", document.title);
  }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}

export function sleep(durationMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, durationMs));
}

/** Returns a seeded Mulberry32 random number generator. */
export function createRandom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}
