import { openSection, openTab, paneSection } from "./support/analysis-pane.ts";
import { dropFile, openHome } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("a small sketch names its machines, and a commitment discount shows in the arithmetic", async ({ page }) => {
  await openHome(page);
  await dropFile(page, "hobby.line.txt", "users 10k/day -> alb: 50 KB responses\nalb -> api -> postgres, s3");
  await expect(await openTab(page, "Assumptions")).toContainText("db.t3.micro", { timeout: 30_000 });
  const discount = (await openSection(page, "Prices")).getByLabel("Commitment discount");
  await discount.fill("25");
  await discount.press("Enter");
  const costs = paneSection(page, "Cost by component");
  await costs.getByRole("button", { name: /explain monthly cost of API$/ }).click();
  await expect(page.getByRole("row", { name: "2 × t3.micro × $0.0104/h × 730 h × (1 − 25%) $11.4" })).toBeVisible();
  await expect(costs.getByRole("row", { name: /^API / }).first()).toContainText(/20\d\d-\d\d price/);
  await expect(costs).not.toContainText("730 h");
  await expect(page.getByRole("list", { name: "Total cost" })).toContainText(/at least.*Assumes t3.micro/);
});
