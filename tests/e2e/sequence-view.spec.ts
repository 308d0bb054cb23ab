import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { inspectorPane, journeyRow, openJourney, openTab } from "./support/analysis-pane.ts";
import { componentNode, dropFile, openHome, runCommand } from "./support/editor.ts";
import { button, goToPhase, quickAdd, region, startInterview } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const sequence = (page: Page): Locator => page.getByRole("region", { name: /^Sequence of/ });
const call = (page: Page, name: string | RegExp): Locator => sequence(page).getByRole("option", { name });
const meanMs = async (page: Page): Promise<number> =>
  Number((await sequence(page).getByText("Mean latency:").textContent())?.replace(/[^\d.]/g, ""));

async function openCheckout(page: Page): Promise<void> {
  await openHome(page);
  await dropFile(
    page,
    "food.plimsoll.json",
    readFileSync(new URL("../support/realistic/food-guessed.plimsoll.json", import.meta.url)),
  );
  await expect(journeyRow(page, "Checkout")).toBeVisible({ timeout: 30_000 });
  await quickAdd(page, "journey Checkout { Customer app -> Order service }");
  await openTab(page, "Overview");
  await openJourney(page, "Checkout");
  await expect(componentNode(page, "Stripe")).toHaveAccessibleName(/ 60 per second/);
}

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

const payment = "Order service to Payment service";

const designText = (page: Page): Locator => page.getByRole("textbox", { name: "Design text" });

test("leads to a call's connection, the text, and Trace path by keyboard", async ({ page }) => {
  await openCheckout(page);
  await press(page, "Shift+S");
  await expect(call(page, /^Step 1\b/)).toBeFocused();

  await test.step("the arrow keys select a call, and C opens its connection", async () => {
    const index = await call(page, payment).evaluate((row) => [...(row.parentElement?.children ?? [])].indexOf(row));
    await press(page, ...Array<string>(index).fill("ArrowDown"));
    await expect(call(page, payment)).toBeFocused();
    await press(page, "Control+a");
    await expect(page.getByText("To use “Select all”, switch to Diagram.")).toBeVisible();
    await press(page, "c");
    await expect(inspectorPane(page)).toContainText("Payment service");
  });

  await test.step("Enter opens the text, whose edits the sequence shows", async () => {
    const before = await meanMs(page);
    await call(page, payment).press("Enter");
    await expect(designText(page)).toBeFocused();
    await press(page, "Control+End");
    await designText(page).getByText("API gateway -> Order service").last().click();
    await press(page, "End");
    await page.keyboard.insertText("; Order service -> Payment service: Charge card, x3");
    await expect(call(page, "Charge card")).toBeVisible();
    await expect.poll(() => meanMs(page)).toBeGreaterThan(before);
    await expect(designText(page)).toBeFocused();
  });

  await test.step("A starts Trace path", async () => {
    await call(page, payment).press("a");
    await expect(region(page, "Trace path")).toBeVisible();
    await expect(sequence(page)).toBeHidden();
  });
});

test("leads to the text and Trace path with one click, and resets a route", async ({ page }) => {
  await openCheckout(page);
  await page.getByRole("radio", { name: "Sequence" }).click();
  await expect(call(page, payment)).toBeVisible();
  await expectAccessible(page, "sequence view", "main");
  await sequence(page).getByRole("button", { name: "Edit as text" }).click();
  await expect(designText(page)).toBeFocused();

  await button(page, "Analyze").click();
  await expect(call(page, payment)).not.toHaveAccessibleName(/\bms\b/);
  await button(page, "Reset journey route").click();
  await expect(call(page, payment)).toBeHidden();

  await sequence(page).getByRole("button", { name: "Trace path" }).click();
  await expect(region(page, "Trace path")).toBeVisible();
});

test("shows a sequence in an interview, without metrics", async ({ page }) => {
  await startInterview(page);
  await goToPhase(page, "Design");
  await quickAdd(page, "Browsers -> lb -> api -> redis, postgres");
  await runCommand(page, "sequence diagram");
  await expect(call(page, /^Step 1\b/)).toBeFocused();
  await press(page, "End");
  await expect(call(page, "Step 4: Read")).toBeFocused();
  await expect(sequence(page).locator("[aria-busy=false]")).toBeVisible();

  const metrics = /\bms\b|latency|slowest|overloaded|%/i;
  expect(await sequence(page).ariaSnapshot()).not.toMatch(metrics);
  const drawnText = await sequence(page)
    .locator("img")
    .evaluateAll((images) =>
      images
        .flatMap((image) => decodeURIComponent(image.getAttribute("src") ?? "").match(/[^>]*(?=<\/text>)/g))
        .join(" "),
    );
  expect(drawnText).toContain("Response");
  expect(drawnText).not.toMatch(metrics);
});
