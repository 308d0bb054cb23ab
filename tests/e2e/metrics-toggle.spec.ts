import type { Page } from "@playwright/test";
import { componentNodes, openEmptyDesign, pasteText } from "./support/canvas.ts";
import { componentNode, dropFile, savedIndicator } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { ticketBooking } from "./support/ticket-booking.ts";

async function openTicketBooking(page: Page): Promise<void> {
  await page.goto("/");
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  await dropFile(page, "board.plimsoll.json", ticketBooking());
  await expect(componentNodes(page)).toHaveCount(11);
  await expect(savedIndicator(page)).toBeVisible();
}

test("a design shows no metrics until its client has a rate, which takes five keystrokes", async ({ page }) => {
  await openTicketBooking(page);
  const metrics = componentNodes(page)
    .getByText(/\d\s?%|\d\/s|^p99/u)
    .filter({ visible: true });
  await expect(metrics).toHaveCount(0);
  await expect(componentNodes(page).getByTitle(/^Show risks/)).toHaveCount(0);

  await componentNode(page, "Fans").click();
  await expect(page.getByPlaceholder("Requests per second")).toBeVisible();
  for (const key of ["1", "k", "/", "s", "Enter"]) await page.keyboard.press(key);
  await expect(componentNode(page, "Fans")).toHaveAccessibleName(/1,000 per second/u);
  await expect(componentNode(page, "Booking API")).toContainText(/\d%/);
  await expect(page.getByPlaceholder("Requests per second")).toBeHidden();
});

test("Analyze toggles the metrics and the pane, and the choice is saved per design", async ({ page }) => {
  await openTicketBooking(page);
  // The design has no request rate yet, so "=" prompts for one.
  await page.keyboard.press("=");
  const ratePrompt = page.getByRole("textbox", { name: "Requests per second" });
  await expect(ratePrompt).toBeFocused();
  await ratePrompt.fill("many");
  await ratePrompt.press("Enter");
  await expect(ratePrompt).toHaveAttribute("aria-invalid", "true");
  await expect(ratePrompt).toHaveValue("many");
  await ratePrompt.fill("1k");
  await ratePrompt.press("Enter");
  const api = componentNode(page, "Booking API");
  const analyze = page.getByRole("button", { name: "Analyze" });
  async function expectAnalysis(isOn: boolean): Promise<void> {
    await expect(analyze).toHaveAttribute("aria-pressed", String(isOn));
    await expect(page.getByRole("tab", { name: "Overview" })).toBeVisible({ visible: isOn });
    await expect(api.getByText(/%/).first()).toBeAttached({ attached: isOn });
  }
  await expectAnalysis(true);
  await analyze.click();
  await expectAnalysis(false);
  await page.reload();
  await api.click();
  await expectAnalysis(false);

  await page
    .getByRole("toolbar", { name: "Actions for Booking API" })
    .getByRole("button", { name: /settings/i })
    .click();
  await page.getByRole("button", { name: "Close inspector" }).click();
  await expectAnalysis(false);
  await page.keyboard.press("=");
  await expectAnalysis(true);
});

test("Simulate without traffic offers a client, asks for its rate, and then starts", async ({ page }) => {
  await openEmptyDesign(page);
  await pasteText(page, "api -> postgres\nlb -> api");
  await page.getByRole("button", { name: "Simulate", exact: true }).click();
  await page.getByLabel("Messages").getByRole("button", { name: "Add client" }).click();
  await expect(page.getByRole("group", { name: /^Client to Load balancer/ })).toHaveCount(1);
  await expect(page.getByRole("textbox", { name: "Requests per second" })).toBeFocused();
  await page.keyboard.type("500");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("figure", { name: "Successful requests" })).toContainText(/\d offered/, {
    timeout: 45_000,
  });
  await page.keyboard.press("Escape");
  await expect(componentNode(page, "API")).toHaveAccessibleName(/utilization \d/);
});
