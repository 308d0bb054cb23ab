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
  savedSign,
  storedDesign,
  storedDesigns,
  storedSnapshots,
} from "./support/editor.ts";
import { type Life, pause, randomNumbers, startLife } from "./support/killed-browser.ts";
import { expect, test } from "./support/test.ts";

// A killed browser is the one fault that no later event tells the page about. `npm run prove` kills it more often. Seldom,
// it takes a write that was torn by the kill for damage when it starts for the second time, and throws the whole database
// away; here that is done for it, again and again.
const kills = bySize({ small: 6, full: 40 });
const seed = 20_261_121;
const longestWaitForSaveMs = 3_000;

// Work that is lost once in a while is lost: no second attempt.
test.describe.configure({ retries: 0 });

test("what was shown as saved outlives a browser that is killed, whenever it is killed", async ({
  launchOptions,
  baseURL,
  faults,
}) => {
  test.setTimeout(60_000 + kills * 12_000);
  const profile = mkdtempSync(join(tmpdir(), "plimsoll-profile-"));
  const random = randomNumbers(seed);
  const live = async (): Promise<Life> => startLife(profile, { ...launchOptions }, baseURL ?? "", faults);
  let life = await live();
  let killsInSaves = 0;
  try {
    const others = await prepareOthers(life.page);
    await openTemplate(life.page);
    const address = life.page.url();
    await renameDesign(life.page, "Edit 0");
    await expect.poll(() => life.acknowledged()).toBe(0);
    let issued = 0;
    let acknowledged = 0;

    for (let kill = 1; kill <= kills; kill += 1) {
      const lifetimeMs = 40 + random() * 1_400;
      // Every other time in the middle of a save, if one begins in time.
      const [death] = await Promise.all([
        killLater(life, lifetimeMs, kill % 2 === 0 ? random() * 12 : null),
        editUntilDeath(life.page, issued, random).then((last) => {
          issued = last;
        }),
      ]);
      if (death === "in a save") killsInSaves += 1;
      acknowledged = Math.max(acknowledged, life.acknowledged());
      const isLost = kill % 3 === 0;
      if (isLost) rmSync(join(profile, "Default", "IndexedDB"), { recursive: true });

      life = await live();
      await life.page.goto(address);
      await expect(designName(life.page)).toHaveValue(/^Edit \d+$/);
      const kept = Number((await designName(life.page).inputValue()).replace("Edit ", ""));
      expect(
        kept,
        `kill ${kill}${isLost ? " and a lost database" : ""}, after ${Math.round(lifetimeMs)} ms: older than what was saved`,
      ).toBeGreaterThanOrEqual(acknowledged);
      expect(kept).toBeLessThanOrEqual(issued);
      await expectWholeRecords(life.page);
      const now = await storedDesigns(life.page);
      expect(now.filter(({ name }) => !name.startsWith("Edit "))).toEqual(others);
      // What came back is what counts from here on.
      acknowledged = kept;
      issued = Math.max(issued, kept);
    }

    expect(issued, "edits were made between the kills").toBeGreaterThan(kills);
    expect(killsInSaves, "kills in the middle of a save").toBeGreaterThan(0);
    await life.page.getByRole("button", { name: "All designs" }).click();
    await expect(life.page.getByRole("link", { name: /^Open / })).toHaveCount(2);
    await expect(life.page.getByRole("button", { name: "Trash 1" })).toBeVisible();
  } finally {
    await life.kill();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
});

test("a delete or duplicate made just before the tab closes is saved", async ({ page, context }) => {
  await openTemplate(page);
  const address = page.url();
  const parts = nodesIn((await storedDesign(page, "URL shortener")).text);
  let current = page;
  for (const [key, expected] of [
    ["Control+D", 2 * parts],
    ["Delete", 0],
  ] as const) {
    await current.keyboard.press("Control+A");
    await current.keyboard.press(key);
    await current.close({ runBeforeUnload: true });
    current = await context.newPage();
    await current.goto(address);
    await expect(savedSign(current)).toBeVisible();
    expect(nodesIn((await storedDesign(current, "URL shortener")).text)).toBe(expected);
  }
});

/** `afterSaveMs`: how long after the next save began; null: at any moment. */
async function killLater(
  life: Life,
  delayMs: number,
  afterSaveMs: number | null,
): Promise<"in a save" | "at any moment"> {
  await pause(delayMs);
  const isInSave =
    afterSaveMs !== null &&
    (await Promise.race([life.nextSave().then(() => true), pause(longestWaitForSaveMs).then(() => false)]));
  if (isInSave) await pause(afterSaveMs);
  await life.kill();
  return isInSave ? "in a save" : "at any moment";
}

/** Renames, and moves everything now and then, without a stop; gives the number of the last rename that was begun. */
async function editUntilDeath(page: Page, lastIssued: number, random: () => number): Promise<number> {
  let issued = lastIssued;
  try {
    for (;;) {
      issued += 1;
      await renameDesign(page, `Edit ${issued}`);
      if (random() < 0.3) {
        await page.keyboard.press("Control+A");
        await page.keyboard.press("ArrowRight");
      }
      if (random() < 0.5) await pause(random() * 500);
    }
  } catch (error) {
    if (!/closed|crashed|Target|Protocol error/i.test(String(error))) throw error;
    return issued;
  }
}

/** One more design and one in the trash, which nothing that follows may touch, and none that was deleted for good. */
async function prepareOthers(page: Page): Promise<readonly StoredDesign[]> {
  await openTemplate(page, "Primary with read replicas");
  for (const [count, title] of ["Notification system", "Chat application"].entries()) {
    await openTemplate(page, title);
    await page.getByRole("button", { name: "All designs" }).click();
    await page.getByRole("button", { name: `More for ${title}` }).click();
    await page.getByRole("menuitem", { name: "Move to the trash" }).click();
    await expect(page.getByRole("button", { name: `Trash ${count + 1}` })).toBeVisible();
  }
  await page.getByRole("button", { name: "Trash 2" }).click();
  await page.getByRole("button", { name: "More for Notification system" }).click();
  await page.getByRole("menuitem", { name: "Delete for good" }).click();
  await page.getByRole("button", { name: "Delete for good" }).click();
  await expect(page.getByRole("button", { name: "Trash 1" })).toBeVisible();
  const others = await storedDesigns(page);
  expect(others.map(({ trashedAtMs }) => trashedAtMs === null).sort()).toEqual([false, true]);
  return others;
}

/** Every record says of itself what its text says, and its last version is among the earlier ones. */
async function expectWholeRecords(page: Page): Promise<void> {
  const snapshots = await storedSnapshots(page);
  for (const design of await storedDesigns(page)) {
    const file: unknown = JSON.parse(design.text);
    expect(file).toMatchObject({ format: "plimsoll", name: design.name });
    expect(nodesIn(design.text)).toBe(design.nodeCount);
    const same = snapshots.find(({ designId, revision }) => designId === design.id && revision === design.revision);
    expect(same?.text, `the last version of ${design.name}`).toBe(design.text);
  }
}

function nodesIn(text: string): number {
  const file: { readonly nodes?: readonly unknown[] } = JSON.parse(text);
  return file.nodes?.length ?? 0;
}
