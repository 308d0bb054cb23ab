import { defineConfig } from "@playwright/test";
import e2e from "../e2e/playwright.config.ts";

// Uses the browser and server of the e2e tests, with one worker so that measurements don't disturb each other.
export default defineConfig({
  ...e2e,
  testMatch: /\.browser\.ts$/,
  fullyParallel: false,
  workers: 1,
  retries: 0,
  timeout: 1_800_000,
  use: {
    ...e2e.use,
    // The e2e tests delay JIT compilation, which users' browsers don't.
    launchOptions: { ...e2e.use?.launchOptions, args: ["--disable-gpu"] },
    // Without a limit, a control that has moved would stall a benchmark for half an hour.
    actionTimeout: 60_000,
    screenshot: "off",
  },
});
