import { expect, test } from "./support/test.ts";

/** The same server by the number of this machine. */
const byNumber = (baseURL: string | undefined, path: string) =>
  new URL(path, (baseURL ?? "").replace("localhost", "127.0.0.1")).href;

test("the address by number leads to the one by name, with the place in the application", async ({ page, baseURL }) => {
  await page.goto(byNumber(baseURL, "/#/design/none"));
  await page.waitForURL(`${baseURL}#/design/none`);
});

test("designs that are kept at the address by number stay in reach, and can be taken along", async ({
  page,
  baseURL,
}) => {
  // A file of the same address, so that the application does not run yet.
  await page.goto(byNumber(baseURL, "/plimsoll.svg"));
  await page.evaluate(
    () =>
      new Promise<void>((resolve, reject) => {
        const request = indexedDB.open("plimsoll");
        request.onupgradeneeded = () => {
          const store = request.result.createObjectStore("designs", { keyPath: "id" });
          store.put({ id: "shop", name: "Shop", revision: 1, text: "{}" });
        };
        request.onsuccess = () => {
          request.result.close();
          resolve();
        };
        request.onerror = () => reject(request.error);
      }),
  );
  await page.goto(byNumber(baseURL, "/"));
  await expect(page.getByRole("heading", { name: "Designs are kept at this address" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Save a backup" })).toBeVisible();
  await expect(page.getByRole("link", { name: /^Open localhost/ })).toHaveAttribute("href", baseURL ?? "");
  await page.getByRole("button", { name: "Go on here" }).click();
  await expect(page.getByRole("heading", { name: "Designs are kept at this address" })).toBeHidden();
  expect(new URL(page.url()).hostname).toBe("127.0.0.1");
});
