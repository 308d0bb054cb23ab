import type { Page } from "@playwright/test";
import { dropFile, openTemplate, renameDesign, savedSign } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/** In place of the browser's own window, which no test can press: it answers with a file of the same kind. */
async function answerPicker(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const pick = async () => (await navigator.storage.getDirectory()).getFileHandle("Mine.zip", { create: true });
    Reflect.set(window, "showSaveFilePicker", pick);
  });
}

/** The bytes of that file; none when there is none. */
async function chosenFile(page: Page): Promise<Buffer> {
  const bytes = await page.evaluate(async () => {
    const root = await navigator.storage.getDirectory();
    const file = await root.getFileHandle("Mine.zip").catch(() => null);
    return file === null ? [] : [...new Uint8Array(await (await file.getFile()).arrayBuffer())];
  });
  return Buffer.from(bytes);
}

test("a backup is kept in a file of one's choice, written again when the designs are shown, until it is stopped", async ({
  page,
  browser,
  baseURL,
}) => {
  await answerPicker(page);
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();
  await page.getByRole("button", { name: "Keep a backup in a file…" }).click();
  await expect(page.getByText("with a backup in Mine.zip. The last backup is of today.")).toBeVisible();
  const first = await chosenFile(page);
  expect(first.length).toBeGreaterThan(100);

  await page.reload();
  await page.getByRole("link", { name: "Open URL shortener" }).click();
  await renameDesign(page, "Links, second thoughts");
  await expect(savedSign(page)).toBeVisible();
  await page.getByRole("button", { name: "All designs" }).click();
  await expect.poll(async () => first.equals(await chosenFile(page))).toBe(false);
  const second = await chosenFile(page);

  const other = await browser.newContext(baseURL === undefined ? {} : { baseURL });
  const there = await other.newPage();
  await there.goto("/");
  await expect(there.getByRole("heading", { name: "Draw a system and see what it carries" })).toBeVisible();
  await dropFile(there, "Mine.zip", second);
  await expect(there.getByRole("link", { name: "Open Links, second thoughts" })).toBeVisible();
  await other.close();

  await page.getByRole("button", { name: "Stop writing the file" }).click();
  await expect(page.getByRole("button", { name: "Keep a backup in a file…" })).toBeVisible();
  await page.reload();
  await expect(page.getByText("in this browser only")).toBeVisible();
  expect(second.equals(await chosenFile(page))).toBe(true);
});

test("a browser without such files offers none", async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, "showSaveFilePicker"));
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("button", { name: "Save a backup" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Keep a backup in a file…" })).toHaveCount(0);
});
