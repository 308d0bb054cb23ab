import type { Page } from "@playwright/test";
import { boxOf, cards } from "./support/canvas.ts";
import { dropFile, part, savedSign } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { ticketBooking } from "./support/ticket-booking.ts";

async function openBoard(page: Page): Promise<void> {
  await page.goto("/");
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  await dropFile(page, "board.plimsoll.json", ticketBooking());
  await expect(cards(page)).toHaveCount(11);
  await expect(savedSign(page)).toBeVisible();
}

/** Returns the bounding box of every component. */
const places = async (page: Page) => Promise.all((await cards(page).all()).map(boxOf));

test("a design shows no metrics until its client has a rate, which takes five keystrokes", {
  tag: "@quick",
}, async ({ page }) => {
  await openBoard(page);
  const figures = cards(page)
    .getByText(/\d\s?%|\d\/s|^p99/u)
    .filter({ visible: true });
  await expect(figures).toHaveCount(0);
  await expect(cards(page).getByTitle(/for this component$/)).toHaveCount(0);

  await part(page, "Fans").click();
  await expect(page.getByPlaceholder("Requests per second")).toBeVisible();
  for (const key of ["1", "k", "/", "s", "Enter"]) await page.keyboard.press(key);
  await expect(part(page, "Fans")).toHaveAccessibleName(/1,000 per second/u);
  await expect(part(page, "Booking API").getByText(/%/).filter({ visible: true })).toBeVisible();
  await expect(page.getByPlaceholder("Requests per second")).toBeHidden();
});

test("the = key toggles metrics without moving components, and the choice is saved per design", async ({ page }) => {
  await openBoard(page);
  // If no rate is set, the key opens the rate prompt.
  await page.keyboard.press("=");
  const question = page.getByRole("textbox", { name: "Requests per second" });
  await expect(question).toBeFocused();
  await question.fill("many");
  await question.press("Enter");
  await expect(question).toHaveAttribute("aria-invalid", "true");
  await expect(question).toHaveValue("many");
  await question.fill("1k");
  await question.press("Enter");
  const figure = part(page, "Booking API").getByText(/%/).filter({ visible: true });
  await expect(figure).toBeVisible();

  const before = await places(page);
  await page.keyboard.press("=");
  await expect(figure).toBeHidden();
  expect(await places(page)).toEqual(before);
  await page.reload();
  await expect(cards(page)).toHaveCount(11);
  await expect(part(page, "Booking API")).toBeVisible();
  await expect(cards(page).getByText(/%/).filter({ visible: true })).toHaveCount(0);
  const hidden = await places(page);
  await page.keyboard.press("=");
  await expect(figure).toBeVisible();
  expect(await places(page)).toEqual(hidden);
});
