import { expectAccessible } from "./support/accessibility.ts";
import { captureDownload, designName, runCommandWhenAnalyzed, utilization } from "./support/editor.ts";
import { button, pressButton, quickAdd, region } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test("a goal updates as instances change, survives a reload, and exports as a question", async ({ page }) => {
  await page.goto("/");
  await pressButton(page, /^Blank canvas/);
  await designName(page).waitFor();
  await quickAdd(page, "fans 1k/s -> api x2");
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(10);
  await runCommandWhenAnalyzed(page, "Set a goal");
  const goal = region(page, "Goal");
  await expect(goal.getByLabel("Condition", { exact: true })).toBeFocused();
  await pressButton(goal, "Add");
  await expect(button(goal, /^Not met: The design handles 10× peak load/)).toContainText(
    /Max throughput is [\d,]+\sreq\/s, \d+% below the goal of 10,000\sreq\/s/,
  );
  await pressButton(goal, "Add condition");
  await expectAccessible(page, "a goal");
  await pressButton(goal, "Cancel");
  await expect(button(goal, "Add condition")).toBeFocused();
  await quickAdd(page, "api x6");
  await expect(goal.getByRole("heading")).toHaveText("Goal: met");
  const file = await captureDownload(page, () => pressButton(goal, "Save as question"));
  expect(file.name).toMatch(/\.question\.json$/);
  await page.reload();
  await pressButton(goal, /The design handles 10× peak load/);
  await pressButton(goal, "Remove");
  await expect(goal).toBeHidden();
});
