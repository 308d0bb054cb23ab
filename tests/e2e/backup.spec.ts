import { expectAccessible } from "./support/accessibility.ts";
import { createDesignWithHistory, deleteDatabase, renameAndSave, storedVersionNames } from "./support/backups.ts";
import {
  captureDownload,
  clickMenuItem,
  designName,
  dropFile,
  openTemplate,
  renameDesign,
  savedIndicator,
  storedDesign,
  storedDesigns,
  storedSnapshots,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("restoring a backup in another browser adds its designs to the existing ones and skips duplicates", async ({
  page,
  browser,
  baseURL,
}) => {
  await openTemplate(page);
  await renameDesign(page, "Links, second thoughts");
  await expect(savedIndicator(page)).toBeVisible();
  await openTemplate(page, "Chat application");
  await page.getByRole("button", { name: "All designs" }).click();
  await page.getByRole("button", { name: "More actions for Chat application" }).click();
  await page.getByRole("menuitem", { name: "Move to trash" }).click();
  await expect(page.getByRole("button", { name: "Trash 1" })).toBeVisible();
  const backup = await captureDownload(page, () => page.getByRole("button", { name: "Back up all designs" }).click());
  expect(backup.name).toMatch(/^Plimsoll \d{4}-\d\d-\d\d\.plimsoll-backup\.zip$/);
  await expect(page.getByText("Saved a backup of 2 designs.")).toBeVisible();
  await expect(page.getByText("The last backup was today.")).toBeVisible();
  const before = { designs: await storedDesigns(page), versions: await storedSnapshots(page) };

  const otherContext = await browser.newContext(baseURL === undefined ? {} : { baseURL });
  const otherPage = await otherContext.newPage();
  await openTemplate(otherPage, "Photo sharing sharded by user");
  await dropFile(otherPage, backup.name, backup.bytes);
  await expect(otherPage.getByText("Added 2 designs (1 in the trash).")).toBeVisible();
  const after = await storedDesigns(otherPage);
  expect(after).toHaveLength(3);
  for (const design of before.designs) expect(after).toContainEqual(design);
  const versions = await storedSnapshots(otherPage);
  for (const version of before.versions) expect(versions).toContainEqual(version);

  await dropFile(otherPage, backup.name, backup.bytes);
  await expect(otherPage.getByText("Added nothing, skipped 2 designs that already existed.")).toBeVisible();
  expect(await storedDesigns(otherPage)).toHaveLength(3);
  await otherPage.getByRole("button", { name: "All designs" }).click();
  await otherPage.getByRole("link", { name: "Open Links, second thoughts" }).click();
  await expect(designName(otherPage)).toHaveValue("Links, second thoughts");

  await test.step("a design that has changed since is offered as a copy", async () => {
    const components = otherPage.locator(".react-flow__node-component");
    await components.first().click();
    const count = await components.count();
    const { nodeCount } = await storedDesign(otherPage, "Links, second thoughts");
    await otherPage.keyboard.press("Control+a");
    await otherPage.keyboard.press("Delete");
    await expect(components).toHaveCount(0);
    await dropFile(otherPage, backup.name, backup.bytes);
    const dialog = otherPage.getByRole("dialog", { name: "1 design differs from the backup" });
    await expect(dialog).toContainText(new RegExp(`Current0 components.*Backup${nodeCount} components`));
    await expectAccessible(otherPage, "the changed designs", "dialog");
    await dialog.getByRole("button", { name: "Restore as copy" }).press("Enter");
    await expect(dialog.getByRole("button", { name: "Open copy" })).toBeFocused();
    await otherPage.keyboard.press("Enter");
    await expect(designName(otherPage)).toHaveValue("Links, second thoughts (from backup)");
    await expect(components).toHaveCount(count);
    expect((await storedDesign(otherPage, "Links, second thoughts")).nodeCount).toBe(0);
  });
  await otherContext.close();
});

test("a backup returns the versions that were lost with the database, also while the design is open", async ({
  page,
}) => {
  await createDesignWithHistory(page);
  const before = await storedSnapshots(page);
  const backup = await captureDownload(page, () => clickMenuItem(page, "Back up all designs"));

  await deleteDatabase(page);
  // Without their local backups, only the file has the named versions.
  await page.evaluate(async () => {
    const root = await navigator.storage.getDirectory();
    await root.removeEntry("version-copies-1", { recursive: true }).catch(() => {});
  });
  await page.goto("/");
  await expect(page.getByText("Restored a lost design")).toBeVisible();
  expect(await storedSnapshots(page)).toHaveLength(1);

  await page.getByRole("link", { name: "Open Links" }).click();
  await expect(designName(page)).toHaveValue("Links");
  await dropFile(page, backup.name, backup.bytes);
  await expect(page.getByText("Added 2 versions and 1 version name.")).toBeVisible();
  expect(await storedSnapshots(page)).toMatchObject([...before]);
  await dropFile(page, backup.name, backup.bytes);
  await expect(page.getByText("Added nothing, skipped 1 design that already existed.")).toBeVisible();

  await renameAndSave(page, "Links, continued");
  expect(await storedDesigns(page)).toHaveLength(1);
  expect(await storedSnapshots(page)).toHaveLength(4);
  expect(await storedVersionNames(page)).toEqual(["Reviewed"]);

  await test.step("a design that was edited and trashed since gets its versions too", async () => {
    await page.getByRole("button", { name: "All designs" }).click();
    await page.getByRole("button", { name: "More actions for Links, continued" }).click();
    await page.getByRole("menuitem", { name: "Move to trash" }).click();
    await expect(page.getByRole("button", { name: "Trash 1" })).toBeVisible();
    await deleteDatabase(page);
    await page.goto("/");
    await expect(page.getByRole("button", { name: "Trash 1" })).toBeVisible();
    await dropFile(page, backup.name, backup.bytes);
    const dialog = page.getByRole("dialog", { name: "1 design differs from the backup" });
    await expect(dialog).toContainText('Added 2 versions. "Links, continued" is in the trash.');
    expect(await storedSnapshots(page)).toHaveLength(4);
  });
});

test("an import says so if storage is full", async ({ page, browser, baseURL }) => {
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("heading", { name: "Recent designs" })).toBeVisible();
  const backup = await captureDownload(page, () => clickMenuItem(page, "Back up all designs"));

  const otherPage = await browser.newPage({ baseURL: baseURL ?? "" });
  await otherPage.goto("/");
  await expect(otherPage.getByRole("button", { name: /^Blank canvas/ })).toBeVisible();
  const session = await otherPage.context().newCDPSession(otherPage);
  await session.send("Storage.overrideQuotaForOrigin", { origin: new URL("/", baseURL).href, quotaSize: 1 });
  await dropFile(otherPage, backup.name, backup.bytes);
  const message = "failed: Browser storage is full. Free up space, and import the backup again. Added nothing.";
  await expect(otherPage.getByText(message).first()).toBeVisible();
  await otherPage.close();
});

test("both downloads from the recovery page can be imported, and a corrupted design doesn't block the others", async ({
  page,
  browser,
  baseURL,
}) => {
  await openTemplate(page);
  await openTemplate(page, "Chat application");
  await page.goto("about:blank");
  await page.goto("/#/recover");
  const rawDump = await captureDownload(page, () => page.getByRole("button", { name: "Download everything" }).click());
  const backup = await captureDownload(page, () => page.getByRole("button", { name: "Back up all designs" }).click());
  await expect(page.getByText("Saved a backup of 2 designs.")).toBeVisible();

  const records: { id: string; name: string; text: string }[] = JSON.parse(rawDump.bytes.toString());
  const chat = records.find(({ name }) => name === "Chat application");
  const corrupt = (shouldCorrupt: (record: { id: string; name: string }) => boolean): string =>
    JSON.stringify(records.map((record) => (shouldCorrupt(record) ? { ...record, text: "{" } : record)));

  const otherContext = await browser.newContext(baseURL === undefined ? {} : { baseURL });
  const otherPage = await otherContext.newPage();
  await otherPage.goto("/");
  await expect(otherPage.getByRole("heading", { name: /^Design a system/ })).toBeVisible();
  await dropFile(
    otherPage,
    rawDump.name,
    corrupt(({ id }) => id === chat?.id),
  );
  await expect(otherPage.getByText('Added 1 design. Couldn\'t read "Chat application".')).toBeVisible();
  await dropFile(
    otherPage,
    rawDump.name,
    corrupt(({ name }) => name === "Chat application"),
  );
  await expect(
    otherPage.getByText(
      /^Added 1 design, skipped 1 design that already existed\. "Chat application" is corrupted and was restored from the version saved on /,
    ),
  ).toBeVisible();
  await dropFile(otherPage, backup.name, backup.bytes);
  await dropFile(otherPage, rawDump.name, rawDump.bytes);
  await expect(otherPage.getByText("Added nothing, skipped 2 designs that already existed.")).toBeVisible();
  await expect(otherPage.getByRole("link", { name: "Open Chat application" })).toBeVisible();
  await otherContext.close();
});
