import { addInspectorGroup, inspectorPane, paneSection } from "./support/analysis-pane.ts";
import { openEmptyDesign } from "./support/canvas.ts";
import { pointOn } from "./support/connections.ts";
import { componentNode } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("a journey can be added, traced, rerouted, and configured", async ({ page }) => {
  await openEmptyDesign(page);
  await page.keyboard.press("/");
  await page.keyboard.insertText("users reads 2k/s -> api -> postgres, stripe");
  await page.keyboard.press("Enter");
  await expect(componentNode(page, "Stripe")).toBeVisible();
  const section = paneSection(page, "Journeys");
  const bar = page.getByRole("region", { name: "Selected journey" });
  const payment = page.getByRole("group", { name: /^API to Stripe/ });
  const steps = section.getByRole("list", { name: "Steps of New journey" }).getByRole("listitem");
  const isInJourney = /in the selected journey/;

  await test.step("a new journey writes, is selected, and has its rate focused", async () => {
    await section.getByRole("button", { name: "Add journey" }).click();
    await page.keyboard.type("50");
    await expect(section.getByRole("textbox", { name: "Rate of New journey" })).toHaveValue("50");
    await section.getByRole("textbox", { name: "p99 SLO of New journey" }).fill("10");
    await expect(section.getByRole("img", { name: "Misses its latency SLO" })).toBeVisible();
    await expect(steps).toHaveText([/^API/, /^PostgreSQL/, /^Stripe.*slowest/]);
    await expect(bar).toContainText(/\d+.ms mean latency, 3 steps/);
    await expect(componentNode(page, "Stripe").getByRole("img", { name: /^Step 3 adds/ })).toBeVisible();
  });

  await test.step("a click selects a connection, and J opens its rate", async () => {
    const { x, y } = await pointOn(payment, 0.9);
    await page.mouse.click(x, y);
    await expect(inspectorPane(page)).toBeVisible();
    await expect(payment).toHaveAccessibleName(isInJourney);
    await page.keyboard.press("j");
    await page.getByRole("dialog", { name: "Change rate" }).getByRole("textbox").fill("0");
    await page.keyboard.press("Enter");
    await expect(payment).not.toHaveAccessibleName(isInJourney);
  });

  await test.step("the inspector switches the journey to a fixed number of users", async () => {
    await bar.getByRole("button", { name: /^Journey/ }).click();
    await page.getByRole("menuitem", { name: "Journey settings" }).click();
    const inspector = inspectorPane(page);
    await addInspectorGroup(page, "Consistency");
    const consistency = inspector.getByRole("combobox", { name: "Consistency" });
    await expect(consistency).toHaveValue("");
    for (const value of ["eventual", ""]) {
      await consistency.selectOption(value);
      await expect(consistency).toHaveValue(value);
    }
    await inspector.getByRole("button", { name: "Workload", exact: true }).click();
    await inspector.getByLabel("Workload model").selectOption({ label: "Closed: users with think time" });
    await inspector.getByRole("button", { name: "Close inspector" }).click();
    await expect(section.getByRole("textbox", { name: "Users of New journey" })).toHaveValue("100");
    await section.getByRole("button", { name: "Settings of New journey" }).click();
    await inspector.getByRole("button", { name: "Remove journey" }).click();
    await expect(bar).toHaveCount(0);
  });
});
