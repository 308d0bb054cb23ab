import { openSection } from "./support/analysis-pane.ts";
import { componentNode, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("the selection guide ranks options with sources, and adds one in one undo step", async ({ page }) => {
  await openTemplate(page);
  await componentNode(page, "Redirect API").click();
  await openSection(page, "Capacity estimate");
  await page.getByText("Selection guides").click();
  await page.getByRole("button", { name: "Choosing a database" }).click();
  const guide = page.getByRole("region", { name: "Selection guide" });
  const ranked = guide.getByRole("list", { name: "Options, best first" }).getByRole("listitem");
  await guide.getByLabel("Start from the data in").selectOption("No store");
  const leaderboards = guide.getByRole("checkbox", { name: "Leaderboards, counters, and sets" });
  await leaderboards.check();
  await guide.getByLabel("What latency do you need?").selectOption("Under 1 ms");
  await expect(ranked.first()).toContainText("In-memory data structures");
  await expect(ranked.first()).toContainText("Sorted sets, counters, and sets update atomically. (Redis documentation");
  await leaderboards.uncheck();
  await guide.getByLabel("What latency do you need?").selectOption({ index: 0 });

  await guide.getByLabel("What consistency do you need?").selectOption("Multi-record transactions");
  await guide.getByLabel("Is data loss acceptable?").selectOption("No");
  await ranked.first().getByRole("button", { name: "Add relational database" }).click();
  const added = componentNode(page, "Relational database");
  await expect(added).toBeInViewport();
  await page.getByRole("button", { name: /^Undo/ }).click();
  await expect(added).toHaveCount(0);

  await page.getByRole("searchbox", { name: "Search the guide" }).fill("Queue vs. stream vs. topic");
  await guide.getByLabel("Who receives each message?").selectOption("One of several workers");
  await expect(ranked.first()).toContainText("Message queue");
});
