import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { expectNoViolations } from "./support/accessibility.ts";
import { journeyRow, openJourney, openTab, paneSection } from "./support/analysis-pane.ts";
import { pasteText } from "./support/canvas.ts";
import { componentNode, dropFile, openHome } from "./support/editor.ts";
import { quickAdd } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 } });

const realistic = (path: string): Buffer => readFileSync(new URL(`../support/realistic/${path}`, import.meta.url));
const connection = (page: Page, name: string) => page.getByRole("group", { name: new RegExp(`^${name}`) });

test("five actions paste a shop, set its checkouts, and find what makes them slow", async ({ page }) => {
  await openHome(page);
  const journeys = paneSection(page, "Journeys");
  const actions = [
    () => pasteText(page, realistic("reviewed/shop.line.txt").toString()),
    () =>
      journeys.getByRole("textbox", { name: "Rate of Writes to Order service (guessed)" }).click({ timeout: 30_000 }),
    () => page.keyboard.type("40\n"),
    () =>
      journeys.getByRole("button", { name: /^p99 of Writes to Order service: 1\.\d\ss/u }).click({ timeout: 30_000 }),
  ];
  for (const act of actions) await act();
  await expect(journeys.getByRole("radio", { name: "Slowest 1%" })).toBeChecked();
  await expect(journeys.locator("[data-slowest]")).toContainText("Stripe");
  await expect(componentNode(page, "Stripe")).toHaveAccessibleName(/ 40 per second/);
  await expectNoViolations(page, "Journeys", "[data-region=pane]");
});

const services = [
  ["Browse", "Menu service", "2,000"],
  ["Checkout", "Order service", "60"],
  ["Track order", "Tracking service", "1,500"],
  ["Courier location", "Location service", "3,000"],
] as const;

test("journeys get traced paths, and then new connections", async ({ page }) => {
  await openHome(page);
  await dropFile(page, "food.plimsoll.json", realistic("food-guessed.plimsoll.json"));
  await expect(journeyRow(page, "Browse")).toBeVisible({ timeout: 30_000 });

  await test.step("one component sets a journey's service, by keyboard", async () => {
    for (const [journey, service] of services) {
      const section = await openJourney(page, journey);
      await section.getByRole("button", { name: "Trace path" }).press("Enter");
      await expect(page.getByRole("region", { name: "Trace path" })).toBeVisible();
      await componentNode(page, service).press("Space");
      await page.keyboard.press("Enter");
      await expect(page.getByRole("region", { name: "Trace path" })).toBeHidden();
    }
    await page.getByRole("button", { name: "Deselect journey" }).click();
    for (const [, service, rate] of services)
      await expect(connection(page, `API gateway to ${service}`)).toHaveAccessibleName(new RegExp(` ${rate}\\s`));
    await expect(connection(page, "Payment service to Stripe")).toHaveAccessibleName(/ 60\s/);
    await expect(connection(page, "API gateway to Search service")).toHaveAccessibleName(/not in any journey/);
  });

  await test.step("a service's new connection joins the journeys that reach it, whichever is selected", async () => {
    await openTab(page, "Overview");
    await journeyRow(page, "Browse").click();
    await quickAdd(page, "Order service -> Gifts");
    await expect(connection(page, "Order service to Gifts")).toHaveAccessibleName(/ 60\s/);
  });

  await test.step("a router's new target gets no traffic from a traced journey", async () => {
    await quickAdd(page, "API gateway -> Help");
    await expect(connection(page, "API gateway to Help")).toHaveAccessibleName(/not in any journey/);
  });
});
