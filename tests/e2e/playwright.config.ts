import { defineConfig } from "@playwright/test";
import { root } from "../../scripts/lib/processes.mjs";
import { provideBrowser } from "../support/browser.mjs";
import { findFreePort } from "../support/free-port.mjs";

// Each Playwright worker reloads this file. Environment variables make them all use the same browser and port.
process.env.PLIMSOLL_CHROMIUM = await memoizeInEnv("PLIMSOLL_CHROMIUM_PROVED", provideBrowser);
const port = await memoizeInEnv("PLIMSOLL_E2E_PORT", async () => String(await findFreePort()));

async function memoizeInEnv(name: string, choose: () => Promise<string>): Promise<string> {
  const chosen = process.env[name] ?? (await choose());
  process.env[name] = chosen;
  return chosen;
}

// `npm test` and CI pass in an existing build. Other runs build into separate folders, so they can run concurrently.
const builtFolder = process.env.PLIMSOLL_E2E_FOLDER;
const folder = builtFolder || `node_modules/.cache/plimsoll/e2e-${port}`;
const buildFlags = `${builtFolder ? "--skip-build" : "--temporary"} --folder ${folder}`;
const baseUrl = `http://localhost:${port}/`;

// Both save CPU time. The pinned Chromium emulates a GPU, and most pages close before optimized code pays off.
const args = [
  "--disable-gpu",
  "--js-flags=--invocation-count-for-maglev=3000 --invocation-count-for-turbofan=30000 --min-semi-space-size=16 --no-parallel-scavenge",
];

export default defineConfig({
  metadata: { folder },
  testDir: ".",
  testMatch: "*.spec.ts",
  outputDir: "../../test-results",
  fullyParallel: true,
  forbidOnly: true,
  // Retry once, because a page can stall for seconds on a shared machine. The summary lists every retried test.
  retries: 1,
  workers: 2,
  // This only catches hangs. The longest flows take 50 s on two shared cores.
  timeout: 90_000,
  expect: { timeout: 10_000 },
  use: {
    baseURL: baseUrl,
    // Most tests read the analysis pane, so it starts open. Tests of the first visit override this.
    storageState: {
      cookies: [],
      origins: [
        {
          origin: new URL(baseUrl).origin,
          localStorage: [{ name: "plimsoll.panes", value: JSON.stringify({ isRightFolded: false }) }],
        },
      ],
    },
    launchOptions: { executablePath: process.env.PLIMSOLL_CHROMIUM, args },
    // Tracing takes up to half of a test's time. To debug a failure, pass `--trace on`.
    trace: "off",
    video: "off",
    screenshot: "only-on-failure",
    locale: "en-GB",
    timezoneId: "UTC",
  },
  projects: [{ name: "desktop", use: { viewport: { width: 1280, height: 800 } } }],
  webServer: {
    command: `node scripts/start.mjs --rooms --strict-port --port ${port} ${buildFlags}`,
    cwd: root,
    env: { PLIMSOLL_REDIS: "" },
    url: baseUrl,
    reuseExistingServer: false,
    timeout: 180_000,
    gracefulShutdown: { signal: "SIGTERM", timeout: 5_000 },
  },
});
