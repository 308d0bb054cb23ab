import { expectAccessible } from "./support/accessibility.ts";
import { answer } from "./support/analysis-pane.ts";
import { loadSlider, utilization } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { openQuestion } from "./support/what-if.ts";

test("the load slider previews the scaling plan, which applies in one undo step", async ({ page }) => {
  await page.goto("/");
  await page.getByRole("textbox", { name: /^Type components/ }).fill("users 100/s -> app -> postgres");
  await page.keyboard.press("Enter");
  await expect(answer(page)).toContainText("Handles", { timeout: 30_000 });
  const plan = await openQuestion(page, "Traffic grows");
  await plan.getByRole("textbox", { name: "Target load" }).fill("1000");
  await expect(plan.getByRole("status")).toHaveText(/^Reaches 1,000× peak load/, { timeout: 60_000 });
  const cards = page.locator(".react-flow__node");
  const preview = page.getByRole("region", { name: "Scaling plan preview" });
  const current = plan.locator("[aria-current=step]");
  const undo = page.getByRole("button", { name: /^Undo: Apply scaling plan/ });

  await test.step("the preview grows the diagram and explains the step", async () => {
    await loadSlider(page).press("End");
    await expect(preview).toContainText(/Step (\d+) of \1:/);
    await expect(loadSlider(page)).toHaveAttribute("aria-valuetext", /^100,000 requests per second, .*Step \d+ of/);
    await expect.poll(() => cards.count()).toBeGreaterThan(3);
    await expect(current).toContainText("Trade-off");
    await expect.poll(() => utilization(page, "App")).toBeLessThanOrEqual(70);
    await expectAccessible(page, "the scaling plan's preview");
  });

  await test.step("Escape leaves the design as it was", async () => {
    await page.keyboard.press("Escape");
    await expect(preview).toHaveCount(0);
    await expect(cards).toHaveCount(3);
    await expect(undo).toHaveCount(0);
  });

  await test.step("a load within a step is sized, applied, and undone", async () => {
    await loadSlider(page).press("End");
    await loadSlider(page).press("PageDown");
    await expect(current).toContainText("Sized for 500×");
    const previewed = await cards.count();
    await preview.getByRole("button", { name: "Apply up to here" }).click();
    await expect(preview).toHaveCount(0);
    await expect(loadSlider(page)).toBeFocused();
    await expect(cards).toHaveCount(previewed);
    await expect(page.getByRole("button", { name: "Keep load" })).toBeVisible();
    await undo.click();
    await expect(cards).toHaveCount(3);
    await expect(undo).toHaveCount(0);
  });
});
