import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { inspectorPane } from "./support/analysis-pane.ts";
import { openEmptyDesign } from "./support/canvas.ts";
import { componentNode, utilization } from "./support/editor.ts";
import { InputCounter } from "./support/input-counter.ts";
import { quickAdd } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign } from "./support/undo.ts";

const button = (page: Page, name: string): Locator => inspectorPane(page).getByRole("button", { name, exact: true });

async function addJourney(page: Page, input: InputCounter, name: RegExp): Promise<void> {
  await input.clickOn(inspectorPane(page).getByRole("button", { name }));
}

test("a student compares two shard keys, and finds why search is stale, in ten actions each", async ({ page }) => {
  await openEmptyDesign(page);
  const inspector = inspectorPane(page);

  await test.step("a read by another key asks every shard", async () => {
    await quickAdd(page, "users 4000/s -> api -> orders db (8 shards)");
    const input = new InputCounter(page);
    await input.clickOn(componentNode(page, "Orders DB"));
    await input.clickOn(button(page, "Add Order"));
    await addJourney(page, input, /^Add “Reads.*: Order/);
    const shardKey = inspector.getByRole("textbox", { name: "Shard key of Order" });
    await input.clickOn(shardKey);
    await input.enter("user_id");
    await input.clickOn(inspector.getByRole("textbox", { name: /look up Order by$/ }));
    await input.enter("email");
    const usedBy = inspector.getByRole("table", { name: "Used by" });
    await expect(usedBy).toContainText("All 8");
    await expect(componentNode(page, "Orders DB")).toContainText("Order, by user_id");
    await expect(inspector.getByRole("article", { name: /every shard/ })).toBeVisible();
    await expectAccessible(page, "a store's data", 'section[aria-label="Data"]');
    const scattered = await utilization(page, "Orders DB");

    await input.clickOn(shardKey);
    await page.keyboard.press("Control+a");
    await input.enter("email");
    await expect(usedBy).not.toContainText("All 8");
    await expect.poll(() => utilization(page, "Orders DB")).toBeLessThan(scattered / 2);
    expect(input.actions).toBeLessThanOrEqual(10);
  });

  await clearDesign(page);

  await test.step("a copy names its delays, and its write path is highlighted until Escape", async () => {
    await quickAdd(
      page,
      "users 100/s -> api -> posts db, post search, users db; posts db -> kafka -> indexer -> post search",
    );
    const input = new InputCounter(page);
    await input.clickOn(componentNode(page, "Posts DB"));
    await input.clickOn(button(page, "Add Post"));
    await addJourney(page, input, /^Add “Writes.*: Post/);
    await input.clickOn(componentNode(page, "Post search"));
    await input.clickOn(button(page, "Add Post"));
    await expect(inspector.getByRole("table", { name: "This copy" })).toContainText(/About.*Indexer.*refresh/);
    await input.clickOn(componentNode(page, "Post search").getByText(/^Post · about .* behind$/));
    const chip = page.getByRole("region", { name: "Highlighted entity" });
    await expect(chip).toContainText("Written to Posts DB, and copied to one store");
    expect(input.actions).toBeLessThanOrEqual(10);
    await expectAccessible(page, "a highlighted entity", '.react-flow, section[aria-label="Highlighted entity"]');
    await page.keyboard.press("Escape");
    await expect(chip).toBeHidden();
  });
});
