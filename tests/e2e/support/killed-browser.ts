import { type BrowserContext, chromium, type LaunchOptions, type Page } from "@playwright/test";
import { collectFaults } from "./test.ts";

/** A browser process on a profile that stays on the disk. */
export interface Life {
  readonly page: Page;
  /** Highest number in a design's name that the screen called saved, as far as it was heard. */
  readonly acknowledged: () => number;
  /** How long the screen has said that it is saving, at most; a save that goes on is counted as far as it is. */
  readonly longestSaveMs: () => number;
  /** Settles when the screen next says that it is saving. */
  readonly nextSave: () => Promise<void>;
  /** Ends every process of the browser at once, without a word to any of them. */
  readonly kill: () => Promise<void>;
}

export async function startLife(
  profile: string,
  options: LaunchOptions,
  baseURL: string,
  faults: string[],
): Promise<Life> {
  const context = await chromium.launchPersistentContext(profile, { ...options, baseURL, locale: "en-GB" });
  const processId = await browserProcessId(context);
  let acknowledged = -1;
  let savingSinceMs: number | null = null;
  let longestSaveMs = 0;
  const waitingForSave: (() => void)[] = [];
  await collectFaults(context, faults);
  await context.exposeFunction("reportState", (state: string, title: string) => {
    if (savingSinceMs !== null) longestSaveMs = Math.max(longestSaveMs, Date.now() - savingSinceMs);
    savingSinceMs = state === "saving" ? (savingSinceMs ?? Date.now()) : null;
    if (state === "saving") for (const go of waitingForSave.splice(0)) go();
    if (state !== "saved") return;
    const edit = /^Edit (\d+) /.exec(title)?.[1];
    if (edit !== undefined) acknowledged = Math.max(acknowledged, Number(edit));
  });
  await context.addInitScript(reportStates);
  const page = context.pages()[0] ?? (await context.newPage());
  const closed = new Promise<void>((resolve) => context.on("close", () => resolve()));
  let isKilled = false;
  return {
    page,
    acknowledged: () => acknowledged,
    longestSaveMs: () => Math.max(longestSaveMs, savingSinceMs === null ? 0 : Date.now() - savingSinceMs),
    nextSave: () => new Promise((resolve) => waitingForSave.push(resolve)),
    async kill() {
      if (!isKilled) process.kill(-processId, "SIGKILL");
      isKilled = true;
      await closed;
    },
  };
}

/** Playwright starts each browser as the leader of a process group of its own. */
async function browserProcessId(context: BrowserContext): Promise<number> {
  const browser = context.browser();
  if (browser === null) throw new Error("The context belongs to no browser");
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  await session.detach();
  const id = processInfo.find(({ type }) => type === "browser")?.id;
  if (id === undefined) throw new Error("The browser does not name its process");
  return id;
}

/**
 * Tells the test every state of saving that the screen shows. The title follows the design's name after it is drawn, so it
 * never names a newer state than the one that the words are about. Runs in the page.
 */
function reportStates(): void {
  new MutationObserver(() => {
    const states = ["saved", "saving", "unsaved", "failed"].map((state) => `[data-state=${state}]`);
    const state = document.querySelector(states.join(", "))?.getAttribute("data-state");
    const report: unknown = Reflect.get(window, "reportState");
    if (typeof report === "function") report(state ?? "", document.title);
  }).observe(document, { subtree: true, childList: true, characterData: true, attributes: true });
}

export function pause(durationMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, durationMs));
}

/** Mulberry32: equal seeds give equal runs. */
export function randomNumbers(start: number): () => number {
  let state = start >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}
