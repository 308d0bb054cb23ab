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
  // Without a limit, a control that has moved would stall a benchmark for half an hour.
  use: { ...e2e.use, actionTimeout: 60_000, trace: "off", screenshot: "off" },
});
