import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "@playwright/test";
import { bySize } from "../support/sample-size.ts";
import {
  designName,
  openTemplate,
  renameDesign,
  type StoredDesign,
  savedIndicator,
  storedDesign,
  storedDesigns,
  storedSnapshots,
} from "./support/editor.ts";
import { createRandom, type KillableBrowser, launchKillableBrowser, sleep } from "./support/killable-browser.ts";
import { expect, test } from "./support/test.ts";

// Checks that saved designs survive killing the browser, which gives the page no warning. `npm run prove` runs more
// kills.
// In rare cases, the browser treats a torn write as corruption on its second restart and deletes the whole database.
// The test simulates that by repeatedly deleting the database.
const kills = bySize({ small: 6, full: 40 });
const seed = 20_261_121;
const maxSaveWaitMs = 3_000;

// Intermittent data loss is still a bug, so don't retry.
test.describe.configure({ retries: 0 });

test("edits shown as saved survive killing the browser at any time", async ({ launchOptions, baseURL, faults }) => {
  test.setTimeout(60_000 + kills * 12_000);
  const profile = mkdtempSync(join(tmpdir(), "plimsoll-profile-"));
  const random = createRandom(seed);
  const launch = async (): Promise<KillableBrowser> =>
    launchKillableBrowser(profile, { ...launchOptions }, baseURL ?? "", faults);
  let instance = await launch();
  let killsDuringSave = 0;
  try {
    const otherDesigns = await createOtherDesigns(instance.page);
    await openTemplate(instance.page);
    const url = instance.page.url();
    await renameDesign(instance.page, "Edit 0");
    await expect.poll(() => instance.acknowledged()).toBe(0);
    let issued = 0;
    let acknowledged = 0;

    for (let kill = 1; kill <= kills; kill += 1) {
      const lifetimeMs = 40 + random() * 1_400;
      // Every other kill is timed to happen during a save, if one starts in time.
      const [killTiming] = await Promise.all([
        killLater(instance, lifetimeMs, kill % 2 === 0 ? random() * 12 : null),
        editUntilKilled(instance.page, issued, random).then((last) => {
          issued = last;
        }),
      ]);
      if (killTiming === "during a save") killsDuringSave += 1;
      acknowledged = Math.max(acknowledged, instance.acknowledged());
      const deletesDatabase = kill % 3 === 0;
      if (deletesDatabase) rmSync(join(profile, "Default", "IndexedDB"), { recursive: true });

      instance = await launch();
      await instance.page.goto(url);
      await expect(designName(instance.page)).toHaveValue(/^Edit \d+$/);
      const recoveredEdit = Number((await designName(instance.page).inputValue()).replace("Edit ", ""));
      expect(
        recoveredEdit,
        `kill ${kill}${deletesDatabase ? " with the database deleted" : ""}, after ${Math.round(lifetimeMs)} ms: the recovered edit is older than the last saved edit`,
      ).toBeGreaterThanOrEqual(acknowledged);
      expect(recoveredEdit).toBeLessThanOrEqual(issued);
      await expectConsistentRecords(instance.page);
      const designs = await storedDesigns(instance.page);
      expect(designs.filter(({ name }) => !name.startsWith("Edit "))).toEqual(otherDesigns);
      // The recovered edit must also survive the next kill.
      acknowledged = recoveredEdit;
      issued = Math.max(issued, recoveredEdit);
    }

    expect(issued, "edits were made between the kills").toBeGreaterThan(kills);
    expect(killsDuringSave, "kills during a save").toBeGreaterThan(0);
    await instance.page.getByRole("button", { name: "All designs" }).click();
    await expect(instance.page.getByRole("link", { name: /^Open / })).toHaveCount(2);
    await expect(instance.page.getByRole("button", { name: "Trash 1" })).toBeVisible();
  } finally {
    await instance.kill();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
});

test("a delete or duplicate made just before the tab closes is saved", async ({ page, context }) => {
  await openTemplate(page);
  const url = page.url();
  const initialNodeCount = countNodes((await storedDesign(page, "URL shortener")).text);
  let current = page;
  for (const [key, expected] of [
    ["Control+D", 2 * initialNodeCount],
    ["Delete", 0],
  ] as const) {
    await current.keyboard.press("Control+A");
    await current.keyboard.press(key);
    await current.close({ runBeforeUnload: true });
    current = await context.newPage();
    await current.goto(url);
    await expect(savedIndicator(current)).toBeVisible();
    expect(countNodes((await storedDesign(current, "URL shortener")).text)).toBe(expected);
  }
});

/**
 * Kills the browser after `delayMs`. If `afterSaveMs` isn't null, also waits until that long after the next save
 * starts.
 */
async function killLater(
  instance: KillableBrowser,
  delayMs: number,
  afterSaveMs: number | null,
): Promise<"during a save" | "at any time"> {
  await sleep(delayMs);
  const isInSave =
    afterSaveMs !== null &&
    (await Promise.race([instance.nextSave().then(() => true), sleep(maxSaveWaitMs).then(() => false)]));
  if (isInSave) await sleep(afterSaveMs);
  await instance.kill();
  return isInSave ? "during a save" : "at any time";
}

/**
 * Renames the design in a loop, sometimes moving all components, until the browser dies. Returns the number of the last
 * rename that started.
 */
async function editUntilKilled(page: Page, lastIssued: number, random: () => number): Promise<number> {
  let issued = lastIssued;
  try {
    for (;;) {
      issued += 1;
      await renameDesign(page, `Edit ${issued}`);
      if (random() < 0.3) {
        await page.keyboard.press("Control+A");
        await page.keyboard.press("ArrowRight");
      }
      if (random() < 0.5) await sleep(random() * 500);
    }
  } catch (error) {
    if (!/closed|crashed|Target|Protocol error/i.test(String(error))) throw error;
    return issued;
  }
}

/**
 * Creates one active design and one trashed design, which must stay unchanged, and permanently deletes a third, which
 * must not reappear.
 */
async function createOtherDesigns(page: Page): Promise<readonly StoredDesign[]> {
  await openTemplate(page, "Primary with read replicas");
  for (const [count, title] of ["Notification system", "Chat application"].entries()) {
    await openTemplate(page, title);
    await page.getByRole("button", { name: "All designs" }).click();
    await page.getByRole("button", { name: `More actions for ${title}` }).click();
    await page.getByRole("menuitem", { name: "Move to trash" }).click();
    await expect(page.getByRole("button", { name: `Trash ${count + 1}` })).toBeVisible();
  }
  await page.getByRole("button", { name: "Trash 2" }).click();
  await page.getByRole("button", { name: "More actions for Notification system" }).click();
  await page.getByRole("menuitem", { name: "Delete permanently" }).click();
  await page.getByRole("button", { name: "Delete permanently" }).click();
  await expect(page.getByRole("button", { name: "Trash 1" })).toBeVisible();
  const otherDesigns = await storedDesigns(page);
  expect(otherDesigns.map(({ trashedAtMs }) => trashedAtMs === null).sort()).toEqual([false, true]);
  return otherDesigns;
}

/** Asserts that each record's metadata matches its text, and that its current revision has a snapshot. */
async function expectConsistentRecords(page: Page): Promise<void> {
  const snapshots = await storedSnapshots(page);
  for (const design of await storedDesigns(page)) {
    const file: unknown = JSON.parse(design.text);
    expect(file).toMatchObject({ format: "plimsoll", name: design.name });
    expect(countNodes(design.text)).toBe(design.nodeCount);
    const snapshot = snapshots.find(({ designId, revision }) => designId === design.id && revision === design.revision);
    expect(snapshot?.text, `the latest snapshot of ${design.name}`).toBe(design.text);
  }
}

function countNodes(text: string): number {
  const file: { readonly nodes?: readonly unknown[] } = JSON.parse(text);
  return file.nodes?.length ?? 0;
}
