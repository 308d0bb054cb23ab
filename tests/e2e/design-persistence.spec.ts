import type { Page } from "@playwright/test";
import { bySize } from "../support/sample-size.ts";
import { storedDesigns, storedSnapshots } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

async function openTemplate(page: Page): Promise<void> {
  await page.goto("/");
  await page.getByRole("button", { name: /URL shortener/ }).click();
  await expect(page.getByLabel("Design name")).toHaveValue("URL shortener");
  await expect(page.getByText("Saved locally")).toBeVisible();
}

async function rename(page: Page, name: string): Promise<void> {
  const field = page.getByLabel("Design name");
  await field.fill(name);
  await field.press("Enter");
}

const rounds = bySize({ small: 1, full: 4 });

test("an edit persists if the page is reloaded, navigated away from, or closed immediately", async ({
  page,
  context,
}) => {
  test.setTimeout(rounds * 60_000);
  await openTemplate(page);
  const url = page.url();
  let current = page;
  for (let round = 1; round <= rounds; round += 1) {
    for (const exitAction of ["reloaded", "navigated away from", "closed"]) {
      const name = `Round ${round}, ${exitAction}`;
      await rename(current, name);
      if (exitAction === "reloaded") await current.reload();
      else if (exitAction === "navigated away from") await current.goto("about:blank");
      else {
        await current.close();
        current = await context.newPage();
      }
      if (exitAction !== "reloaded") await current.goto(url);
      await expect(current.getByLabel("Design name")).toHaveValue(name);
      await expect(current.getByText("Saved locally")).toBeVisible();
    }
  }
});

test("undo and redo work from the toolbar and the keyboard, and the result is saved", async ({ page }) => {
  await openTemplate(page);
  await rename(page, "Second");
  await page.getByRole("button", { name: "Undo: Rename design" }).click();
  await expect(page.getByLabel("Design name")).toHaveValue("URL shortener");
  await page.keyboard.press("Control+Shift+Z");
  await expect(page.getByLabel("Design name")).toHaveValue("Second");
  await page.reload();
  await expect(page.getByLabel("Design name")).toHaveValue("Second");
});

test("the trash restores designs and deletes them only after confirmation", async ({ page }) => {
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();

  await test.step("emptying the trash", async () => {
    for (const count of [1, 2]) {
      await page.getByRole("button", { name: "More actions for URL shortener", exact: true }).click();
      await page.getByRole("menuitem", { name: "Duplicate" }).click();
      await page.getByRole("button", { name: "More actions for URL shortener (copy)" }).click();
      await page.getByRole("menuitem", { name: "Move to trash" }).click();
      await expect(page.getByRole("button", { name: `Trash ${count}` })).toBeVisible();
    }
    await page.getByRole("button", { name: "Trash 2" }).click();
    await page.getByRole("button", { name: "Empty trash…" }).click();
    await page.getByRole("button", { name: "Delete 2 designs" }).click();
    await expect(page.getByRole("link", { name: /^Open / })).toHaveCount(1);
    await expect(page.getByRole("button", { name: /^Trash/ })).toHaveCount(0);
    await expect.poll(async () => (await storedDesigns(page)).length).toBe(1);
  });

  await test.step("restoring and deleting one design", async () => {
    const moreButton = page.getByRole("button", { name: "More actions for URL shortener" });
    await moreButton.click();
    await page.getByRole("menuitem", { name: "Move to trash" }).click();
    await page.getByRole("button", { name: "Trash 1" }).click();
    await moreButton.click();
    await page.getByRole("menuitem", { name: "Restore" }).click();
    await expect(page.getByRole("link", { name: "Open URL shortener" })).toBeVisible();
    await moreButton.click();
    await page.getByRole("menuitem", { name: "Move to trash" }).click();
    await page.getByRole("button", { name: "Trash 1" }).click();
    await moreButton.click();
    await page.getByRole("menuitem", { name: "Delete permanently" }).click();
    await page.getByRole("button", { name: "Delete permanently" }).click();
    await expect(page.getByRole("heading", { name: /^Design a system/ })).toBeVisible();
    await expect(page.getByRole("heading", { name: "Recent designs" })).toBeHidden();
    await expect(moreButton).toHaveCount(0);
  });
});

test("renaming a design on the home page saves on each keystroke and creates one version", async ({ page }) => {
  await openTemplate(page);
  await page.goto("/");
  const before = (await storedSnapshots(page)).length;
  await page.getByRole("button", { name: "More actions for URL shortener" }).click();
  await page.getByRole("menuitem", { name: "Rename" }).click();
  const field = page.getByLabel("Design name");
  await field.pressSequentially("Links of ", { delay: 60 });
  await expect(field).toBeFocused();
  await expect.poll(async () => (await storedDesigns(page))[0]?.name).toBe("Links of ");
  await page.reload();
  await expect(page.getByRole("link", { name: "Open Links of" })).toBeVisible();
  expect(await storedSnapshots(page)).toHaveLength(before + 1);
});

test("stored designs can be recovered without the editor", async ({ page }) => {
  await openTemplate(page);
  const id = new URL(page.url()).hash.split("/").at(-1) ?? "";

  await test.step("the recovery page lists and downloads a design", async () => {
    // Leave first, because the editor may still be loading its own scripts.
    await page.goto("about:blank");
    const scripts: string[] = [];
    page.on("request", (request) => scripts.push(request.url()));
    await page.goto("/#/recover");
    await expect(page.getByRole("heading", { name: "Recover designs" })).toBeVisible();
    expect(scripts.filter((script) => /application|[.]worker/.test(script))).toEqual([]);
    const pendingDownload = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download", exact: true }).first().click();
    expect((await pendingDownload).suggestedFilename()).toBe("URL shortener.plimsoll.json");
  });

  await test.step("a corrupt record can be downloaded or opened from an earlier version", async () => {
    await page.evaluate(truncateRecord, id);
    await page.goto("about:blank");
    await page.goto(`/#/design/${id}`);
    await expect(page.getByRole("heading", { name: "Can't read this design" })).toBeVisible();
    const pendingDownload = page.waitForEvent("download");
    await page.getByRole("button", { name: "Download raw data" }).click();
    await pendingDownload;
    await page.getByRole("button", { name: "Open as a new design" }).first().click();
    await expect(page.getByLabel("Design name")).toHaveValue(/^URL shortener \(saved /);
  });
});

/** Corrupts a saved design, as a system crash might. Runs in the page. */
function truncateRecord(id: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const openRequest = indexedDB.open("plimsoll");
    openRequest.onerror = () => reject(openRequest.error);
    openRequest.onsuccess = () => {
      const database = openRequest.result;
      const transaction = database.transaction("designs", "readwrite");
      const table = transaction.objectStore("designs");
      const readRequest = table.get(id);
      readRequest.onsuccess = () => table.put({ ...readRequest.result, text: readRequest.result.text.slice(0, 100) });
      transaction.oncomplete = () => {
        database.close();
        resolve();
      };
    };
  });
}
