import { openTemplate, part } from "./support/editor.ts";
import { openPage } from "./support/pages.ts";
import { expect, test } from "./support/test.ts";

test("a requirement that is stated gives its rows at once, each says why, and undo takes them away", async ({
  page,
}) => {
  await openTemplate(page, "Chat application");
  await openPage(page, "Numbers");
  await expect(page.getByRole("heading", { name: /at the peak, 438.TB stored/ })).toBeVisible();
  const traffic = page.getByRole("region", { name: "Traffic" });
  await expect(traffic.getByText("Writes at the peak")).toHaveCount(0);

  const ratio = page.getByRole("textbox", { name: "Reads for each write" });
  await ratio.fill("10");
  await ratio.press("Enter");
  const writes = traffic.locator("summary", { hasText: "Writes at the peak" });
  await expect(writes).toContainText("journeys state");
  await expect(writes).toContainText("met");
  await writes.press("Enter");
  await expect(traffic.getByText("peak rate / (reads for each write + 1)")).toBeVisible();

  await page.getByRole("button", { name: /^Undo/ }).click();
  await expect(writes).toHaveCount(0);
});

test("answers rank the stores, with reasons and their sources", async ({ page }) => {
  await openTemplate(page);
  await openPage(page, "Numbers");
  await page.getByRole("button", { name: "Which store?" }).click();
  const choice = page.getByRole("region", { name: "Guided choice" });
  await choice.getByRole("checkbox", { name: "Rankings, counters and sets" }).check();
  await choice.getByLabel("How soon must it answer?").selectOption("Below a millisecond");
  const ranked = choice.getByRole("list", { name: "Options, the best first" }).getByRole("listitem");
  await expect(ranked.first()).toContainText("In-memory data structures");
  await expect(ranked.first()).toContainText("Sorted sets, counters and sets change in one step. (Redis documentation");
  await page.getByRole("searchbox", { name: "Search the guide" }).fill("Queue, stream or topic?");
  await choice.getByLabel("Who gets a message?").selectOption("One of several workers");
  await expect(ranked.first()).toContainText("Message queue");
});

test("a recommended database is added after the selected component in one undo step", async ({ page }) => {
  await openTemplate(page);
  await part(page, "Redirect API").click();
  await openPage(page, "Numbers");
  await page.getByRole("button", { name: "Which store?" }).click();
  const choice = page.getByRole("region", { name: "Guided choice" });
  await choice.getByLabel("What must never be wrong?").selectOption("Several records change together or not at all");
  await choice.getByLabel("What if it is lost?").selectOption("That must not happen");
  await choice.getByRole("button", { name: "Use it" }).first().click();
  await page.getByRole("menuitem", { name: "Add it behind Redirect API" }).click();
  const placed = part(page, "PostgreSQL");
  await expect(placed).toBeInViewport();
  await page.getByRole("button", { name: /^Undo/ }).click();
  await expect(placed).toHaveCount(0);

  await page.getByRole("searchbox", { name: "Search the guide" }).fill("Which caching strategy?");
  await choice.getByLabel("What is the traffic like?").selectOption("Writes of what is rarely read");
  await choice.getByRole("button", { name: "Use it" }).first().click();
  await page.getByRole("menuitem", { name: /^Set it on / }).click();
  await expect(page.getByLabel("Strategy", { exact: true })).toHaveValue("write-around");
});

test("requirements set the traffic until the user enters a rate", async ({ page }) => {
  await page.goto("/");
  await page.getByRole("button", { name: "New design" }).click();
  await openPage(page, "Numbers");
  const fill = async (name: string, value: string) => {
    const field = page.getByRole("textbox", { name, exact: true });
    await field.fill(value);
    await field.press("Enter");
  };
  await fill("Daily active users", "1000000");
  await fill("Requests a user and day", "5");
  await fill("Reads for each write", "9");
  const traffic = page.getByRole("region", { name: "Traffic" });
  await expect(traffic.getByText("Draw a client and what it calls")).toBeVisible();

  const find = page.getByRole("searchbox", { name: "Find a part" });
  for (const kind of ["client", "service"]) {
    await find.fill(kind);
    await find.press("Enter");
  }
  await find.fill("");
  await part(page, "Client").click();
  await page.keyboard.press("-");
  await page.keyboard.type("service");
  await page.keyboard.press("Enter");
  await openPage(page, "Numbers");
  await traffic.getByRole("button", { name: "Let this traffic start at Client" }).click();
  await expect(part(page, "Service")).toHaveAccessibleName(/174 per second/);
  await fill("Daily active users", "2000000");
  await expect(part(page, "Service")).toHaveAccessibleName(/347 per second/);

  await openPage(page, "Journeys");
  await page.getByRole("article", { name: "Reads" }).getByRole("button", { name: /Reads/ }).first().click();
  await fill("Rate at load 1", "500");
  await openPage(page, "Numbers");
  await expect(traffic.getByText("typed by hand, no longer linked")).toBeVisible();
  await traffic.getByRole("button", { name: "Link Reads to the requirements again" }).click();
  await expect(part(page, "Service")).toHaveAccessibleName(/347 per second/);
});
