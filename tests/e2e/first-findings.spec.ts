import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import {
  chooseInMenu,
  designName,
  dropFile,
  openTemplate,
  part,
  savedSign,
  storedSnapshots,
} from "./support/editor.ts";
import { openPlace } from "./support/pages.ts";
import { expect, test } from "./support/test.ts";

const hachyderm = readFileSync(new URL("../models/real-systems/hachyderm-2022.plimsoll.json", import.meta.url), "utf8");

/** The first three of `analyze` and of the report. */
const reported = [
  /Alice, one used server is a single point of failure/,
  /A slow Postgres on Alice takes Puma/,
  /ask Postgres on Alice for more connections than it accepts/,
];

const region = (page: Page, name: string | RegExp) => page.getByRole("region", { name });

test("Summary and Failures begin with what the owners of Hachyderm reported", async ({ page }) => {
  await openTemplate(page);
  await dropFile(page, "hachyderm.plimsoll.json", hachyderm);
  await expect(designName(page)).toHaveValue(/Hachyderm/);
  await openPlace(page, "Summary");
  // Workers that are held take some seconds to solve.
  await expect(region(page, "Look at this first").getByRole("listitem")).toHaveText(reported.slice(0, 2), {
    timeout: 40_000,
  });
  await openPlace(page, "Failures");
  await expect(region(page, /^(?:Worst first|What could go wrong)/).getByRole("listitem")).toHaveText(reported);
});

test("two versions tell which findings came and went, and why", async ({ page }) => {
  await openTemplate(page);
  await part(page, "Link cache").click();
  await page.keyboard.press("Delete");
  await expect.poll(async () => (await storedSnapshots(page)).length).toBeGreaterThan(1);
  await expect(savedSign(page)).toBeVisible();
  await chooseInMenu(page, "Show earlier versions");
  const lines = region(page, /^Versions$/).getByRole("listitem");
  const came = lines.filter({ hasText: /^New.*Links 1 of 4 is offered more than it can serve, and 3 more like it/ });
  await expect(came).toContainText("Removed: Link cache");
});
