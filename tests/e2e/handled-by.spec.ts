import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { expectNoViolations } from "./support/accessibility.ts";
import { journeyRow, openTab, paneSection } from "./support/analysis-pane.ts";
import { dropFile, openHome } from "./support/editor.ts";
import { quickAdd } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const food = readFileSync(new URL("../support/realistic/food-guessed.plimsoll.json", import.meta.url));
const services = [
  ["Browse", "Menu service", "2,000"],
  ["Checkout", "Order service", "60"],
  ["Track order", "Tracking service", "1,500"],
  ["Courier location", "Location service", "3,000"],
] as const;

const connection = (page: Page, name: string) => page.getByRole("group", { name: new RegExp(`^${name}`) });
const guesses = (page: Page) => paneSection(page, "Handled by").getByRole("button", { name: /^Confirm the service/ });

test.beforeEach(async ({ page }) => {
  await openHome(page);
  await dropFile(page, "food.plimsoll.json", food);
  await expect(journeyRow(page, "Browse")).toBeVisible({ timeout: 30_000 });
});

async function expectRouted(page: Page): Promise<void> {
  for (const [, service, rate] of services)
    await expect(connection(page, `API gateway to ${service}`)).toHaveAccessibleName(new RegExp(` ${rate}\\s`));
  await expect(connection(page, "Payment service to Stripe")).toHaveAccessibleName(/ 60\s/);
}

test("journeys get their services by keyboard, and then new connections", async ({ page }) => {
  await test.step("four journeys get their services in at most 12 keyboard actions", async () => {
    // Each shortcut, key, or typed phrase is one action.
    let actions = 0;
    const act = (method: "press" | "type", keys: string): Promise<void> => {
      actions += 1;
      return page.keyboard[method](keys);
    };
    await act("press", "ControlOrMeta+k");
    await expect(page.getByRole("dialog").getByRole("combobox")).toBeFocused();
    await act("type", "handled by");
    await expect(page.getByRole("option", { name: /^Choose services/, selected: true })).toBeVisible();
    await act("press", "Enter");
    await expect(page.getByRole("heading", { name: "Handled by" })).toBeFocused();
    await expect(guesses(page)).toHaveCount(4);
    await expectNoViolations(page, "Handled by", "[data-region=pane]");
    for (const [journey, service] of services) {
      await act("press", "Tab");
      await expect(page.getByRole("combobox", { name: `${journey} is handled by` })).toBeFocused();
      await act("press", service.charAt(0));
    }
    await expect(guesses(page)).toHaveCount(0);
    expect(actions).toBeLessThanOrEqual(12);
    await expectRouted(page);
    await expect(connection(page, "API gateway to Search service")).toHaveAccessibleName(/not in any journey/);
  });

  await test.step("a new connection joins the selected journey, or offers to", async () => {
    await openTab(page, "Overview");
    const help = connection(page, "API gateway to Help");
    await quickAdd(page, "API gateway -> Help");
    await expect(help).toHaveAccessibleName(/not in any journey/);
    await page.getByRole("button", { name: "Add to 4 journeys" }).click();
    await expect(help).toHaveAccessibleName(/ 3,280\s/);

    await openTab(page, "Overview");
    await journeyRow(page, "Checkout").click();
    await quickAdd(page, "API gateway -> Gifts");
    await expect(connection(page, "API gateway to Gifts")).toHaveAccessibleName(/ 20\s/);
    await page.getByRole("button", { name: /^Undo: / }).click();
    await expect(connection(page, "API gateway to Gifts")).toHaveCount(0);
  });
});
