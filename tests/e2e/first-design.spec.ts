import {
  componentNode,
  designName,
  numberIn,
  openTemplate,
  renameDesign,
  savedIndicator,
  storedDesign,
  storedDesigns,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("on a first visit, one click opens an analyzed design, which is unchanged after a reload", {
  tag: "@quick",
}, async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("heading", { name: "Draw a system and see how it scales" })).toBeVisible();
  await page.getByRole("button", { name: /^URL shortener/ }).click();

  const headline = page.getByRole("heading", { name: /^Handles up to [\d.]+× peak load$/ });
  await expect(headline).toBeVisible();
  const loadLimit = await numberIn(headline);
  expect(loadLimit).toBeGreaterThan(1);
  const journeys = page.getByRole("table", { name: "Journeys" });
  await expect(journeys.getByRole("row", { name: /^Follow a link 34,700\b/u })).toBeVisible();
  await expect(journeys.getByRole("row", { name: /^Shorten a link 3,470\b/u })).toBeVisible();
  await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(
    /utilization \d+%, 34,700 per second, p99 [\d.]+\sms/u,
  );
  await expect(savedIndicator(page)).toBeVisible();
  await expect(page).toHaveTitle("URL shortener – Plimsoll");

  const stored = await storedDesign(page, "URL shortener");
  await page.reload();
  await expect(headline).toBeVisible();
  expect(await numberIn(headline)).toBe(loadLimit);
  await expect(savedIndicator(page)).toBeVisible();
  expect(await storedDesigns(page)).toEqual([stored]);
});

test("a design is listed with a thumbnail, and can be renamed, duplicated, trashed, and restored", async ({ page }) => {
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();
  const card = page.getByRole("listitem").filter({ has: page.getByRole("link", { name: "Open URL shortener" }) });
  await expect(card).toContainText("16 components");
  await expect(card.getByRole("link").locator("svg, img").first()).toBeVisible();

  await page.getByRole("button", { name: "More actions for URL shortener" }).click();
  await page.getByRole("menuitem", { name: "Rename" }).click();
  await renameDesign(page, "Links");
  await page.getByRole("button", { name: "More actions for Links" }).click();
  await page.getByRole("menuitem", { name: "Duplicate" }).click();
  await expect(page.getByRole("link", { name: "Open Links (copy)" })).toBeVisible();

  await page.getByRole("button", { name: "More actions for Links", exact: true }).click();
  await page.getByRole("menuitem", { name: "Move to trash" }).click();
  await expect(page.getByRole("link", { name: "Open Links", exact: true })).toHaveCount(0);
  await page.getByRole("button", { name: "Undo", exact: true }).click();
  await page.getByRole("link", { name: "Open Links", exact: true }).click();

  await expect(designName(page)).toHaveValue("Links");
  const [original, copy] = [await storedDesign(page, "Links"), await storedDesign(page, "Links (copy)")];
  expect(copy.text).toBe(original.text.replace('"name": "Links"', '"name": "Links (copy)"'));
});
