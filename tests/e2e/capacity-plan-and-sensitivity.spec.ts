import { expectAccessible } from "./support/accessibility.ts";
import { answer, inspectorPane, metricTile, openJourney, openSection } from "./support/analysis-pane.ts";
import { componentNode, loadSlider, openTemplate, utilization } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { openQuestion, whatIfPanel } from "./support/what-if.ts";

test("a capacity plan explains each instance count and applies in one undo step", async ({ page }) => {
  await openTemplate(page);
  // A plan never changes the shard count, so give the database enough shards for 3× peak load.
  await componentNode(page, "Links DB").click();
  await inspectorPane(page).getByRole("textbox", { name: "Shards", exact: true }).fill("12");
  // Raise the load above what the design can handle.
  await loadSlider(page).press("PageUp");
  await openSection(page, "Utilization by component");
  await page.getByRole("button", { name: "Plan capacity" }).click();
  const plan = whatIfPanel(page);
  await expect(plan.getByRole("heading", { name: "What if" })).toBeFocused();
  const load = plan.getByRole("textbox", { name: "Target load" });
  await expect(load).toHaveValue("2");
  await load.fill("3");
  await expect(plan.getByRole("status")).toHaveText(/^Adding \d+ instances handles 3× peak load$/, { timeout: 30_000 });
  const redirect = plan.getByRole("listitem").filter({ hasText: /^Redirect API/ });
  const readCount = async () => Number(/→ (\d+) instances/.exec((await redirect.textContent()) ?? "")?.[1]);
  const plannedCount = await readCount();
  expect(plannedCount).toBeGreaterThan(4);
  await expect(redirect).toContainText(
    new RegExp(`With only ${plannedCount - 1}, it would run at \\d+% utilization, above the 70% target`, "u"),
  );
  await expect(plan.getByRole("row", { name: /^Monthly cost/ })).toContainText(/\$[\d,]+.*\$[\d,]+/u);

  await plan.getByRole("textbox", { name: "Headroom" }).fill("50");
  await expect(redirect).toContainText(/above the 50% (utilization )?target/u, { timeout: 30_000 });
  const countWithHeadroom = await readCount();
  expect(countWithHeadroom).toBeGreaterThan(plannedCount);

  await plan.getByRole("button", { name: /^Apply \d+ changes$/ }).click();
  await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(
    new RegExp(`service, ${countWithHeadroom} × c7g`),
  );
  await expect(componentNode(page, "Create API")).not.toHaveAccessibleName(/service, 2 × c7g/);
  await page.getByRole("button", { name: "Undo: Apply capacity plan" }).click();
  await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(/service, 4 × c7g/);
  await expect(componentNode(page, "Create API")).toHaveAccessibleName(/service, 2 × c7g/);
});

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
    await undo.click();
    await expect(cards).toHaveCount(3);
    await expect(undo).toHaveCount(0);
  });
});

test("a range is listed as an uncertain input, which links to its field", async ({ page }) => {
  await openTemplate(page);
  await componentNode(page, "Redirect API").click();
  const rangeButton = page.getByRole("button", { name: "Add range for capacity per instance" });
  await rangeButton.focus();
  await page.keyboard.press("Enter");
  const editor = page.getByRole("dialog", { name: "Range for capacity per instance" });
  const low = editor.getByRole("textbox", { name: "Low" });
  await expect(low).toBeFocused();
  // The low end of the range can't exceed the setting's value of 16,000.
  await low.fill("18000");
  await low.press("Enter");
  await expect(low).toHaveAccessibleDescription(/^Must be at most 16,000\.$/u);
  await low.fill("8000");
  await low.press("Enter");
  await expect(low).not.toHaveAttribute("aria-invalid", "true");
  await page.keyboard.press("Escape");
  await expect(page.getByText(/^Range: 8,000 to 16,000 \/s$/u)).toBeVisible();

  // Rejected text reverts its valid prefixes, which also widened the range.
  const capacity = inspectorPane(page).getByRole("textbox", { name: /^Capacity per instance/ });
  await capacity.selectText();
  await page.keyboard.type("20000 to 30000\n");
  await expect(capacity).toHaveAttribute("aria-invalid", "true");
  await page.getByRole("button", { name: "Revert capacity per instance" }).click();
  await expect(capacity).toHaveValue("16,000");

  const inputs = await openSection(page, "Uncertain inputs");
  const row = inputs.getByRole("listitem").filter({ hasText: "From 8,000/s to 16,000/s" });
  await row.getByRole("button", { name: "Edit range of Redirect API capacity per instance" }).click();
  await expect(low).toBeFocused();
  await editor.getByRole("button", { name: "Remove range" }).click();
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Back", exact: true }).focus();
  await expect(row).toHaveCount(0);
  await page.getByRole("button", { name: /^Undo: Set range of/ }).click();
  await expect(row).toBeVisible({ timeout: 30_000 });
});

test("latency is traced to the components and settings that cause it", async ({ page }) => {
  await openTemplate(page);

  await test.step("a metric explains its likely range", async () => {
    const p99 = metricTile(page, "p99 latency");
    await p99.click();
    const explanation = page.getByRole("region", { name: /^Explanation: Follow a link/ });
    await expect(explanation).toContainText(/likely [\d.]+ to .*10th to 90th percentile/i, { timeout: 30_000 });
  });

  await test.step("an unreachable SLO names the components responsible", async () => {
    await page.keyboard.press("Escape");
    const journey = await openJourney(page, "Follow a link");
    const limit = journey.getByRole("textbox", { name: /SLO of Follow a link/ });
    await limit.fill("25");
    await limit.press("Enter");
    await openSection(page, "Utilization by component");
    await page.getByRole("button", { name: "Plan capacity" }).click();
    const plan = whatIfPanel(page);
    await expect(plan).toContainText(/even with no queueing, so more instances can't meet the 25\sms SLO/u, {
      timeout: 30_000,
    });
    await expect(plan.getByRole("list", { name: "Remaining problems" })).toContainText(/SLO\. Edge gateway: /);
  });
});
