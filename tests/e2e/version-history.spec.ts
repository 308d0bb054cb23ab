import type { Locator, Page } from "@playwright/test";
import { expectNoViolations } from "./support/accessibility.ts";
import {
  clickMenuItem,
  componentNode,
  designName,
  openTemplate,
  renameDesign,
  savedIndicator,
  storedDesign,
  storedDesigns,
  storedSnapshots,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const pane = (page: Page): Locator => page.getByRole("region", { name: "Version history", exact: true });
const version = (page: Page, name: string | RegExp): Locator => pane(page).getByRole("radio", { name });
const sideOption = (page: Page, name: string): Locator =>
  page.getByRole("group", { name: "Version shown on canvas" }).getByLabel(name);

/** The history opens on the current design. */
async function selectPrevious(page: Page): Promise<void> {
  await expect(version(page, /^Current/)).toBeFocused();
  await page.keyboard.press("ArrowDown");
}

async function nameShownVersion(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: "Name this version" }).click();
  await page.getByRole("dialog").getByLabel("Name", { exact: true }).fill(name);
  await page.getByRole("button", { name: "Save name" }).click();
}

async function deleteEverything(page: Page): Promise<void> {
  await page.keyboard.press("Control+a");
  await page.keyboard.press("Delete");
  await expect(page.getByRole("group", { name: /, service, / })).toHaveCount(0);
  await expect.poll(async () => (await storedSnapshots(page)).length).toBeGreaterThan(1);
  await expect(savedIndicator(page)).toBeVisible();
}

test("an emptied design can be restored from version history after a reload, with undo and redo", async ({ page }) => {
  await openTemplate(page);
  await deleteEverything(page);
  await page.reload();
  await clickMenuItem(page, "Version history");
  await selectPrevious(page);
  await expect(pane(page).getByRole("heading", { name: "All components removed" })).toBeVisible();

  await sideOption(page, "Before").click();
  await expect(page.getByRole("status").filter({ hasText: /^This is the version from \d/ })).toHaveCount(1);
  await expect(componentNode(page, "Link cache")).toContainText(/\d%/);
  await expect(designName(page)).not.toBeEditable();
  await componentNode(page, "Link cache").click();
  await page.keyboard.press("Delete");
  await expect(componentNode(page, "Link cache")).toBeVisible();
  const instances = pane(page).getByRole("textbox", { name: "Instances", exact: true });
  await instances.pressSequentially("9");
  await expect(instances).toHaveValue("3");
  await expect(page.getByText(/after you restore this version/)).toBeVisible();
  await expect(pane(page).getByRole("combobox").first()).toBeDisabled();
  await pane(page).getByRole("button", { name: "Changes" }).click();

  await page.getByRole("button", { name: "Restore this version" }).click();
  await expect(pane(page)).toHaveCount(0);
  await expect(componentNode(page, "Link cache")).toBeVisible();
  await page.getByRole("button", { name: /^Undo: Restore / }).click();
  await expect(componentNode(page, "Link cache")).toHaveCount(0);
  await page.getByRole("button", { name: /^Redo: Restore / }).click();
  await expect(componentNode(page, "Link cache")).toBeVisible();
});

test("versions can be opened, browsed, compared, named, and restored by keyboard", async ({ page }) => {
  await openTemplate(page);
  await deleteEverything(page);
  await page.keyboard.press("Shift+H");
  await expect(version(page, /^Current/)).toBeFocused();
  await expect(pane(page).getByText("Select an earlier version below")).toBeVisible();
  await page.keyboard.press("ArrowDown");
  await expect(pane(page).getByRole("heading", { name: "All components removed" })).toBeVisible();

  await page.keyboard.press("Shift+Tab");
  await expect(page.getByRole("button", { name: "Name this version" })).toBeFocused();
  await page.keyboard.press("Enter");
  await page.keyboard.type("Before the accident");
  await page.keyboard.press("Enter");
  await expect(version(page, /^Before the accident/)).toBeChecked();
  await expect(page.getByRole("button", { name: "Rename this version" })).toBeFocused();
  await expect(sideOption(page, "Before")).toBeChecked();

  await page.keyboard.press("Escape");
  await expect(pane(page)).toHaveCount(0);
  await page.keyboard.press("Shift+H");
  await selectPrevious(page);
  await expect(page.getByRole("button", { name: "Restore “Before the accident”" })).toBeVisible();
  await page.keyboard.press("Shift+F6");
  await expect(sideOption(page, "Both")).toBeFocused();
  await page.keyboard.press("ArrowLeft");
  await expect(componentNode(page, "Link cache")).toBeVisible();
  await page.keyboard.press("Tab");
  await expect(page.getByRole("button", { name: "Restore “Before the accident”" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(pane(page)).toHaveCount(0);
  await expect(componentNode(page, "Link cache")).toBeVisible();
  await page.keyboard.press("Control+z");
  await expect(componentNode(page, "Link cache")).toHaveCount(0);
});

test("a name goes on the design on screen, which can be restored after any edit", async ({ page }) => {
  await openTemplate(page);
  const restoreButton = page.getByRole("button", { name: "Restore “For review”" });

  await test.step("the named version has a half-typed field", async () => {
    await designName(page).fill("Short lin");
    await clickMenuItem(page, "Version history");
    await nameShownVersion(page, "For review");
    await expect(version(page, /^Current: For review/)).toBeChecked();
    await pane(page).getByRole("button", { name: "Back to editing" }).click();
  });
  const named = (await storedDesign(page, "Short lin")).text;

  async function restoreNamed(): Promise<void> {
    await restoreButton.click();
    await expect(pane(page)).toHaveCount(0);
    await expect.poll(async () => (await storedDesigns(page))[0]?.text).toBe(named);
  }

  await test.step("after an edit that the analysis ignores", async () => {
    await componentNode(page, "Link cache").click();
    await page.keyboard.press("Control+Shift+L");
    await clickMenuItem(page, "Version history");
    await version(page, /^For review/).check();
    const summary = "Link cache: lock changed";
    await expect(pane(page).getByRole("list", { name: "Changes" })).toContainText(summary);
    await expect(restoreButton.locator("..")).toContainText(summary);
    await expect(pane(page)).not.toContainText("identical");
    await restoreNamed();
  });

  await test.step("after a rename and a deletion", async () => {
    await renameDesign(page, "Short links");
    await componentNode(page, "Link cache").click();
    await page.keyboard.press("Delete");
    await clickMenuItem(page, "Version history");
    await expect(version(page, /^Link cache: lock changed/)).toHaveCount(2);
    await version(page, /^For review/).check();
    await restoreNamed();
    await expect(designName(page)).toHaveValue("Short lin");
  });
});

test("an unreadable version shows an error, and the others still compare with explained metrics", async ({ page }) => {
  await openTemplate(page);
  await renameDesign(page, "Second");
  await expect.poll(async () => (await storedSnapshots(page)).length).toBe(2);
  await componentNode(page, "Link cache").click();
  await page.keyboard.press("Delete");
  await expect.poll(async () => (await storedSnapshots(page)).length).toBe(3);
  await corruptSnapshot(page, 2);
  await page.keyboard.press("Shift+H");
  await selectPrevious(page);
  await expect(pane(page).getByText("Can't load this version")).toBeVisible();
  await version(page, /Oldest/).check();
  await expect(pane(page).getByText("Removed: Link cache (cache, 3 × cache.m7g.large, 80% hit rate)")).toBeVisible();
  await expect(pane(page).getByRole("row", { name: /^Max throughput / })).toContainText("(fails)");
  await pane(page)
    .getByRole("button", { name: /explain Max throughput, Before/ })
    .click();
  await expect(page.getByRole("region", { name: /^Explanation: / })).toContainText("1.8×");
  await expect(componentNode(page, "Link cache")).toBeVisible();
});

test("consecutive small saves appear as one expandable version, and each change links to its component", async ({
  page,
}) => {
  await openTemplate(page);
  await test.step("the history opens from the home page, and is empty for a new design", async () => {
    await page.getByRole("button", { name: "All designs" }).click();
    await page.getByRole("button", { name: "More actions for URL shortener" }).click();
    await page.getByRole("menuitem", { name: "Version history" }).click();
    await expect(pane(page).getByText("No earlier versions yet")).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(pane(page)).toHaveCount(0);
  });

  await componentNode(page, "Link cache").click();
  for (let step = 2; step <= 7; step += 1) {
    await page.keyboard.press("Shift+ArrowDown");
    await expect.poll(async () => (await storedSnapshots(page)).length).toBe(step);
  }
  await page.keyboard.press("Escape");
  await page.keyboard.press("Shift+H");
  const expandButton = pane(page).getByRole("button", { name: "Show all 4 versions" });
  await expect(pane(page).getByRole("radio")).toHaveCount(4);
  await expect(version(page, /^1 component moved/)).toHaveCount(2);
  await expandButton.click();
  await expect(pane(page).getByRole("radio")).toHaveCount(7);
  await expandButton.click();
  await expect(pane(page).getByRole("radio")).toHaveCount(4);

  await page.keyboard.press("Escape");
  await componentNode(page, "Link cache").click();
  await page.keyboard.press("Delete");
  await expect(componentNode(page, "Link cache")).toHaveCount(0);
  await page.keyboard.press("Shift+H");
  await selectPrevious(page);
  await componentNode(page, "Create API").hover();
  await page.mouse.wheel(0, 3000);
  const ghost = page.locator('.react-flow [data-change="gone"]').first();
  await expect(ghost).not.toBeInViewport();
  await pane(page)
    .getByRole("button", { name: /^Removed: Link cache/ })
    .click();
  await expect(ghost).toBeInViewport();
});

/** Truncates the text of one saved version, bypassing the app. */
async function corruptSnapshot(page: Page, revision: number): Promise<void> {
  await page.evaluate(
    (targetRevision) =>
      new Promise<void>((resolve, reject) => {
        const openRequest = indexedDB.open("plimsoll");
        openRequest.onerror = () => reject(openRequest.error);
        openRequest.onsuccess = () => {
          const database = openRequest.result;
          const transaction = database.transaction("snapshots", "readwrite");
          const table = transaction.objectStore("snapshots");
          const readRequest = table.getAll();
          readRequest.onsuccess = () => {
            const found = readRequest.result.find((row) => row.revision === targetRevision);
            table.put({ ...found, text: found.text.slice(0, 100) });
          };
          transaction.oncomplete = () => {
            database.close();
            resolve();
          };
        };
      }),
    revision,
  );
}

test("a comparison fits the pane, lists new risks, and is accessible", async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openTemplate(page);
  await componentNode(page, "Link cache").click();
  await page.keyboard.press("Delete");
  await expect.poll(async () => (await storedSnapshots(page)).length).toBeGreaterThan(1);
  await expect(componentNode(page, "Link cache")).toHaveCount(0);
  await expect(savedIndicator(page)).toBeVisible();
  await clickMenuItem(page, "Version history");
  await selectPrevious(page);

  await test.step("large differences fit the pane", async () => {
    const table = pane(page).getByRole("table");
    await expect(table).toContainText("Max throughput");
    await expect(table.getByRole("button", { name: /explain Max throughput/ })).toHaveCount(2);
    const { overflow, labelWidth } = await pane(page).evaluate((element) => {
      // Fill a clone with the widest texts, because React owns the original.
      const clone = element.cloneNode(true) as HTMLElement;
      element.after(clone);
      const fill = (selector: string, text: string) => clone.querySelector(selector)?.replaceChildren(text);
      fill("tbody td:nth-child(2) > *", "$486,000");
      fill("tbody td:nth-child(3) > *", "$496,000");
      fill("fieldset label > span:last-child", "$9,600");
      const rightOf = (child: Element) => child.getBoundingClientRect().left + child.scrollWidth;
      const right = Math.max(...Array.from(clone.querySelectorAll("table, fieldset"), rightOf));
      const excess = right - clone.getBoundingClientRect().right;
      const width = clone.querySelector("tbody th")?.clientWidth;
      clone.remove();
      return { overflow: excess, labelWidth: width };
    });
    expect(overflow).toBeLessThan(1);
    // "throughput" needs about 75 px.
    expect(labelWidth).toBeGreaterThan(85);
  });

  await test.step("a new risk names the change that caused it", async () => {
    const rows = pane(page).getByRole("listitem");
    const newRisk = rows.filter({ hasText: /^New.*Links DB is overloaded/ });
    await expect(newRisk).toContainText("Removed: Link cache");
  });

  await test.step("the version history has no accessibility violations", async () => {
    await expect(page.getByRole("row", { name: /^Max throughput .*\(fails\)/ })).toBeVisible();
    await expectNoViolations(page, "the list of changes");
    await page.getByRole("group", { name: "Version shown on canvas" }).getByLabel("Before").check();
    await componentNode(page, "Link cache").click();
    await expect(page.getByRole("textbox", { name: "Instances", exact: true })).toBeVisible();
    await expectNoViolations(page, "a component of an earlier version");
  });
});
