import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { openTab } from "./support/analysis-pane.ts";
import {
  clickMenuItem,
  componentNode,
  designName,
  dropFile,
  openTemplate,
  savedIndicator,
  storedSnapshots,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const hachyderm = readFileSync(new URL("../models/real-systems/hachyderm-2022.plimsoll.json", import.meta.url), "utf8");

/** The top three risks in the `analyze` output and in the report. */
const reported = [
  /Alice, one used server is a single point of failure/,
  /A slowdown in Postgres on Alice takes down Puma/,
  /Client pools exceed the connection limit of Postgres on Alice/,
];

const region = (page: Page, name: string | RegExp) => page.getByRole("region", { name });

test("the Summary and Failures tabs rank first the problems that Hachyderm's operators reported", async ({ page }) => {
  await openTemplate(page);
  await dropFile(page, "hachyderm.plimsoll.json", hachyderm);
  await expect(designName(page)).toHaveValue(/Hachyderm/);
  await openTab(page, "Summary");
  // Solving a model with blocked threads takes several seconds.
  await expect(region(page, "Top risks").getByRole("listitem")).toHaveText(reported.slice(0, 2), {
    timeout: 40_000,
  });
  await openTab(page, "Failures");
  await expect(region(page, /^(?:Top risks and error budget use|Potential risks)/).getByRole("listitem")).toHaveText(
    reported,
  );
});

test("the version history lists new risks and the change that caused them", async ({ page }) => {
  await openTemplate(page);
  await componentNode(page, "Link cache").click();
  await page.keyboard.press("Delete");
  await expect.poll(async () => (await storedSnapshots(page)).length).toBeGreaterThan(1);
  await expect(savedIndicator(page)).toBeVisible();
  await clickMenuItem(page, "Version history");
  const rows = region(page, /^Version history$/).getByRole("listitem");
  const newRisk = rows.filter({ hasText: /^New.*Links 1 of 4 is overloaded \(and 3 similar\)/ });
  await expect(newRisk).toContainText("Removed: Link cache");
});
