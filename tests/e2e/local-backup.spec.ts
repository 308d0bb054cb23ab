import type { Page } from "@playwright/test";
import { deleteDatabase, namePreviousVersion, renameAndSave, storedVersionNames } from "./support/backups.ts";
import {
  designName,
  openTemplate,
  renameDesign,
  savedIndicator,
  storedDesigns,
  storedSnapshots,
} from "./support/editor.ts";
import { pressButton, region } from "./support/interview.ts";
import { openRecording } from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test("if the browser deletes the database, the last saved designs are restored with one notice, and deleted ones are not", async ({
  page,
}) => {
  await openTemplate(page, "Primary with read replicas");
  await deletePermanently(page, "Primary with read replicas");
  await openTemplate(page, "Chat application");
  await page.getByRole("button", { name: "All designs" }).click();
  await clickDesignAction(page, "Chat application", "Move to trash");
  await expect(page.getByRole("button", { name: "Trash 1" })).toBeVisible();
  await openTemplate(page);
  await renameDesign(page, "Links");
  await expect(savedIndicator(page)).toBeVisible();
  const before = await storedDesigns(page);
  expect(before.map(({ name }) => name).sort()).toEqual(["Chat application", "Links"]);

  await deleteDatabase(page);
  await page.goto("/");
  const notice = page.getByRole("status").filter({ hasText: "Restored 2 lost designs" });
  await expect(notice).toContainText("Chat application");
  await expect(page.getByRole("link", { name: /^Open / })).toHaveCount(1);
  await expect(page.getByRole("link", { name: "Open Links" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Trash 1" })).toBeVisible();
  await expect(page.getByText(/no longer has/)).toHaveCount(0);
  expect(await storedDesigns(page)).toEqual(before);
  expect(await storedSnapshots(page)).toHaveLength(2);

  await page.reload();
  await expect(page.getByRole("link", { name: "Open Links" })).toBeVisible();
  await expect(notice).toHaveCount(0);
});

test("named versions are restored with their design, and deleted with it", async ({ page }) => {
  await openTemplate(page);
  await renameAndSave(page, "Links");
  await namePreviousVersion(page, "Draft");
  await namePreviousVersion(page, "Reviewed");
  // A read fails if the file changes during it.
  await expect(async () => expect(await page.evaluate(listBackedUpNames)).toEqual(["Reviewed"])).toPass();
  const before = await storedSnapshots(page);

  await deleteDatabase(page);
  await page.goto("/");
  await expect(page.getByText("Restored a lost design")).toBeVisible();
  await expect.poll(() => storedVersionNames(page)).toEqual(["Reviewed"]);
  expect(await storedSnapshots(page)).toMatchObject([...before]);

  await page.getByRole("link", { name: "Open Links" }).click();
  await deletePermanently(page, "Links");
  await expect(async () => expect(await page.evaluate(listBackedUpNames)).toEqual([])).toPass();
});

test("a finished interview is restored from the local backup until it's deleted", async ({ page }) => {
  await openRecording(page);
  await deleteDatabase(page);
  await page.goto("/#/practice");
  await expect(region(page, "Your interviews").getByRole("link")).toContainText("Short links");
  await pressButton(page, "Delete recording");
  await pressButton(page, "Delete permanently");
  await expect(region(page, "Your interviews")).toBeHidden();
  await page.goto("/#/interview/first");
  await expect(page.getByText("This interview isn't stored in this browser.")).toBeVisible();
});

test("a design's URL, editing, and undo still work after the database is deleted", async ({ page }) => {
  await openTemplate(page);
  await renameDesign(page, "Links");
  await expect(savedIndicator(page)).toBeVisible();
  const url = page.url();
  await deleteDatabase(page);
  await page.goto(url);
  await expect(designName(page)).toHaveValue("Links");
  await expect(page.getByText("Restored a lost design")).toBeVisible();
  await renameDesign(page, "Links again");
  await expect(savedIndicator(page)).toBeVisible();
  await deleteDatabase(page);
  await page.goto(url);
  await expect(designName(page)).toHaveValue("Links again");
  await page.getByRole("button", { name: "Undo: Rename design" }).click();
  await expect(designName(page)).toHaveValue("Links");
  await page.getByRole("button", { name: "Undo: Rename design" }).click();
  await expect(designName(page)).toHaveValue("URL shortener");
});

test("an open design keeps its ID if the database is deleted", async ({ page, context, baseURL }) => {
  await openTemplate(page);
  const [before] = await storedDesigns(page);
  const url = page.url();
  const session = await context.newCDPSession(page);
  await session.send("Storage.clearDataForOrigin", { origin: new URL("/", baseURL).href, storageTypes: "indexeddb" });
  await renameDesign(page, "Still here");
  await expect(page.getByText("Restored a lost design")).toBeVisible();
  await expect(savedIndicator(page)).toBeVisible();
  expect(page.url()).toBe(url);
  expect(await storedDesigns(page)).toMatchObject([{ id: before?.id, name: "Still here" }]);
});

test("the recovery page offers local backups of designs that are missing from the database", async ({ page }) => {
  await openTemplate(page);
  await renameDesign(page, "Links");
  await expect(savedIndicator(page)).toBeVisible();
  await page.goto("about:blank");
  await page.goto("/#/recover");
  await expect(page.getByRole("heading", { name: "Recover designs" })).toBeVisible();
  await expect(page.getByText(/Local backups/)).toHaveCount(0);
  await deleteDatabase(page);
  await page.goto("/#/recover");
  await expect(page.getByText("Local backups of designs missing from the database: 1")).toBeVisible();
  const pendingDownload = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download", exact: true }).click();
  expect((await pendingDownload).suggestedFilename()).toBe("Links.plimsoll.json");
});

async function clickDesignAction(page: Page, design: string, entry: string): Promise<void> {
  await page.getByRole("button", { name: `More actions for ${design}` }).click();
  await page.getByRole("menuitem", { name: entry }).click();
}

/** Returns the version names that have a local backup. Runs in the page. */
async function listBackedUpNames(): Promise<readonly string[]> {
  const root = await (await navigator.storage.getDirectory()).getDirectoryHandle("version-copies-1");
  const names: string[] = [];
  for await (const id of root.keys()) {
    const folder = await root.getDirectoryHandle(id);
    for await (const revision of folder.keys()) {
      const file = await (await folder.getFileHandle(revision)).getFile();
      names.push(JSON.parse(await file.text()).name);
    }
  }
  return names;
}

async function deletePermanently(page: Page, design: string): Promise<void> {
  await page.getByRole("button", { name: "All designs" }).click();
  await clickDesignAction(page, design, "Move to trash");
  await page.getByRole("button", { name: "Trash 1" }).click();
  await clickDesignAction(page, design, "Delete permanently");
  await page.getByRole("button", { name: "Delete permanently" }).click();
  await expect(page.getByRole("button", { name: `More actions for ${design}` })).toHaveCount(0);
}
