import { readFileSync } from "node:fs";
import { expectAccessible } from "./support/accessibility.ts";
import {
  captureDownload,
  componentNode,
  designName,
  dropFile,
  runCommandWhenAnalyzed,
  utilization,
} from "./support/editor.ts";
import { button, pressButton, quickAdd, region } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

const templateUrl = new URL("../../src/io/templates/failover-lost-writes.plimsoll.json", import.meta.url);

test("on-call mode finds a slow database in three checks and repairs it", async ({ page }) => {
  await page.goto("/");
  await expect(button(page, /^Blank canvas/)).toBeVisible();
  await dropFile(page, "lesson.plimsoll.json", readFileSync(templateUrl));
  await componentNode(page, "Primary DB A").waitFor();
  await runCommandWhenAnalyzed(page, "Start on-call exercise");
  await expect(button(page, "Back to design")).toBeVisible();
  await page.goto(page.url().replace(/\d+$/, "7"));
  await page.getByRole("heading", { name: /The p99 latency of "Save, A: asynchronous" is/ }).waitFor();
  expect(await utilization(page, "Primary DB A")).toBeNaN();

  const logEntries = page.getByRole("list", { name: "Activity log" }).getByRole("listitem");
  async function checkMetric(name: string, metric: string, expected: RegExp): Promise<void> {
    await page.getByLabel("Component or connection").selectOption({ label: name });
    await pressButton(page, metric);
    await expect(logEntries.first()).toContainText(expected);
  }
  await checkMetric("Write API A", "Latency", /about normal/);
  await checkMetric("Primary DB A", "Error rate", /no errors/);
  await checkMetric("Primary DB A", "Latency", /3\d\sms per request; normally 3\sms/);
  await expect(componentNode(page, "Primary DB A")).toContainText(/3\d\sms per request/);
  await expectAccessible(page, "the on-call exercise");

  await pressButton(page, "Repair");
  await expect(logEntries).toHaveCount(4);
  await pressButton(page, "Run");
  await expect(page.getByRole("heading", { name: "Primary DB A was 10× slower" })).toBeFocused({ timeout: 40_000 });
  await expect(
    page.getByText("You checked 3 metrics. The first to show the fault was Primary DB A latency"),
  ).toBeVisible();
  await expectAccessible(page, "the postmortem");
  await pressButton(page, "Back to design");
  await expect.poll(() => utilization(page, "Primary DB A")).toBeLessThan(10);
});

test("a goal updates as instances change, survives a reload, and exports as a question", async ({ page }) => {
  await page.goto("/");
  await pressButton(page, /^Blank canvas/);
  await designName(page).waitFor();
  await quickAdd(page, "fans 1k/s -> api");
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
