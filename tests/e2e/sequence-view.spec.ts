import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { journeyRow, openJourney, openTab } from "./support/analysis-pane.ts";
import { boxOf } from "./support/canvas.ts";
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

test("edits calls by keyboard, with undo", async ({ page }) => {
  await openCheckout(page);

  await test.step("makes two calls parallel and undoes it by keyboard", async () => {
    await press(page, "Shift+S");
    await expect(call(page, /^Step 1\b/)).toBeFocused();
    const before = await meanMs(page);
    const index = await call(page, payment).evaluate((row) => [...(row.parentElement?.children ?? [])].indexOf(row));
    await press(page, ...Array<string>(index).fill("ArrowDown"), "p");
    await expect(call(page, `${payment}, in parallel`)).toBeFocused();
    await expect.poll(() => meanMs(page)).toBeLessThan(before);
    await press(page, "Control+z");
    await expect.poll(() => meanMs(page)).toBe(before);
    await expect(call(page, payment)).toBeFocused();

    await press(page, "Control+a");
    await expect(page.getByText("To use “Select all”, switch to Diagram.")).toBeVisible();
    await press(page, "Escape");
    await expect(page.getByRole("radio", { name: "Diagram" })).toBeChecked();
    await press(page, "Escape");
    await expect(region(page, "Selected journey")).toBeHidden();
    await expect(journeyRow(page, "Checkout")).toHaveAttribute("aria-expanded", "false");
  });

  await test.step("creates a call's target in one undo step, and shrinks to fit it", async () => {
    await journeyRow(page, "Checkout").press("Enter");
    await page.getByRole("radio", { name: "Sequence" }).click();
    await call(page, payment).press("a");
    await page.getByPlaceholder("Order service calls…").fill("Voucher service");
    await press(page, "Enter");
    const added = call(page, "Order service to Voucher service");
    await expect(added).toBeFocused();
    await expect(added).toBeInViewport({ ratio: 0.99 });
    await press(page, "Control+z", "Escape");
    await expect(componentNode(page, "Stripe")).toBeVisible();
    await expect(componentNode(page, "Voucher service")).toHaveCount(0);
  });
});

test("edits calls with the mouse", async ({ page }) => {
  await openCheckout(page);
  await page.getByRole("radio", { name: "Sequence" }).click();
  const before = await meanMs(page);
  const onNumber = { position: { x: 36, y: 18 } };
  await call(page, payment).click(onNumber);
  await button(page, /^Run in parallel/).click();
  await expect.poll(() => meanMs(page)).toBeLessThan(before);
  await button(page, /^Undo/).first().click();
  await expect.poll(() => meanMs(page)).toBe(before);

  await button(page, "Add call from Order service").click();
  await page
    .getByRole("dialog")
    .getByRole("option", { name: /^Elasticsearch/ })
    .click();
  const added = call(page, "Order service to Elasticsearch");
  await added.dblclick(onNumber);
  await page.keyboard.type("Index order\n");
  await expect(call(page, "Index order")).toBeFocused();

  await added.hover(onNumber);
  await page.mouse.down();
  const target = await boxOf(call(page, payment));
  await page.mouse.move(target.x + 36, target.y + 10, { steps: 3 });
  await expect(page.getByText(/^Move before .*Payment service/)).toBeVisible();
  await page.mouse.up();
  await expect(added.locator("+ *")).toHaveAccessibleName(new RegExp(payment));

  await added.click({ ...onNumber, button: "right" });
  await page.getByRole("menuitem", { name: /^Options/ }).click();
  await expect(page.getByRole("textbox", { name: "Calls per request" })).toBeFocused();
  await page.keyboard.type("0\n");
  await expect(page.getByText(/^Enter a count above 0/)).toBeVisible();
  await expectAccessible(page, "sequence view", "main");
  await page.getByRole("textbox", { name: "Calls per request" }).fill("20%");
  await button(page, "Apply").click();
  await expect(added).toHaveAccessibleName(/20%/);
  await button(page, "Remove call").click();
  await expect(added).toBeHidden();
  await expect.poll(() => meanMs(page)).toBe(before);

  await button(page, "Analyze").click();
  await expect(call(page, payment)).not.toHaveAccessibleName(/\bms\b/);
  await button(page, "Reset route").click();
  await expect(call(page, payment)).toBeHidden();
});

test("edits a sequence by keyboard in an interview, without metrics", async ({ page }) => {
  await startInterview(page);
  await goToPhase(page, "Design");
  await quickAdd(page, "Browsers -> lb -> api -> redis, postgres");
  await runCommand(page, "sequence diagram");
  await expect(call(page, /^Step 1\b/)).toBeFocused();
  await press(page, "End", "a");
  await page.keyboard.type("postgres\n");
  await press(page, "Enter");
  await page.keyboard.type("Count click\n");
  await expect(call(page, "Step 5: Count click")).toBeFocused();
  await press(page, "Alt+ArrowUp");
  await expect(call(page, "Step 4: Count click")).toBeFocused();
  await press(page, "Delete");
  await expect(call(page, "Step 4: Read")).toBeFocused();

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
