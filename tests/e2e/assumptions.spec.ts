import { linkedSystemsFile } from "../bench/support/linked-systems.ts";
import { analysisTab, openTab } from "./support/analysis-pane.ts";
import { componentNode, dropFile } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/** The cache absorbs all but 80 of 400 req/s, and the database can serve 100 req/s. */
const shop = JSON.stringify({
  format: "plimsoll",
  version: 1,
  name: "Shop",
  journeys: [{ id: "browse", name: "Browse", source: "fans", ratePerSecond: 400 }],
  nodes: [
    { id: "fans", name: "Fans", kind: "client" },
    { id: "api", name: "Shop API", kind: "service", settings: { instances: 3 } },
    { id: "cache", name: "Redis", kind: "cache" },
    { id: "db", name: "Orders", kind: "relational-database", settings: { capacityPerSecond: 100 } },
  ],
  edges: [
    { source: "fans", target: "api" },
    { source: "api", target: "cache" },
    { source: "api", target: "db" },
  ],
});

test("an assumption can be set in the Assumptions tab, and the Failures tab shows the result", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: /^URL shortener/ })).toBeVisible();
  await dropFile(page, "shop.plimsoll.json", shop);
  await expect(page.getByRole("heading", { name: "Handles up to 1.24× peak load" })).toBeVisible({ timeout: 30_000 });
  await page.getByRole("button", { name: "View assumptions" }).click();
  await expect(analysisTab(page, "Assumptions")).toBeFocused();
  const row = page.getByRole("listitem").filter({ hasText: "Redis: hit ratio" });
  await expect(row).toContainText(/At 60%, the design saturates at 0\.625×, not 1\.25×/u, { timeout: 30_000 });
  await row.getByRole("button").press("Enter");
  await expect(row.getByRole("textbox", { name: "Hit ratio" })).toBeFocused();
  await page.keyboard.type("50");
  await expect(componentNode(page, "Orders")).toHaveAccessibleName(/overloaded/);
  await expect(row.getByRole("textbox")).toHaveValue("50");

  const failures = await openTab(page, "Failures");
  const lastChange = failures.getByRole("region", { name: "Effect of the last change" });
  await expect(lastChange).toContainText(
    /Redis: hit ratio 80% → 50%\. Traffic to Orders changed from 80\sreq\/s to 200\sreq\/s/u,
  );
  await page.getByRole("button", { name: "Undo: Change hit ratio" }).click();
  await expect(
    lastChange
      .getByRole("listitem")
      .filter({ hasText: "Traffic to Orders changed from 200 req/s to 80 req/s" })
      .first(),
  ).toBeVisible();
});

test("in a large design, assumptions are recomputed only on request and show the load that they apply to", async ({
  page,
}) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: /^URL shortener/ })).toBeVisible();
  await dropFile(page, "large.plimsoll.json", linkedSystemsFile(60));
  const values = (await openTab(page, "Assumptions")).getByRole("region", { name: "Default values" });
  await expect(values.getByRole("listitem")).toHaveCount(3, { timeout: 60_000 });
  await page.getByRole("slider", { name: "Load" }).press("ArrowRight");
  await expect(values).toContainText("Analyzed at 1× peak load.");
  await values.getByRole("button", { name: "Rerun at the current load" }).press("Enter");
  await expect(values.locator("[aria-busy=false]")).toBeFocused({ timeout: 60_000 });
  await expect(values).not.toContainText("Analyzed at");
  await expect(values.getByRole("listitem")).toHaveCount(3);
});
