import { readFileSync } from "node:fs";
import { expectNoViolations } from "./support/accessibility.ts";
import { allSettings, inspectorPane, openInspectorGroup } from "./support/analysis-pane.ts";
import { inspectorField } from "./support/core-tasks.ts";
import { componentNode, dropFile, openHome } from "./support/editor.ts";
import { InputCounter } from "./support/input-counter.ts";
import { expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 } });

test("choosing a machine takes three actions, and gives the capacity and cost that the picker showed", async ({
  page,
}) => {
  await openHome(page);
  const food = readFileSync(new URL("../support/realistic/designs/food.plimsoll.json", import.meta.url));
  await dropFile(page, "food.plimsoll.json", food);
  await expect(componentNode(page, "Elasticsearch")).toHaveAccessibleName(/first limit|overloaded/);
  const inspector = inspectorPane(page);
  const machine = inspector.getByRole("button", { name: /^Machine/ });
  const capacity = inspector.getByText(/^It gets .+ about/);
  const cost = inspector.getByRole("button", { name: /monthly cost of/ });
  const limit = inspector.getByRole("list", { name: "Resources" }).locator("[data-limit=true]");

  const input = new InputCounter(page);
  await input.clickOn(componentNode(page, "Menu Postgres"));
  await expect(machine).toContainText("assumed");
  await openInspectorGroup(page, "Metrics");
  await openInspectorGroup(page, "Cost");
  const [oldCapacity, oldCost] = [await capacity.innerText(), await cost.innerText()];
  await input.clickOn(machine);
  const option = page.getByRole("option", { name: /^db\.r6i\.xlarge/ });
  await expect(option).toContainText("%");
  const [, price = "", percentage = ""] = /(\$[\d,]+).*CPU (.+%)/.exec((await option.textContent()) ?? "") ?? [];
  await expectNoViolations(page, "the picker and the inspector", "[role=dialog], [data-region=inspector]");
  await input.clickOn(option);
  expect(input.actions).toBe(3);
  expect(oldCost).not.toContain(price);
  await expect(cost).toContainText(price);
  await expect(limit).toContainText(percentage);
  await expect(inspector.getByRole("region", { name: "Status" })).toContainText(
    `${percentage} utilization, limited by CPU`,
  );
  await expect(capacity).not.toHaveText(oldCapacity);
  await expect(inspector.getByRole("list", { name: "Cost items" })).toContainText("1 × db.r6i.xlarge × $");
  await expect(componentNode(page, "Menu Postgres")).toHaveAccessibleName(/1 × db\.r6i\.xlarge/);

  await test.step("a custom size works by keyboard, and is one undo step", async () => {
    await expect(machine).toBeFocused();
    await page.keyboard.press("Enter");
    await page.keyboard.type("6 vCPU, 20 GB");
    await page.keyboard.press("Enter");
    await expect(limit).toContainText("of 6 vCPUs");
    await page.keyboard.press("Enter");
    await page.keyboard.press("Escape");
    await expect(machine).toBeFocused();
    await page.keyboard.press("Control+z");
    await expect(machine).toContainText("db.r6i.xlarge");
  });

  await test.step("the bars and the picker show a working set that exceeds memory", async () => {
    await inspectorField(page, "Data size").fill("800 GB");
    await expect(inspector).toContainText("The working set exceeds memory, so 83.9% of it is read from disk.");
    await machine.click();
    await expect(option).toContainText(/Memory 62\d%/);
    await page.keyboard.press("Escape");
    await page.keyboard.press("Control+z");
  });

  await test.step("a capacity overrides the machine until one click removes it", async () => {
    await allSettings(page).fill("capacity");
    await inspectorField(page, "Capacity per instance").fill("4000");
    await expect(inspector).toContainText("Your capacity overrides the machine.");
    await inspector.getByRole("button", { name: "Use the machine's value" }).click();
    await expect(limit).toContainText("of 4 vCPUs");
    await expect(machine).toBeFocused();
  });
});
