import { readFileSync } from "node:fs";
import { metricTile, openTab } from "./support/analysis-pane.ts";
import { componentNode, dropFile } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.beforeEach(async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: /Blank canvas/ }).first()).toBeVisible();
});

test("a realistic design has the same availability and downtime in its tile and in the Risks tab", async ({ page }) => {
  const food = readFileSync(new URL("../support/realistic/designs/food.plimsoll.json", import.meta.url));
  await dropFile(page, "food.plimsoll.json", food);
  // Browse needs the CDN (8.8 h), and S3 and the menu database for a tenth of its requests each.
  await expect(metricTile(page, "Availability")).toContainText(/99\.88%.*down 10\sh/is, { timeout: 30_000 });
  const risks = await openTab(page, "Risks");
  await expect(risks).toContainText(/99\.88%, down 10\sh a year/);
  await risks.getByText("Downtime by journey and cause").click();
  await expect(risks).toContainText(/Any impact\/year\s*24\sh/);
});

test("marking a load balancer's targets as copies lowers downtime, and can be undone", async ({ page }) => {
  await dropFile(page, "sketch.txt", "users reads 100/s -> lb -> menu service x1, order service x1");
  // One instance is down 10 min a year. A redundant pair, such as the load balancer, shares a tenth of its failures.
  const tile = metricTile(page, "Availability");
  await expect(tile).toContainText(/down 11\smin/i);
  await componentNode(page, "Load balancer").click();
  await page.getByRole("radio", { name: "Copies" }).click();
  await openTab(page, "Overview");
  await expect(tile).toContainText(/down 2\smin/i);
  await page.keyboard.press("ControlOrMeta+z");
  await expect(tile).toContainText(/down 11\smin/i);
});
