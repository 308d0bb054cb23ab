import {
  captureDownload,
  designName,
  dropFile,
  openTemplate,
  renameDesign,
  savedIndicator,
  storedDesign,
  storedDesigns,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test("if storage is full, the editor warns about unsaved edits, preserves saved data, and retries automatically", async ({
  page,
  context,
  baseURL,
}) => {
  await page.goto("/");
  const session = await context.newCDPSession(page);
  // The quota override needs an origin with a trailing slash. The browser rechecks the quota only when space runs low.
  const origin = new URL("/", baseURL).href;
  await session.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: 320_000 });
  await openTemplate(page);
  await session.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: 1 });
  let edits = 0;
  await expect
    .poll(
      async () => {
        const state = await page.getByRole("status").first().innerText();
        if (state === "Not saved") return state;
        edits += 1;
        await renameDesign(page, `Edit ${edits}`);
        return state;
      },
      { intervals: [250], timeout: 45_000 },
    )
    .toBe("Not saved");
  const banner = page.getByRole("alert").filter({ hasText: "Your latest edits aren't saved" });
  await expect(banner).toContainText("Browser storage is full");
  const [before, ...others] = await storedDesigns(page);
  expect(others).toEqual([]);
  expect(JSON.parse(before?.text ?? "")).toMatchObject({ name: before?.name });
  expect(before?.name).not.toBe(`Edit ${edits}`);

  const file = await captureDownload(page, () => banner.getByRole("button", { name: "Export design file" }).click());
  expect(JSON.parse(file.bytes.toString())).toMatchObject({ name: `Edit ${edits}` });

  await test.step("the edits reopen as unsaved after a reload", async () => {
    page.once("dialog", (prompt) => void prompt.accept());
    await page.reload();
    await expect(designName(page)).toHaveValue(`Edit ${edits}`);
    await expect(banner).toBeVisible();
  });

  await session.send("Storage.overrideQuotaForOrigin", { origin });
  await expect(savedIndicator(page)).toBeVisible();
  await expect(banner).toHaveCount(0);
  const after = await storedDesign(page, `Edit ${edits}`);
  expect(after.id).toBe(before?.id);
  expect(after.text).toBe(file.bytes.toString());

  await test.step("a later save survives the next reload", async () => {
    await renameDesign(page, "Bravo");
    await expect(savedIndicator(page)).toBeVisible();
    await page.reload();
    await expect(designName(page)).toHaveValue("Bravo");
    expect(await storedDesigns(page)).toHaveLength(1);
  });
});

test("a design that's created while storage is full reopens as unsaved", async ({ page, context, baseURL }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: /^URL shortener/ })).toBeVisible();
  const session = await context.newCDPSession(page);
  const origin = new URL("/", baseURL).href;
  await session.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: 1 });
  await dropFile(page, "sketch.txt", "users 1k/s -> lb -> api x4 -> redis, postgres");
  const message = page.getByRole("alert").getByText("Browser storage is full");
  await expect(message).toBeVisible();
  expect(await message.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
  await renameDesign(page, "Alpha");
  page.on("dialog", (prompt) => void prompt.accept());
  await page.reload();
  await expect(designName(page)).toHaveValue("Alpha");
  await expect(page.locator(".react-flow__node")).toHaveCount(5);
  await expect(message).toBeVisible();
  expect(await storedDesigns(page)).toEqual([]);

  const offer = page.getByRole("link", { name: "Open unsaved design" });
  await test.step("the home page offers it on a later visit", async () => {
    await page.goto("about:blank");
    await page.goto("/");
    await offer.click();
    await expect(designName(page)).toHaveValue("Alpha");
  });

  await test.step("it's saved once when there's space", async () => {
    await session.send("Storage.overrideQuotaForOrigin", { origin });
    await expect(savedIndicator(page)).toBeVisible();
    await page.goto("/");
    await expect(page.getByRole("link", { name: "Open Alpha" })).toHaveCount(1);
    await expect(offer).toHaveCount(0);
  });
});

test("if storage is cleared, the next edit saves the open design again and shows a notice", async ({
  page,
  context,
  baseURL,
}) => {
  await openTemplate(page);
  const session = await context.newCDPSession(page);
  await session.send("Storage.clearDataForOrigin", { origin: new URL("/", baseURL).href, storageTypes: "all" });
  await renameDesign(page, "Still here");
  await expect(page.getByText(/has been saved again/)).toBeVisible();
  await expect(savedIndicator(page)).toBeVisible();
  await page.reload();
  await expect(designName(page)).toHaveValue("Still here");
  await expect(savedIndicator(page)).toBeVisible();
});

test("if site data is cleared, the open design is saved again without an edit", async ({ page, context, baseURL }) => {
  await openTemplate(page);
  const session = await context.newCDPSession(page);
  await session.send("Storage.clearDataForOrigin", { origin: new URL("/", baseURL).href, storageTypes: "all" });
  await expect(page.getByText(/has been saved again/)).toBeVisible();
  await expect(savedIndicator(page)).toBeVisible();
  await page.close();
  const next = await context.newPage();
  await next.goto("/");
  await next.getByRole("link", { name: "Open URL shortener" }).click();
  await expect(designName(next)).toHaveValue("URL shortener");
});

test("the home page names designs that the browser has deleted", async ({ page, context, baseURL }) => {
  await openTemplate(page);
  const session = await context.newCDPSession(page);
  await page.goto("about:blank");
  const storageTypes = "indexeddb,file_systems";
  await session.send("Storage.clearDataForOrigin", { origin: new URL("/", baseURL).href, storageTypes });
  await page.goto("/");
  await expect(page.getByText("A saved design is missing")).toBeVisible();
  await expect(page.getByText(/This browser no longer has URL shortener/)).toBeVisible();
});

test("if a newer app version upgrades the database, the last edit is saved and the editor becomes read-only", async ({
  page,
  context,
}) => {
  await openTemplate(page);
  const url = page.url();
  const newer = await context.newPage();
  await newer.goto("/#/recover");
  await expect(newer.getByRole("heading", { name: "Recover designs" })).toBeVisible();
  await renameDesign(page, "Written just before");
  await newer.evaluate(upgradeDatabase);
  await expect(page.getByText(/A newer version of Plimsoll/).first()).toBeVisible();

  await renameDesign(page, "Too late");
  await expect(page.getByRole("status").filter({ hasText: "Read-only" })).toBeVisible();
  const { text } = await storedDesign(newer, "Written just before");

  await page.goto("about:blank");
  await page.goto(url);
  // The edit that couldn't be saved reopens from its recovery note, and stays out of the newer database.
  await expect(designName(page)).toHaveValue("Too late");
  await expect(page.getByRole("status").filter({ hasText: "Read-only" })).toBeVisible();
  expect((await storedDesigns(newer)).map((design) => design.text)).toEqual([text]);
});

test("a record from a newer app version is left unchanged, and other designs still open", async ({ page }) => {
  await openTemplate(page, "Primary with read replicas");
  await openTemplate(page);
  const url = page.url();
  const { id } = await storedDesign(page, "URL shortener");
  await page.goto("/#/recover");
  await expect(page.getByRole("heading", { name: "Recover designs" })).toBeVisible();
  await page.evaluate(markAsNewer, id);
  const before = await storedDesigns(page);
  await page.goto(url);
  await expect(page.getByRole("heading", { name: "This design requires a newer version of Plimsoll" })).toBeVisible();
  expect(await storedDesigns(page)).toEqual(before);
  await page.getByRole("button", { name: "All designs" }).click();
  await page.getByRole("link", { name: "Open Primary with read replicas" }).click();
  await expect(designName(page)).toBeEditable();
});

/** Upgrades the schema, as a newer app version in another tab would. Runs in the page. */
function upgradeDatabase(): Promise<void> {
  return new Promise((resolve, reject) => {
    const currentRequest = indexedDB.open("plimsoll");
    currentRequest.onerror = () => reject(currentRequest.error);
    currentRequest.onsuccess = () => {
      const { version } = currentRequest.result;
      currentRequest.result.close();
      // The app's IndexedDB library multiplies schema versions by 10.
      const openRequest = indexedDB.open("plimsoll", version + 10);
      openRequest.onerror = () => reject(openRequest.error);
      openRequest.onupgradeneeded = () => openRequest.result.createObjectStore("later");
      openRequest.onsuccess = () => {
        openRequest.result.close();
        resolve();
      };
    };
  });
}

function markAsNewer(id: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const openRequest = indexedDB.open("plimsoll");
    openRequest.onerror = () => reject(openRequest.error);
    openRequest.onsuccess = () => {
      const database = openRequest.result;
      const transaction = database.transaction("designs", "readwrite");
      const table = transaction.objectStore("designs");
      const readRequest = table.get(id);
      readRequest.onsuccess = () => table.put({ ...readRequest.result, recordVersion: 99 });
      transaction.oncomplete = () => {
        database.close();
        resolve();
      };
    };
  });
}

test.describe("an outdated browser", () => {
  test.use({ expectedFaults: /too old for Plimsoll/ });

  test("gets a message, changes no data, and can download its designs", async ({ page }) => {
    await openTemplate(page);
    await page.goto("/#/recover");
    await expect(page.getByRole("heading", { name: "Recover designs" })).toBeVisible();
    const before = await storedDesigns(page);
    await page.addInitScript(() => {
      Reflect.deleteProperty(Iterator, "concat");
      Reflect.deleteProperty(Uint8Array, "fromBase64");
      for (const { prototype } of [Map, WeakMap]) Reflect.deleteProperty(prototype, "getOrInsertComputed");
    });
    for (const url of ["/embed.html", "/"]) {
      await page.goto(url);
      await expect(page.locator("body")).toHaveText(/^This browser is too old for Plimsoll/);
    }
    await page.getByRole("link", { name: "download them" }).click();
    const file = await captureDownload(page, () => page.getByRole("button", { name: "Download everything" }).click());
    expect(String(file.bytes)).toContain("URL shortener");
    expect(await storedDesigns(page)).toEqual(before);
  });
});
