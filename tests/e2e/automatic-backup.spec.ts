import type { Locator, Page } from "@playwright/test";
import { strFromU8, unzipSync } from "fflate";
import { expectAccessible } from "./support/accessibility.ts";
import {
  createDesignWithHistory,
  deleteDatabase,
  namePreviousVersion,
  renameAndSave,
  storedVersionNames,
} from "./support/backups.ts";
import { captureDownload, clickMenuItem, openHome, openTemplate, storedSnapshots } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const firstName = "Plimsoll.plimsoll-backup.zip";
const secondName = "Plimsoll 2.plimsoll-backup.zip";

const importButton = (page: Page): Locator => page.getByRole("button", { name: "Import backup" });

/**
 * Replaces the native pickers, which tests can't control, with real handles from the origin private file system. The
 * user picks the folder "Backups", or the suggested file in it. As the File System Access specification requires, the
 * save picker empties that file.
 */
function installPickers(): void {
  const pickFolder = async () =>
    (await navigator.storage.getDirectory()).getDirectoryHandle("Backups", { create: true });
  Reflect.set(window, "showDirectoryPicker", pickFolder);
  Reflect.set(window, "showSaveFilePicker", async ({ suggestedName }: { readonly suggestedName: string }) => {
    const handle = await (await pickFolder()).getFileHandle(suggestedName, { create: true });
    await (await handle.createWritable()).close();
    return handle;
  });
}

async function readFile(page: Page, name: string): Promise<Buffer> {
  const bytes = await page.evaluate(async (fileName) => {
    const folder = await (await navigator.storage.getDirectory()).getDirectoryHandle("Backups");
    const file = await (await folder.getFileHandle(fileName)).getFile();
    return [...new Uint8Array(await file.arrayBuffer())];
  }, name);
  return Buffer.from(bytes);
}

async function writeFile(page: Page, name: string, content: Buffer): Promise<void> {
  await page.evaluate(
    async ({ fileName, bytes }) => {
      const folder = await (await navigator.storage.getDirectory()).getDirectoryHandle("Backups", { create: true });
      const file = await (await folder.getFileHandle(fileName, { create: true })).createWritable();
      await file.write(new Uint8Array(bytes));
      await file.close();
    },
    { fileName: name, bytes: [...content] },
  );
}

/** Waits until the backup's manifest has these designs. It retries, because a read fails during a write. */
async function expectBackup(page: Page, name: string, designs: object[]): Promise<void> {
  await expect(async () => {
    const manifest = unzipSync(await readFile(page, name))["backup.json"] ?? new Uint8Array();
    expect(JSON.parse(strFromU8(manifest)).designs).toMatchObject(designs);
  }).toPass({ timeout: 10_000 });
}

/** Stores the settings as releases up to 1.2 did, with the handle of one file. Runs in the page. */
async function storeFileHandle(name: string): Promise<void> {
  const folder = await (await navigator.storage.getDirectory()).getDirectoryHandle("Backups");
  const record = { handle: await folder.getFileHandle(name), holds: "checksum", isHeld: false };
  await new Promise((resolve) => {
    const opening = indexedDB.open("plimsoll-backup-file", 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore("file");
    opening.onsuccess = () => {
      const transaction = opening.result.transaction("file", "readwrite");
      transaction.objectStore("file").put(record, "chosen");
      transaction.oncomplete = resolve;
    };
  });
}

async function renameFromHome(page: Page, oldName: string, newName: string): Promise<void> {
  await page.getByRole("link", { name: `Open ${oldName}` }).click();
  await renameAndSave(page, newName);
  await page.getByRole("button", { name: "All designs" }).click();
}

const history = [{ name: null }, { name: "Reviewed" }, { name: null }];

test.beforeEach(async ({ page }) => {
  await page.addInitScript(installPickers);
});

test("automatic backup updates its file when the home page opens, until it is turned off", async ({ page }) => {
  await openTemplate(page);
  await renameAndSave(page, "Draft");
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("heading", { name: "Recent designs" })).toBeVisible();
  await clickMenuItem(page, "Set up automatic backup…");
  await expect(page.getByText(`and backed up to Backups/${firstName}. The last backup was today.`)).toBeVisible();
  await expect(importButton(page)).toHaveCount(0);

  await page.reload();
  await page.getByRole("link", { name: "Open Draft" }).click();
  await namePreviousVersion(page, "Reviewed");
  await page.getByRole("button", { name: "All designs" }).click();
  await expectBackup(page, firstName, [{ versions: [{ name: "Reviewed" }, { name: null }] }]);

  await clickMenuItem(page, "Stop automatic backup");
  await expect(page.getByText("in this browser only")).toBeVisible();
  await renameFromHome(page, "Draft", "Links");
  await page.reload();
  await expect(page.getByText("in this browser only")).toBeVisible();
  await expectBackup(page, firstName, [{ name: "Draft" }]);
});

test("setting up automatic backup in an empty browser keeps an earlier backup, and offers to import it", async ({
  page,
  browser,
  baseURL,
}) => {
  const earlierPage = await browser.newPage({ baseURL: baseURL ?? "" });
  await createDesignWithHistory(earlierPage);
  const { bytes } = await captureDownload(earlierPage, () => clickMenuItem(earlierPage, "Back up all designs"));
  await earlierPage.close();

  await openHome(page);
  await writeFile(page, firstName, bytes);
  await clickMenuItem(page, "Set up automatic backup…");
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  await expect(page.getByRole("menuitem", { name: "Stop automatic backup" })).toBeVisible();
  await page.keyboard.press("Escape");
  expect((await readFile(page, firstName)).length).toBe(bytes.length);

  await page.reload();
  await expect(importButton(page)).toBeVisible();
  await expectAccessible(page, "the earlier backup");
  await importButton(page).press("Enter");
  await expect(page.getByText("Added 1 design.")).toBeVisible();
  await expect(importButton(page)).toHaveCount(0);
  await expectBackup(page, secondName, [{ name: "Links", versions: history }]);
  expect(await readFile(page, firstName)).toEqual(bytes);
});

test("an unreadable backup stays unchanged after a failed import, and after the offer is dismissed", async ({
  page,
}) => {
  const damaged = Buffer.from("PK\x03\x04 and then nothing");
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("heading", { name: "Recent designs" })).toBeVisible();
  await writeFile(page, firstName, damaged);
  await clickMenuItem(page, "Set up automatic backup…");
  await expect(page.getByText("The last backup was today.")).toBeVisible();
  expect((await readFile(page, firstName)).length).toBe(damaged.length);

  await importButton(page).click();
  await expect(page.getByText("failed: The file is truncated or corrupt.").first()).toBeVisible();
  const offer = page.getByRole("status").filter({ has: importButton(page) });
  await offer.getByRole("button", { name: "Dismiss" }).click();
  await expect(offer).toHaveCount(0);
  await renameFromHome(page, "URL shortener", "Links");
  await expectBackup(page, secondName, [{ name: "Links" }]);
  expect(await readFile(page, firstName)).toEqual(damaged);
});

test("after the database is deleted, automatic backup continues in a new file and offers the earlier one", async ({
  page,
}) => {
  await createDesignWithHistory(page);
  await clickMenuItem(page, "Set up automatic backup…");
  await expect(page.getByText("The last backup was today.")).toBeVisible();

  await deleteDatabase(page);
  await page.goto("/");
  await renameFromHome(page, "Links", "Links, continued");
  await page.reload();
  await expect(page.getByText("and backed up to")).toBeVisible();
  await expectBackup(page, firstName, [{ name: "Links", versions: history }]);
  await expectBackup(page, secondName, [{ name: "Links, continued" }]);

  await importButton(page).click();
  await expect(page.getByRole("dialog")).toContainText("Added 1 version.");
  await expectBackup(page, secondName, [{ versions: [...history, { name: null }] }]);
});

test("a file that an earlier release chose is updated, and pauses after a loss until it's imported", async ({
  page,
}) => {
  await createDesignWithHistory(page);
  const { bytes } = await captureDownload(page, () => clickMenuItem(page, "Back up all designs"));
  await writeFile(page, "Mine.zip", bytes);
  await page.evaluate(storeFileHandle, "Mine.zip");
  await renameFromHome(page, "Links", "Short links");
  await expect(page.getByText("and backed up to Mine.zip.")).toBeVisible();
  await expectBackup(page, "Mine.zip", [{ name: "Short links" }]);
  const complete = await readFile(page, "Mine.zip");

  await deleteDatabase(page);
  await page.goto("/");
  await renameFromHome(page, "Short links", "Links, continued");
  await page.reload();
  await expect(page.getByText(/and backed up to|are paused/)).toBeVisible();
  expect((await readFile(page, "Mine.zip")).equals(complete)).toBe(true);
  await expect(page.getByText("Automatic backup is paused")).toBeVisible();

  await importButton(page).click();
  await page.getByRole("button", { name: "Done" }).click();
  await expect(page.getByText("and backed up to Mine.zip.")).toBeVisible();
  expect(await storedSnapshots(page)).toHaveLength(5);
  expect(await storedVersionNames(page)).toEqual(["Reviewed"]);
  await expectBackup(page, "Mine.zip", [{ name: "Links, continued", versions: [...history, {}, {}] }]);
});

test("automatic backup is not offered if the browser has no folder picker", async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(window, "showDirectoryPicker"));
  await openHome(page);
  await page.getByRole("button", { name: "Menu", exact: true }).click();
  await expect(page.getByRole("menuitem", { name: "Back up all designs" })).toBeVisible();
  await expect(page.getByRole("menuitem", { name: "Set up automatic backup…" })).toHaveCount(0);
});
