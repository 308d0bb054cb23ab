import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { openTab } from "./support/analysis-pane.ts";
import { openEmptyDesign } from "./support/canvas.ts";
import { componentNode } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ contextOptions: { reducedMotion: "reduce" } });

/** Drags a connection to an empty spot and picks the component that it leads to. */
async function dragOut(page: Page, source: Locator, x: number, y: number, title: string): Promise<void> {
  await source.hover();
  await source.locator('[data-side="right"]').hover();
  await page.mouse.down();
  await page.mouse.move(x, y, { steps: 6 });
  await page.mouse.up();
  await page.keyboard.type(title);
  await page.getByRole("option", { name: title }).first().click();
  await expect(componentNode(page, title)).toBeVisible();
  await page.mouse.click(150, 120);
}

test("only writes reach the payment provider of a web shop, and two clicks change that guess", async ({ page }) => {
  const canvas = page.locator(".react-flow");
  const payments = page.getByRole("group", { name: /^Service to Payment provider/ });
  const chip = canvas.getByRole("button", { name: "writes only, guess for Service → Payment provider" });
  const menu = page.getByRole("dialog", { name: "Guess for Service → Payment provider" });

  await test.step("draw the shop and set its rates", async () => {
    await openEmptyDesign(page);
    await page.getByLabel("Component palette").getByRole("button", { name: "Client", exact: true }).click();
    await page.mouse.click(230, 400);
    await dragOut(page, componentNode(page, "Client"), 400, 400, "Service");
    await dragOut(page, componentNode(page, "Service"), 760, 220, "Cache");
    await dragOut(page, componentNode(page, "Service"), 760, 400, "Relational database");
    await dragOut(page, componentNode(page, "Service"), 760, 580, "Payment provider");
    await componentNode(page, "Client").click({ position: { x: 170, y: 60 } });
    await page.keyboard.type("100\n");
    await expect(payments).toHaveAccessibleName(/guessed: writes only, 10 per second/);
    const rates = (await openTab(page, "Overview")).getByRole("textbox", { name: /^Rate of/ });
    await rates.first().fill("400");
    await rates.last().fill("20");
    await page.mouse.click(150, 120);
    await expect(componentNode(page, "Service")).toHaveAccessibleName(/420 per second/);
    await expect(payments).toHaveAccessibleName(/guessed: writes only, 20 per second/);
  });

  await test.step("change the guess in two clicks, then undo", async () => {
    await chip.click();
    const everyRequest = menu.getByRole("button", { name: /^Every request/ });
    await expect(everyRequest).toContainText(/420\sreq\/s/u);
    await expectAccessible(page, "a guess and its alternatives");
    await everyRequest.click();
    await expect(payments).toHaveAccessibleName(/every request, 420 per second/);
    await expect(chip).toHaveCount(0);
    await page.getByRole("button", { name: "Undo: Change guess for Service → Payment provider" }).click();
    await expect(payments).toHaveAccessibleName(/guessed: writes only, 20 per second/);
  });

  await test.step("set a percentage by keyboard", async () => {
    await payments.focus();
    await page.keyboard.press("Enter");
    await page.keyboard.press("Tab");
    await expect(chip).toBeFocused();
    await page.keyboard.press("Enter");
    await menu.getByRole("button", { name: "Percentage…" }).press("Enter");
    await expect(menu.getByRole("textbox", { name: "Percentage of writes" })).toBeFocused();
    await page.keyboard.type("150\n");
    await expect(menu.getByRole("textbox")).toHaveAttribute("aria-invalid", "true");
    await menu.getByRole("textbox").fill("25");
    await page.keyboard.press("Enter");
    await expect(payments).toHaveAccessibleName(/writes only, 25%[^,]*, 5 per second/u);
    await expect(payments).toBeFocused();
    await page.keyboard.press("ControlOrMeta+z");
    await page.keyboard.press("Escape");
  });

  await test.step("confirm every guess and count in the Assumptions list", async () => {
    // At this rate, the payment provider would be overloaded if every request called it.
    await (await openTab(page, "Overview"))
      .getByRole("textbox", { name: /^Rate of/ })
      .first()
      .fill("12000");
    const list = (await openTab(page, "Assumptions")).getByRole("region", { name: "Guessed traffic" });
    await expect(list).toContainText(/Payment provider\s*Can change the verdict/);
    await list.getByRole("listitem").filter({ hasText: "Payment provider" }).hover();
    await expect(chip).toHaveAttribute("data-highlighted");
    await expectAccessible(page, "the Assumptions list");
    await list.getByRole("button", { name: "Confirm all" }).click();
    await expect(list).toContainText("No values are guessed.");
    await expect(canvas.getByRole("button", { name: /guess for/ })).toHaveCount(0);
    await expect(canvas.getByText("writes only", { exact: true })).toBeVisible();
    await expect(payments).toHaveAccessibleName(/, writes only, 20 per second/);
    const sized = page.getByRole("region", { name: "Auto-sized components" });
    await expect(sized.getByRole("textbox")).toHaveAttribute("placeholder", "9");
    await sized.getByRole("button", { name: "Pin all" }).click();
    await expect(sized).toContainText("No component is auto-sized.");
  });
});
