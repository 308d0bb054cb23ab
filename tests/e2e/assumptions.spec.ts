import { openSection, openTab, paneSection } from "./support/analysis-pane.ts";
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

test("a default value shows its range and can be set in place", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: /^URL shortener/ })).toBeVisible();
  await dropFile(page, "shop.plimsoll.json", shop);
  await page.getByRole("button", { name: "All assumptions" }).click({ timeout: 30_000 });

  await test.step("set the hit ratio", async () => {
    const field = page.getByRole("textbox", { name: /^Redis hit rat/ });
    const row = paneSection(page, "Uncertain inputs").getByRole("listitem").filter({ has: field });
    await expect(row).toContainText(/Likely \d+% to \d+%\. Mainly affects max throughput/);
    await field.pressSequentially("50");
    await expect(componentNode(page, "Orders")).toHaveAccessibleName(/overloaded/i);
    await expect(field).toHaveValue("50");
    await expect(row).toContainText("It was 80%.");
    await field.press("Escape");
    await expect(field).toHaveCount(0);
  });

  await test.step("the Risks tab shows the effect, and one undo reverts it", async () => {
    const risks = await openTab(page, "Risks");
    await risks.getByRole("button", { name: "Effect of the last change" }).click();
    await expect(risks).toContainText(/80% → 50%\. Traffic to Orders changed from 80\sreq\/s to 200\sreq\/s/u);
    await page.getByRole("button", { name: /^Undo: Change hit rat/ }).click();
    await expect(componentNode(page, "Orders")).not.toHaveAccessibleName(/overloaded/i);
  });

  await test.step("the Cost tab compares the total with a budget, and a custom price changes it", async () => {
    const prices = await openSection(page, "Prices");
    const total = page.getByRole("list", { name: "Total cost" }).getByRole("button", { name: /^Monthly cost/ });
    await page.getByRole("textbox", { name: "Monthly budget" }).fill("100k");
    await expect(total).toContainText("Within $100,000 budget");
    await prices.getByRole("textbox", { name: /^Managed databases/ }).fill("1000");
    await expect(total).toContainText("Over $100,000 budget");
    await expect(paneSection(page, "Cost by component").getByRole("gridcell").first()).toContainText("Orders");
  });
});
