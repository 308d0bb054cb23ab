import type { Page } from "@playwright/test";
import { synonymTables } from "#src/editor/shell/synonym-tables.ts";
import { openTemplate } from "./support/editor.ts";
import { searchTerms } from "./support/search-terms.ts";
import { expect, test } from "./support/test.ts";

interface Result {
  readonly id: string;
  readonly label: string;
}

/** Actions that exist only in a live simulation, the version history, an interview, or its review. */
const otherModeActionIds =
  /^(break-.+|timeline-.+|back-to-editing|reveal|ask-me|curve-ball|next-phase|finish-interview|write-note|practise-again|open-moment|good-answer|other-side|compare-marks)$/;

/** Returns the results of each query. Runs in the page, because a round trip per query would take minutes. */
function search(page: Page, queries: readonly string[]): Promise<readonly (readonly Result[])[]> {
  return page.getByRole("dialog").evaluate(async (dialog, texts) => {
    const input = dialog.querySelector("input");
    const results: Result[][] = [];
    for (const text of texts) {
      input?.select();
      document.execCommand(text === "" ? "delete" : "insertText", false, text);
      await new Promise((resolve) => setTimeout(resolve));
      results.push(
        [...dialog.querySelectorAll('[role="option"]')].map((option) => ({
          id: option.getAttribute("data-value") ?? "",
          label: option.querySelector("span")?.firstChild?.textContent ?? "",
        })),
      );
    }
    return results;
  }, queries);
}

test("the command palette ranks the expected result first for standard terms", async ({ page }) => {
  await openTemplate(page);
  await page.keyboard.press("Control+k");
  // The guide index and the synonyms load on demand.
  const input = page.getByRole("dialog").getByRole("combobox");
  await input.fill("celebrity");
  await expect(page.getByRole("option", { name: /^Fan-out on write/ })).toBeVisible();
  await input.fill("SPOF");
  await expect(page.getByRole("option", { name: "Show single points of failure" })).toBeVisible();

  await test.step("standard terms", async () => {
    const cases = searchTerms.flatMap(({ label, synonyms }) => synonyms.split(", ").map((term) => ({ term, label })));
    expect(cases.length).toBeGreaterThanOrEqual(100);
    const results = await search(
      page,
      cases.map(({ term }) => term),
    );
    const misses = cases.flatMap(({ term, label }, index) => {
      const first = results[index]?.[0]?.label;
      return first === label ? [] : [`${term}: ${first}, expected ${label}`];
    });
    expect.soft(misses).toEqual([]);
  });

  // Only a search lists unavailable actions, and every label has a vowel.
  const all = (await search(page, [..."aeiou"])).flat();
  const registered = new Set(all.map(({ id }) => id));

  await test.step("the synonym tables name only real actions", () => {
    const ids = Object.keys(synonymTables.terms);
    expect.soft(ids.filter((id) => !registered.has(id) && !otherModeActionIds.test(id))).toEqual([]);
  });

  await test.step("Enter runs the first result", async () => {
    await input.fill("right-sizing");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("switch", { name: "Remove unneeded instances" })).toBeVisible();
  });
});
