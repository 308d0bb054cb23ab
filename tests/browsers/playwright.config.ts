import { defineConfig } from "@playwright/test";
import { browserNames } from "../../scripts/lib/cross-browser-steps.mjs";

export default defineConfig({
  testDir: ".",
  forbidOnly: true,
  workers: 1,
  timeout: 900_000,
  expect: { timeout: 120_000 },
  projects: browserNames.map((name) => ({ name, outputDir: `../../test-results/${name}` })),
});
