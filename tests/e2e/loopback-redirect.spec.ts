import { expect, test } from "./support/test.ts";

/** Returns the URL of a path on the test server, with 127.0.0.1 as the host. */
const loopbackUrl = (baseURL: string | undefined, path: string) =>
  new URL(path, (baseURL ?? "").replace("localhost", "127.0.0.1")).href;

test("127.0.0.1 redirects to localhost and preserves the route", async ({ page, baseURL }) => {
  await page.goto(loopbackUrl(baseURL, "/#/design/none"));
  await page.waitForURL(`${baseURL}#/design/none`);
});

test("127.0.0.1 offers a backup instead of redirecting if designs are stored at that origin", async ({
  page,
  baseURL,
}) => {
  // Load a static file to access the origin's storage without starting the app.
  await page.goto(loopbackUrl(baseURL, "/plimsoll.svg"));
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
  await page.goto(loopbackUrl(baseURL, "/"));
  await expect(page.getByRole("heading", { name: "You have designs stored at this URL" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Back up all designs" })).toBeVisible();
  await expect(page.getByRole("link", { name: /^Open localhost/ })).toHaveAttribute("href", baseURL ?? "");
  await page.getByRole("button", { name: "Stay here" }).click();
  await expect(page.getByRole("heading", { name: "You have designs stored at this URL" })).toBeHidden();
  expect(new URL(page.url()).hostname).toBe("127.0.0.1");
});
