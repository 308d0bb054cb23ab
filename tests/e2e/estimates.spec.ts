import { openPage } from "./support/analysis-pane.ts";
import { componentNode, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("setting a requirement adds estimates with formulas, and undo removes them", async ({ page }) => {
  await openTemplate(page, "Chat application");
  await openPage(page, "Estimates");
  await expect(page.getByRole("heading", { name: /at peak, 438.TB stored/ })).toBeVisible();
  const traffic = page.getByRole("region", { name: "Traffic" });
  await expect(traffic.getByText("Peak writes")).toHaveCount(0);

  const ratio = page.getByRole("textbox", { name: "Reads per write" });
  await ratio.fill("10");
  await ratio.press("Enter");
  const writes = traffic.locator("summary", { hasText: "Peak writes" });
  await expect(writes).toContainText("journeys total");
  await expect(writes).toContainText("met");
  await writes.press("Enter");
  await expect(traffic.getByText("peak rate / (reads per write + 1)")).toBeVisible();

  await page.getByRole("button", { name: /^Undo/ }).click();
  await expect(writes).toHaveCount(0);
});

test("the selection guide ranks options and gives reasons with sources", async ({ page }) => {
  await openTemplate(page);
  await openPage(page, "Estimates");
  await page.getByRole("button", { name: "Choosing a database" }).click();
  const guide = page.getByRole("region", { name: "Selection guide" });
  await guide.getByRole("checkbox", { name: "Leaderboards, counters, and sets" }).check();
  await guide.getByLabel("What latency do you need?").selectOption("Under 1 ms");
  const ranked = guide.getByRole("list", { name: "Options, best first" }).getByRole("listitem");
  await expect(ranked.first()).toContainText("In-memory data structures");
  await expect(ranked.first()).toContainText("Sorted sets, counters, and sets update atomically. (Redis documentation");
  await page.getByRole("searchbox", { name: "Search the guide" }).fill("Queue vs. stream vs. topic");
  await guide.getByLabel("Who receives each message?").selectOption("One of several workers");
  await expect(ranked.first()).toContainText("Message queue");
});

test("a recommended database is added after the selected component in one undo step", async ({ page }) => {
  await openTemplate(page);
  await componentNode(page, "Redirect API").click();
  await openPage(page, "Estimates");
  await page.getByRole("button", { name: "Choosing a database" }).click();
  const guide = page.getByRole("region", { name: "Selection guide" });
  await guide.getByLabel("What consistency do you need?").selectOption("Multi-record transactions");
  await guide.getByLabel("Is data loss acceptable?").selectOption("No");
  await guide.getByRole("button", { name: "Use option" }).first().click();
  await page.getByRole("menuitem", { name: "Add downstream of Redirect API" }).click();
  const added = componentNode(page, "PostgreSQL");
  await expect(added).toBeInViewport();
  await page.getByRole("button", { name: /^Undo/ }).click();
  await expect(added).toHaveCount(0);

  await page.getByRole("searchbox", { name: "Search the guide" }).fill("Caching strategies");
  await guide.getByLabel("What is the workload?").selectOption("Written but rarely read");
  await guide.getByRole("button", { name: "Use option" }).first().click();
  await page.getByRole("menuitem", { name: /^Apply to / }).click();
  await expect(page.getByLabel("Strategy", { exact: true })).toHaveValue("write-around");
});

test("requirements set the traffic until the user enters a rate", async ({ page }) => {
  await page.goto("/");
  await page.getByRole("button", { name: "New design" }).click();
  await openPage(page, "Estimates");
  const fill = async (name: string, value: string) => {
    const field = page.getByRole("textbox", { name, exact: true });
    await field.fill(value);
    await field.press("Enter");
  };
  await fill("Daily active users", "1000000");
  await fill("Requests per user per day", "5");
  await fill("Reads per write", "9");
  const traffic = page.getByRole("region", { name: "Traffic" });
  await expect(traffic.getByText("add a client and connect it to a component")).toBeVisible();

  const search = page.getByRole("searchbox", { name: "Search components" });
  for (const kind of ["client", "service"]) {
    await search.fill(kind);
    await search.press("Enter");
  }
  await search.fill("");
  await componentNode(page, "Client").click();
  await page.keyboard.press("-");
  await page.keyboard.type("service");
  await page.keyboard.press("Enter");
  await openPage(page, "Estimates");
  await traffic.getByRole("button", { name: "Start this traffic at Client" }).click();
  await expect(componentNode(page, "Service")).toHaveAccessibleName(/174 per second/);
  await fill("Daily active users", "2000000");
  await expect(componentNode(page, "Service")).toHaveAccessibleName(/347 per second/);

  await openPage(page, "Journeys");
  await page.getByRole("article", { name: "Reads" }).getByRole("button", { name: /Reads/ }).first().click();
  await fill("Peak rate", "500");
  await openPage(page, "Estimates");
  await expect(traffic.getByText("set manually")).toBeVisible();
  await traffic.getByRole("button", { name: "Relink Reads to requirements" }).click();
  await expect(componentNode(page, "Service")).toHaveAccessibleName(/347 per second/);
});
