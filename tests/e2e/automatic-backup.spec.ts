import type { Page } from "@playwright/test";
import { clickMenuItem, dropFile, openTemplate, renameDesign, savedIndicator } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/** Stubs the native save dialog, which tests can't control, with a file in the origin private file system. */
async function stubSaveFilePicker(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const pick = async () => (await navigator.storage.getDirectory()).getFileHandle("Mine.zip", { create: true });
    Reflect.set(window, "showSaveFilePicker", pick);
  });
}

async function readBackupFile(page: Page): Promise<Buffer> {
  const bytes = await page.evaluate(async () => {
    const root = await navigator.storage.getDirectory();
    const file = await root.getFileHandle("Mine.zip").catch(() => null);
    return file === null ? [] : [...new Uint8Array(await (await file.getFile()).arrayBuffer())];
  });
  return Buffer.from(bytes);
}

test("automatic backup rewrites the chosen file when the home page opens, until it is turned off", async ({
  page,
  browser,
  baseURL,
}) => {
  await stubSaveFilePicker(page);
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("heading", { name: "Recent designs" })).toBeVisible();
  await clickMenuItem(page, "Set up automatic backup…");
  await expect(page.getByText("and backed up to Mine.zip. The last backup was today.")).toBeVisible();
  const first = await readBackupFile(page);
  expect(first.length).toBeGreaterThan(100);

  await page.reload();
  await page.getByRole("link", { name: "Open URL shortener" }).click();
  await renameDesign(page, "Links, second thoughts");
  await expect(savedIndicator(page)).toBeVisible();
  await page.getByRole("button", { name: "All designs" }).click();
  // A read fails if the file changes during it.
  await expect(async () => expect(first.equals(await readBackupFile(page))).toBe(false)).toPass();
  const second = await readBackupFile(page);

  const otherContext = await browser.newContext(baseURL === undefined ? {} : { baseURL });
  const otherPage = await otherContext.newPage();
  await otherPage.goto("/");
  await expect(otherPage.getByRole("heading", { name: /^Design a system/ })).toBeVisible();
  await dropFile(otherPage, "Mine.zip", second);
  await expect(otherPage.getByRole("link", { name: "Open Links, second thoughts" })).toBeVisible();
  await otherContext.close();

  await clickMenuItem(page, "Stop automatic backup");
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  await expect(page.getByRole("menuitem", { name: "Set up automatic backup…" })).toBeVisible();
  await page.reload();
  await expect(page.getByText("in this browser only")).toBeVisible();
  expect(second.equals(await readBackupFile(page))).toBe(true);
});

test("automatic backup is not offered if the browser has no save file picker", async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, "showSaveFilePicker"));
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("heading", { name: "Recent designs" })).toBeVisible();
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  await expect(page.getByRole("menuitem", { name: "Back up all designs" })).toBeVisible();
  await expect(page.getByRole("menuitem", { name: "Set up automatic backup…" })).toHaveCount(0);
});
