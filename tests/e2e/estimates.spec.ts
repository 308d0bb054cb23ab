import type { Page } from "@playwright/test";
import { openJourney, openSection } from "./support/analysis-pane.ts";
import { addComponent } from "./support/canvas.ts";
import { componentNode, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const trafficGroup = (page: Page) =>
  page.locator("details", { has: page.locator("summary", { hasText: /^Traffic$/ }) });

test("setting a requirement adds estimates with formulas, and undo removes them", async ({ page }) => {
  await openTemplate(page, "Chat application");
  await openSection(page, "Capacity estimate");
  await expect(page.getByText(/at peak, 438.TB stored/)).toBeVisible();
  const traffic = trafficGroup(page);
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

test("the selection guide ranks options with sources, and applies one in one undo step", async ({ page }) => {
  await openTemplate(page);
  await componentNode(page, "Redirect API").click();
  await openSection(page, "Capacity estimate");
  await page.getByText("Selection guides").click();
  await page.getByRole("button", { name: "Choosing a database" }).click();
  const guide = page.getByRole("region", { name: "Selection guide" });
  const ranked = guide.getByRole("list", { name: "Options, best first" }).getByRole("listitem");
  const leaderboards = guide.getByRole("checkbox", { name: "Leaderboards, counters, and sets" });
  await leaderboards.check();
  await guide.getByLabel("What latency do you need?").selectOption("Under 1 ms");
  await expect(ranked.first()).toContainText("In-memory data structures");
  await expect(ranked.first()).toContainText("Sorted sets, counters, and sets update atomically. (Redis documentation");
  await leaderboards.uncheck();
  await guide.getByLabel("What latency do you need?").selectOption({ index: 0 });

  await guide.getByLabel("What consistency do you need?").selectOption("Multi-record transactions");
  await guide.getByLabel("Is data loss acceptable?").selectOption("No");
  await guide.getByRole("button", { name: "Use option" }).first().click();
  await page.getByRole("menuitem", { name: "Add downstream of Redirect API" }).click();
  const added = componentNode(page, "PostgreSQL");
  await expect(added).toBeInViewport();
  await page.getByRole("button", { name: /^Undo/ }).click();
  await expect(added).toHaveCount(0);

  await page.getByRole("searchbox", { name: "Search the guide" }).fill("Queue vs. stream vs. topic");
  await guide.getByLabel("Who receives each message?").selectOption("One of several workers");
  await expect(ranked.first()).toContainText("Message queue");

  await page.getByRole("searchbox", { name: "Search the guide" }).fill("Caching strategies");
  await guide.getByLabel("What is the workload?").selectOption("Written but rarely read");
  await guide.getByRole("button", { name: "Use option" }).first().click();
  await page.getByRole("menuitem", { name: /^Apply to / }).click();
  await expect(page.getByLabel("Strategy", { exact: true })).toHaveValue("write-around");
});

test("requirements set the traffic until the user enters a rate", async ({ page }) => {
  await page.goto("/");
  await page.getByRole("button", { name: "Blank canvas" }).click();
  await openSection(page, "Capacity estimate");
  const fill = async (name: string, value: string) => {
    const field = page.getByRole("textbox", { name, exact: true });
    await field.fill(value);
    await field.press("Enter");
  };
  await fill("Daily active users", "1000000");
  await fill("Requests per user per day", "5");
  await fill("Reads per write", "9");
  const traffic = trafficGroup(page);
  await expect(traffic.getByText("add a client and connect it to a component")).toBeVisible();

  for (const kind of ["client", "service"]) await addComponent(page, kind);
  await openSection(page, "Capacity estimate");
  await traffic.getByRole("button", { name: "Start this traffic at Client" }).click();
  await expect(componentNode(page, "Service")).toHaveAccessibleName(/174 per second/);
  await fill("Daily active users", "2000000");
  await expect(componentNode(page, "Service")).toHaveAccessibleName(/347 per second/);

  await openSection(page, "Journeys");
  await openJourney(page, "Reads");
  await fill("Rate of Reads", "500");
  await openSection(page, "Capacity estimate");
  await expect(traffic.getByText("set manually")).toBeVisible();
  await traffic.getByRole("button", { name: "Relink Reads to requirements" }).click();
  await expect(componentNode(page, "Service")).toHaveAccessibleName(/347 per second/);
});
