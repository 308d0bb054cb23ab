import type { Locator, Page } from "@playwright/test";
import { expectNoViolations } from "./support/accessibility.ts";
import { componentNode, designName, openTemplate, renameDesign, storedDesigns } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const restoreButton = (page: Page): Locator => page.getByRole("button", { name: "Restore", exact: true });

async function moveToTrash(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: "All designs" }).click();
  await page.getByRole("button", { name: `More actions for ${name}` }).click();
  await page.getByRole("menuitem", { name: "Move to trash" }).click();
  await expect(page.getByRole("button", { name: "Trash 1" })).toBeVisible();
}

async function expectReadOnly(page: Page): Promise<void> {
  await expect(restoreButton(page)).toBeVisible();
  await expect(designName(page)).not.toBeEditable();
  await componentNode(page, "Link cache").click();
  await page.keyboard.press("Delete");
  await page.keyboard.press("Control+z");
  await expect(componentNode(page, "Link cache")).toBeVisible();
  await expect(designName(page)).toHaveValue("Links");
}

test("a trashed design opens with Restore, and can't be edited until then", async ({ page, context }) => {
  await openTemplate(page);
  await renameDesign(page, "Links");
  const url = page.url();

  await test.step("a tab that was open when another tab trashed it", async () => {
    const other = await context.newPage();
    await other.goto(url);
    await expect(other.getByRole("button", { name: "Take over editing" })).toBeVisible();
    await moveToTrash(page, "Links");
    await expectReadOnly(other);
    await other.close();
  });
  const trashed = await storedDesigns(page);

  await test.step("Back", async () => {
    await page.goBack();
    await expectReadOnly(page);
    await expectNoViolations(page, "a trashed design");
  });

  await test.step("the URL of its version history", async () => {
    await page.goto(`${url}/versions`);
    await page.reload();
    await expectReadOnly(page);
    await expect(page.getByRole("region", { name: "Version history", exact: true })).toHaveCount(0);
  });

  const text = page.locator("[data-text-editor] .cm-content");
  await test.step("the text pane", async () => {
    await page.keyboard.press("Control+e");
    await text.click();
    await page.keyboard.type("zebra");
    await expect(text).toContainText("Link cache");
    await expect(text).not.toContainText("zebra");
    expect(await storedDesigns(page)).toEqual(trashed);
  });

  await test.step("Restore", async () => {
    await restoreButton(page).press("Enter");
    await expect(restoreButton(page)).toHaveCount(0);
    await expect(text).toContainText("Link cache");
    await renameDesign(page, "Restored");
    await expect.poll(() => storedDesigns(page)).toMatchObject([{ name: "Restored", trashedAtMs: null }]);
  });
});
