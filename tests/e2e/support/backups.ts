import { expect, type Page } from "@playwright/test";
import { clickMenuItem, openTemplate, readTable, renameDesign, savedIndicator, storedDesigns } from "./editor.ts";

/** Deletes the database from a same-origin page that doesn't run the app. */
export async function deleteDatabase(page: Page): Promise<void> {
  await page.goto("about:blank");
  await page.goto("/plimsoll.svg");
  await page.evaluate(
    () =>
      new Promise<void>((resolve, reject) => {
        const deleteRequest = indexedDB.deleteDatabase("plimsoll");
        deleteRequest.onsuccess = () => resolve();
        deleteRequest.onerror = () => reject(deleteRequest.error);
      }),
  );
}

export async function storedVersionNames(page: Page): Promise<readonly string[]> {
  const rows = await page.evaluate(readTable<{ readonly name: string }>, "versionNames");
  return rows.map(({ name }) => name);
}

export async function namePreviousVersion(page: Page, name: string): Promise<void> {
  await clickMenuItem(page, "Version history");
  const pane = page.getByRole("region", { name: "Version history", exact: true });
  await pane.getByRole("radio").nth(1).check();
  await pane.getByRole("button", { name: /^(Name|Rename) this version$/ }).click();
  await page.keyboard.press("Control+a");
  await page.keyboard.type(name);
  await page.keyboard.press("Enter");
  await expect(pane.getByRole("radio", { name })).toBeChecked();
  await page.keyboard.press("Escape");
  await expect(pane).toHaveCount(0);
}

export async function renameAndSave(page: Page, name: string): Promise<void> {
  await renameDesign(page, name);
  await expect.poll(async () => (await storedDesigns(page)).map((design) => design.name)).toContain(name);
  await expect(savedIndicator(page)).toBeVisible();
}

/** Creates the design "Links" with three versions, of which the second is named "Reviewed". Ends on the home page. */
export async function createDesignWithHistory(page: Page): Promise<void> {
  await openTemplate(page);
  await renameAndSave(page, "Draft");
  await renameAndSave(page, "Links");
  await namePreviousVersion(page, "Reviewed");
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("link", { name: "Open Links" })).toBeVisible();
}
