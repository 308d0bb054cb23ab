import type { Page } from "@playwright/test";
import { databaseName } from "#src/editor/storage/database-name.ts";
import { expect, test } from "./support/test.ts";

/** Delays every tab's saves with an open transaction. Returns a function that ends it. */
async function blockDatabase(page: Page): Promise<() => Promise<unknown>> {
  const block = await page.evaluateHandle(async (name) => {
    const request = indexedDB.open(name);
    await new Promise((resolve) => request.addEventListener("success", resolve));
    const designs = request.result.transaction("designs", "readwrite").objectStore("designs");
    const state = { isActive: true };
    const extend = (): void => {
      if (state.isActive) designs.count().addEventListener("success", extend);
      else request.result.close();
    };
    extend();
    return state;
  }, databaseName);
  return () => block.evaluate((state) => Object.assign(state, { isActive: false }));
}

test("a second tab is read-only until it takes over, and no edits are lost", async ({ page, context }) => {
  await page.goto("/");
  await page.getByRole("button", { name: /Primary with read replicas/ }).click();
  const name = page.getByLabel("Design name");
  await name.fill("From the first tab");
  await name.press("Enter");
  await expect(page.getByText("Saved locally")).toBeVisible();

  const second = await context.newPage();
  await second.goto(page.url());
  const secondName = second.getByLabel("Design name");
  await expect(second.getByRole("status").filter({ hasText: /^Read-only$/ })).toBeVisible();
  await expect(secondName).not.toBeEditable();

  await name.fill("Still from the first tab");
  await name.press("Enter");
  await expect(page.getByText("Saved locally")).toBeVisible();

  await expect(secondName).toHaveValue("Still from the first tab");
  await second.getByRole("button", { name: "Take over editing" }).click();
  await expect(secondName).toHaveValue("Still from the first tab");
  await expect(secondName).toBeEditable();
  await expect(page.getByRole("status").filter({ hasText: /^Read-only$/ })).toBeVisible();

  await secondName.fill("From the second tab");
  await secondName.press("Enter");
  await expect(second.getByText("Saved locally")).toBeVisible();
  await page.getByRole("button", { name: "Take over editing" }).click();
  await expect(name).toHaveValue("From the second tab");

  await test.step("a takeover during a save preserves the edit", async () => {
    await expect(name).toBeEditable();
    const unblock = await blockDatabase(second);
    await name.fill("Saved during the takeover");
    await name.press("Enter");
    await expect(page.getByText("Saving…")).toBeVisible();
    await second.getByRole("button", { name: "Take over editing" }).click();
    await expect(page.getByRole("status").filter({ hasText: /^Read-only$/ })).toBeVisible();
    await unblock();

    await expect(secondName).toHaveValue("Saved during the takeover");
    await secondName.fill("Edited after the takeover");
    await secondName.press("Enter");
    await expect(name).toHaveValue("Edited after the takeover");
    await page.getByRole("button", { name: "Take over editing" }).click();
    await expect(name).toBeEditable();
    await expect(page.getByText("Saved locally")).toBeVisible();
  });
});

test("the design list updates when another tab creates a design", async ({ page, context }) => {
  await page.goto("/");
  await expect(page.getByRole("heading", { name: /^Design a system/ })).toBeVisible();
  const second = await context.newPage();
  await second.goto("/");
  await second.getByRole("button", { name: /Primary with read replicas/ }).click();
  await expect(page.getByRole("link", { name: /^Open / })).toHaveCount(1);
});
