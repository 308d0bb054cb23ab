import type { Locator } from "@playwright/test";
import { readCodeBlocks, readText } from "../../docs/pages.ts";
import { answer, inspectorPane, metricTile, paneSection } from "../../e2e/support/analysis-pane.ts";
import { analysisButton, openEmptyDesign, settledBoxOf } from "../../e2e/support/canvas.ts";
import { pointOn } from "../../e2e/support/connections.ts";
import { inspectorField, journeyField } from "../../e2e/support/core-tasks.ts";
import { componentNode, renameDesign, savedIndicator } from "../../e2e/support/editor.ts";
import { quickAdd } from "../../e2e/support/interview.ts";
import { expect, test } from "../../e2e/support/test.ts";
import { saveScreenshot } from "../save-screenshot.ts";

const guide = "docs/traffic.md";

async function enter(field: Locator, value: string): Promise<void> {
  await field.fill(value);
  await field.press("Enter");
}

/** Asserts that both the guide and the editor have the text. */
async function expectQuoted(locator: Locator, text: string): Promise<void> {
  expect(readText(guide)).toContain(text);
  await expect(locator).toContainText(text);
}

test("traffic.md", async ({ page }) => {
  const button = (name: string): Locator => page.getByRole("button", { name, exact: true }).first();
  const choose = (name: string): Promise<void> => page.getByRole("radio", { name, exact: true }).check({ force: true });
  const database = componentNode(page, "Orders Postgres");
  const status = inspectorPane(page).getByRole("region", { name: "Status" });

  await test.step("set a rate", async () => {
    await openEmptyDesign(page);
    await renameDesign(page, "Shop");
    await quickAdd(page, readCodeBlocks(guide, "text")[0] ?? "");
    await analysisButton(page).click();
    await enter(journeyField(page, "Request rate from Shoppers"), "8k/s");
    await expectQuoted(answer(page), "Stripe is overloaded");
    await expect(answer(page)).toContainText("it gets 400/s, and its quota is 100");
    await enter(journeyField(page, "Rate of Writes to Order service"), "40");
    await expectQuoted(answer(page), "Handles 8,000 req/s");
  });

  await test.step("answer a question", async () => {
    await page.getByRole("button", { name: /assumptions, 1 question$/ }).click();
    await page.getByRole("radio", { name: /^95%/ }).check();
    await button("Confirm").click();
    await button("Show results").click();
    await expectQuoted(componentNode(page, "Redis"), "95% hit rate");
  });

  await test.step("correct a connection's rate", async () => {
    await expectQuoted(metricTile(page, "Max throughput"), "20,000");
    const { x, y } = await pointOn(page.getByRole("group", { name: /^Order service to Stripe/ }), 0.8);
    await page.mouse.click(x, y);
    await enter(inspectorField(page, "Amount"), "30/s");
    await button("Close inspector").click();
    await expectQuoted(metricTile(page, "Max throughput"), "26,000");
  });

  await test.step("add a journey and trace its path", async () => {
    await button("Add journey").click();
    await enter(journeyField(page, "Rate of New journey"), "500");
    await choose("Reads");
    await enter(journeyField(page, "Journey name"), "Track order");
    await button("Trace path").click();
    await componentNode(page, "Order service").click();
    await database.click();
    await page.keyboard.press("Enter");
    await expectQuoted(paneSection(page, "Journeys"), "12 ms");
    await page.getByRole("region", { name: "Messages" }).getByRole("button").last().click();
    await expect(metricTile(page, "p99 latency")).toContainText(/\d to \d/);
    await expect(savedIndicator(page)).toBeVisible();
    await settledBoxOf(database);
    await saveScreenshot(page, "traffic");
    await button("Deselect journey").click();
  });

  await test.step("choose a machine and zones", async () => {
    await database.click();
    await page.getByRole("button", { name: /^Machine/ }).click();
    await page.keyboard.type("db.r6g.xlarge");
    await page.keyboard.press("Enter");
    await choose("Typical queries");
    await enter(inspectorField(page, "Zones"), "2");
    await enter(inspectorField(page, "Standbys"), "1");
    await expectQuoted(status, "gets 4,070 req/s and handles about 2,800");
  });

  await test.step("add shards and replicas", async () => {
    await enter(inspectorField(page, "Shards"), "3");
    await expectQuoted(status, "48%");
    await enter(inspectorField(page, "Replicas"), "1");
    await choose("Both");
    await expectQuoted(status, "24%");
  });

  await test.step("say what a store holds", async () => {
    const data = inspectorPane(page).getByRole("region", { name: "Data", exact: true });
    await button("Add Order").click();
    await enter(inspectorField(page, "Shard key of Order"), "user_id");
    await enter(inspectorField(page, "Size of Order"), "2");
    await button("Add “Writes: Order”").click();
    await button("Add “Track order: reads Order”").click();
    await enter(inspectorField(page, "“Track order” reads Order by"), "order_id");
    for (const text of ["2.5 TB/year", "“Track order” asks every shard", "500 req/s become 1,500 queries"])
      await expectQuoted(data, text);
    await enter(inspectorField(page, "“Track order” reads Order by"), "user_id");
    await expect(data).not.toContainText("asks every shard");
  });
});
