import { readFileSync } from "node:fs";
import { type Browser, type Page, test } from "@playwright/test";
import { readServedFiles } from "#src/server/served-files.mjs";
import { createStaticServer, listenOnLoopback } from "#src/server/static-server.mjs";
import { findFreePort } from "../../support/free-port.mjs";
import { baselineCommit, buildBaselineEditor } from "./baseline.ts";
import { type Costs, compareCosts } from "./ratios.ts";

/** Compares the editor with the baseline's. `measure` gets the URL of either, so it can use only what both show. */
export async function compareEditors(title: string, measure: (url: string) => Promise<Costs>): Promise<void> {
  await withServer(await buildBaselineEditor(), (baselineUrl) =>
    compareCosts({
      title,
      reference: baselineCommit,
      measure: () => measure(test.info().project.use.baseURL ?? ""),
      measureReference: () => measure(baselineUrl),
    }),
  );
}

export async function withServer(folder: string, use: (url: string) => Promise<void>): Promise<void> {
  const files = readServedFiles(folder);
  const port = await findFreePort();
  const close = await listenOnLoopback(() => createStaticServer(files), port);
  if (close === null) throw new Error(`Port ${port} is in use`);
  await use(`http://localhost:${port}/`).finally(close);
}

/** Reads CPU time in milliseconds, which excludes time spent waiting for a CPU. */
type CpuClock = () => Promise<number>;

export async function startMainThreadClock(page: Page): Promise<CpuClock> {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  return async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    return 1000 * (metrics.find(({ name }) => name === "TaskDuration")?.value ?? Number.NaN);
  };
}

/** Covers every process of the browser. A process's time includes its workers, even terminated ones. */
export async function startBrowserClock(browser: Browser): Promise<CpuClock> {
  const system = await browser.newBrowserCDPSession();
  return async () => {
    const { processInfo } = await system.send("SystemInfo.getProcessInfo");
    return processInfo.reduce((sum, { cpuTime }) => sum + 1000 * cpuTime, 0);
  };
}

/** Returns the peak memory of the open page's process, with its workers. Only Linux reports it. */
export async function readPeakMemory(browser: Browser): Promise<Costs> {
  if (process.platform !== "linux") return {};
  const system = await browser.newBrowserCDPSession();
  const { processInfo } = await system.send("SystemInfo.getProcessInfo");
  const renderers = processInfo.filter(({ type }) => type === "renderer");
  const statuses = renderers.map(({ id }) => readFileSync(`/proc/${id}/status`, "utf8"));
  const peaksKb = statuses.map((status) => Number(/^VmHWM:\s*(\d+)/m.exec(status)?.[1]));
  return { "peak memory, MB": Math.max(...peaksKb) / 1024 };
}

const idle = { maxCpuMs: 20, windowMs: 700 };

/** Waits until the clock almost stops, and returns its time. */
export async function readWhenIdle(page: Page, clock: CpuClock): Promise<number> {
  const before = await clock();
  await page.waitForTimeout(idle.windowMs);
  const after = await clock();
  return after - before > idle.maxCpuMs ? readWhenIdle(page, clock) : after;
}
