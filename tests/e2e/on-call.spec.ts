import { readFileSync } from "node:fs";
import { expectNoBarriers } from "./support/barriers.ts";
import { designName, downloaded, dropFile, findOrDo, part, utilization } from "./support/editor.ts";
import { button, drawLine, press, region } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

const lesson = new URL("../../src/io/templates/failover-lost-writes.plimsoll.json", import.meta.url);

test("on-call mode finds a slow database in three checks and repairs it", { tag: "@prove" }, async ({ page }) => {
  await page.goto("/");
  await expect(button(page, /^New design/)).toBeVisible();
  await dropFile(page, "lesson.plimsoll.json", readFileSync(lesson));
  await part(page, "Primary A").waitFor();
  await expect.poll(() => utilization(page, "Primary A")).toBeGreaterThan(0);
  await findOrDo(page, "Start on-call exercise");
  await expect(button(page, "Back to design")).toBeVisible();
  await page.goto(page.url().replace(/\d+$/, "7"));
  await page.getByRole("heading", { name: /The p99 latency of "Save, A: asynchronous" is/ }).waitFor();
  expect(await utilization(page, "Primary A")).toBeNaN();

  const done = page.getByRole("list", { name: "Activity log" }).getByRole("listitem");
  async function look(name: string, instrument: string, says: RegExp): Promise<void> {
    await page.getByLabel("Component or connection").selectOption({ label: name });
    await press(page, instrument);
    await expect(done.first()).toContainText(says);
  }
  await look("API A", "Latency", /about normal/);
  await look("Primary A", "Error rate", /no errors/);
  await look("Primary A", "Latency", /3\d\sms per request; normally 3\sms/);
  await expect(part(page, "Primary A")).toContainText(/3\d\sms per request/);
  await expectNoBarriers(page, "the on-call exercise");

  await press(page, "Repair");
  await expect(done).toHaveCount(4);
  await press(page, "Run");
  await expect(page.getByRole("heading", { name: "Primary A was 10× slower" })).toBeFocused({ timeout: 40_000 });
  await expect(
    page.getByText("You checked 3 metrics. The first to show the fault was Primary A latency"),
  ).toBeVisible();
  await expectNoBarriers(page, "the postmortem");
  await press(page, "Back to design");
  await expect.poll(() => utilization(page, "Primary A")).toBeLessThan(10);
});

test("a goal updates as instances change, survives a reload, and exports as a question", async ({ page }) => {
  await page.goto("/");
  await press(page, /^New design/);
  await designName(page).waitFor();
  await drawLine(page, "fans 1k/s -> api");
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(10);
  await findOrDo(page, "Set a goal");
  const goal = region(page, "Goal");
  await expect(goal.getByLabel("Condition", { exact: true })).toBeFocused();
  await press(goal, "Add");
  await expect(button(goal, "Not met: The design handles 10× peak load")).toBeVisible();
  await press(goal, "Add condition");
  await expectNoBarriers(page, "a goal");
  await press(goal, "Cancel");
  await expect(button(goal, "Add condition")).toBeFocused();
  await drawLine(page, "api x6");
  await expect(goal.getByRole("heading")).toHaveText("Goal: met");
  const file = await downloaded(page, () => press(goal, "Save as question"));
  expect(file.name).toMatch(/\.question\.json$/);
  await page.reload();
  await press(goal, /The design handles 10× peak load/);
  await press(goal, "Remove");
  await expect(goal).toBeHidden();
});
