import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { openTab } from "./support/analysis-pane.ts";
import { openEmptyDesign } from "./support/canvas.ts";
import { componentNode, loadSlider, savedIndicator, storedDesigns } from "./support/editor.ts";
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

test("only writes reach the payment provider of a web shop, and the guesses can be changed", async ({ page }) => {
  const payments = page.getByRole("group", { name: /^Service to Payment provider/ });
  const database = page.getByRole("group", { name: /^Service to Relational database/ });
  const questions = page.getByRole("region", { name: "Questions" });
  const heading = questions.getByRole("heading", { level: 4 }).first();

  await test.step("draw the shop and set its rates", async () => {
    await openEmptyDesign(page);
    await page.getByLabel("Component palette").getByRole("button", { name: "Client", exact: true }).click();
    await page.mouse.click(230, 400);
    await dragOut(page, componentNode(page, "Client"), 400, 400, "Service");
    await dragOut(page, componentNode(page, "Service"), 760, 220, "Cache");
    await dragOut(page, componentNode(page, "Service"), 760, 400, "Relational database");
    await dragOut(page, componentNode(page, "Service"), 760, 580, "Payment provider");
    await componentNode(page, "Client").click({ position: { x: 170, y: 60 } });
    await page.keyboard.type("400\n");
    await expect(payments).toHaveAccessibleName(/guessed: writes only, 40 per second/);
  });

  await test.step("answer by keyboard at a previewed load", async () => {
    const layout = async () => {
      await expect(savedIndicator(page)).toBeVisible();
      const { nodes } = JSON.parse((await storedDesigns(page))[0]?.text ?? "");
      return JSON.stringify(nodes, ["id", "position", "x", "y"]);
    };
    const before = await layout();
    await loadSlider(page).press("PageUp");
    await page.getByRole("button", { name: /assumptions, \d questions$/ }).press("Enter");
    // The writes take most of the database's capacity, so the hit ratio matters less than that capacity.
    await expect(heading).toHaveText("How many requests can one instance of Relational database handle?");
    await questions.getByRole("button", { name: "What is the hit ratio of Cache?" }).press("Enter");
    await expect(heading).toHaveText("What is the hit ratio of Cache?");
    await expect(questions.getByRole("radio", { name: /^80% Assumed .?\d/ })).toBeChecked();
    await expect(componentNode(page, "Cache").locator("[class*=_target]").first()).toBeVisible();
    const other = questions.getByRole("textbox", { name: "Another percentage" });
    await other.pressSequentially("150\n");
    await expect(other).toHaveAccessibleDescription(/at most 100/);
    await other.fill("50");
    await expect(questions.getByRole("status")).toContainText(/\d/);
    await expectAccessible(page, "a question");
    await other.press("Enter");
    // Half of the 720 reads/s miss, and all 80 writes/s get there.
    await expect(database).toHaveAccessibleName(/440 per second/);
    await expect(heading).toBeFocused();
    await expect(questions).not.toContainText("What is the hit ratio of Cache?");
    await openTab(page, "Overview");
    expect(await layout()).toBe(before);
    await page.getByRole("button", { name: "Undo: Answer question" }).click();
    await expect(database).toHaveAccessibleName(/224 per second/);
  });

  await test.step("change and confirm a guess, and pin the counts, in Assumptions", async () => {
    await openTab(page, "Assumptions");
    const guess = page.getByRole("button", { name: "writes only, guess for Service → Payment provider" });
    await guess.click();
    await page.getByRole("menuitem", { name: "Every request" }).click();
    await expect(payments).toHaveAccessibleName(/every request, 800 per second/);
    await expect(page.getByRole("heading", { name: "Guessed traffic" })).toBeFocused();
    await page.getByRole("button", { name: "Undo: Change guess for Service → Payment provider" }).click();
    await expectAccessible(page, "Assumptions");
    await guess.click();
    await page.getByRole("menuitem", { name: "Confirm guess" }).click();
    await expect(guess).toHaveCount(0);
    await expect(payments).toHaveAccessibleName(/, writes only, 80 per second/);
    const sized = page.getByRole("region", { name: "Auto-sized components" });
    await expect(sized.getByRole("textbox")).toHaveAttribute("placeholder", "2");
    await sized.getByRole("button", { name: "Pin all" }).click();
    await expect(sized).toContainText("No component is auto-sized.");
  });
});
