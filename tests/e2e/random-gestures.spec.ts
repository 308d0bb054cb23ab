import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { Page } from "@playwright/test";
import { expandBox } from "#src/core/design/geometry/box.ts";
import { canvasItemCount } from "#src/core/design/queries.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import { bundleForNode } from "../../scripts/lib/bundle.mjs";
import { bySize, range } from "../support/sample-size.ts";
import { boxOf, componentNodes } from "./support/canvas.ts";
import { dropFile, openHome } from "./support/editor.ts";
import { findSideEffects, findStrays, withContents } from "./support/random-gestures/find-side-effects.ts";
import { gestures, type Intent, pick } from "./support/random-gestures/gestures.ts";
import { readScreen, savedText, waitForStyleBar } from "./support/random-gestures/screen.ts";
import type { diagramIn, readStored, Tabs, withViewAndProposal } from "./support/random-gestures/stored-diagrams.ts";
import { expect, test } from "./support/test.ts";

const designFiles = [
  "../../src/io/templates/three-tier-vpc.plimsoll.json",
  "../../src/io/templates/aws-two-zones.plimsoll.json",
  "../support/realistic/aws-store.plimsoll.json",
];
const gestureCount = 30;
/** Most gestures need a selection, so selecting comes up more often. */
const gestureNames = [...Object.keys(gestures), "areaSelect", "areaSelect", "drag", "align", "undo", "switchTab"];

let stored: {
  diagramIn: typeof diagramIn;
  readStored: typeof readStored;
  withViewAndProposal: typeof withViewAndProposal;
};

test.beforeAll(async () => {
  stored = await import(
    pathToFileURL(await bundleForNode("tests/e2e/support/random-gestures/stored-diagrams.ts")).href
  );
});

test.use({ contextOptions: { reducedMotion: "reduce" }, viewport: { width: 1600, height: 1000 } });
test.describe.configure({ timeout: 300_000 });

const tabsIn = (page: Page, list: string) => page.getByRole("tablist", { name: list }).getByRole("tab");

async function openTabs(page: Page): Promise<Tabs> {
  const isSecond = async (list: string) => (await tabsIn(page, list).nth(1).getAttribute("aria-selected")) === "true";
  return { isView: await isSecond("Views"), isProposal: await isSecond("Proposals") };
}

async function switchTab(page: Page, random: Random): Promise<void> {
  const list = random.below(2) === 0 ? "Views" : "Proposals";
  await tabsIn(page, list)
    .and(page.getByRole("tab", { selected: false }))
    .first()
    .click();
}

async function press(page: Page, keys: string): Promise<string> {
  await page.keyboard.press(keys);
  return savedText(page);
}

/** Checks the open diagram, the other view of the same model, and the model that isn't open. */
function expectOnlyIntent(beforeText: string, afterText: string, tabs: Tabs, intent: Intent): void {
  const before = stored.readStored(beforeText);
  const after = stored.readStored(afterText);
  const scope = withContents(stored.diagramIn(before, tabs), intent);
  // As in a move, a frame takes along what it surrounds.
  const originals = withContents(stored.diagramIn(before, tabs), { effect: "move", chosen: intent.duplicated ?? [] });
  for (const isView of [tabs.isView, !tabs.isView]) {
    const old = stored.diagramIn(before, { ...tabs, isView });
    const current = stored.diagramIn(after, { ...tabs, isView });
    const name = isView ? "the view" : "the main diagram";
    const contents = withContents(old, { effect: "nothing", chosen: [...scope] });
    const allowed = { ...intent, scope: contents, originals, isOpen: isView === tabs.isView };
    expect(findSideEffects(old, current, allowed), `side effects in ${name}`).toEqual([]);
    // A copy is as tight as its original. A card has one size in every diagram, but only the open one grows around it.
    const tight = [...current.containers].filter(
      (id) => intent.chosen.includes(id) || !old.containers.has(id) || !allowed.isOpen || !intent.isAimed,
    );
    const oldStrays = findStrays(old);
    const strays = findStrays(current, tight).filter((stray) => !oldStrays.includes(stray));
    expect(strays, `containers in ${name}`).toEqual([]);
  }
  if (tabs.isProposal) expect({ ...after, proposals: null }).toEqual({ ...before, proposals: null });
  else expect(after.proposals).toEqual(before.proposals);
}

for (const seed of range(bySize({ small: 3, full: 50 })).map((index) => index + 1)) {
  test(`random gestures change only what the user chose, and undo reverts each (seed ${seed})`, async ({ page }) => {
    const random = seededRandom(seed);
    const file = new URL(designFiles[seed % designFiles.length] ?? "", import.meta.url);
    await openHome(page);
    await dropFile(page, "design.plimsoll.json", stored.withViewAndProposal(readFileSync(file, "utf8")));
    await expect(componentNodes(page).first()).toBeVisible();
    const clipboard = { hasItems: false };
    const history: string[] = [];
    let editCount = 0;

    /** Returns false if the gesture isn't possible now. */
    async function perform(name: string): Promise<boolean> {
      const before = await savedText(page);
      if (name === "switchTab") {
        await switchTab(page, random);
        expect(await savedText(page)).toBe(before);
        return true;
      }
      if (name === "undo") {
        if (history.length === 0) return false;
        expect(await press(page, "ControlOrMeta+z")).toBe(history.pop());
        return true;
      }
      const tabs = await openTabs(page);
      const diagram = stored.diagramIn(stored.readStored(before), tabs);
      await page.keyboard.press("Shift+1");
      await waitForStyleBar(page);
      const items = await readScreen(page);
      const area = expandBox(await boxOf(page.locator(".react-flow")), -90);
      const intent = await gestures[name]?.({ page, random, diagram, items, area, clipboard });
      if (["add", "connect", "reverse"].includes(intent?.effect ?? ""))
        await expect.poll(() => savedText(page)).not.toBe(before);
      const after = await savedText(page);
      if (!intent || intent.effect === "nothing") expect(after).toBe(before);
      if (!intent || after === before) return Boolean(intent);

      editCount += 1;
      // These stay in `test-results` if the test fails.
      writeFileSync(test.info().outputPath("before.plimsoll.json"), before);
      writeFileSync(test.info().outputPath("after.plimsoll.json"), after);
      writeFileSync(test.info().outputPath("gesture.json"), JSON.stringify({ name, ...tabs, ...intent }));
      expectOnlyIntent(before, after, tabs, intent);
      expect(await press(page, "ControlOrMeta+z"), "the design after undo").toBe(before);
      // Keep the design about as large as it was.
      const count = canvasItemCount(stored.diagramIn(stored.readStored(after), tabs).shown);
      if (count < 12 || count > 60) return true;
      expect(await press(page, "ControlOrMeta+Shift+z"), "the design after redo").toBe(after);
      history.push(before);
      return true;
    }

    for (let done = 0; done < gestureCount;) {
      const name = pick(random, gestureNames) ?? "";
      if (await test.step(`${done + 1}: ${name}`, () => perform(name))) done += 1;
    }
    expect(editCount).toBeGreaterThan(5);
  });
}
