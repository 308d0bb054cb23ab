import { openPage } from "./support/analysis-pane.ts";
import { openEmptyDesign } from "./support/canvas.ts";
import { componentNode, utilization } from "./support/editor.ts";
import { quickAdd } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

test("shards and replicates a database in the inspector", async ({ page }) => {
  await openEmptyDesign(page);
  await quickAdd(page, "users reads 2k/s -> api x8 -> database");
  await componentNode(page, "Database").click();
  await page.getByRole("button", { name: /^Database \d+/ }).click();
  const set = async (label: string, value: string) => {
    const field = page.getByRole("textbox", { name: label, exact: true }).last();
    await field.fill(value);
    await field.press("Enter");
  };
  // One instance serves 5,600 req/s.
  await set("Shards", "4");
  await expect.poll(() => utilization(page, "Database")).toBeCloseTo(8.9, 1);
  await set("Hot shard traffic", "70%");
  await expect.poll(() => utilization(page, "Database")).toBe(25);
  await openPage(page, "What-if");
  await expect(page.getByRole("heading", { name: "1 single point of failure" })).toBeVisible();
  await expect(page.getByRole("row", { name: /^1 instance of Database/ })).toContainText(/1,400/);

  await set("Replicas per shard", "2");
  await page.getByLabel("Read routing", { exact: true }).selectOption("replicas");
  await expect.poll(() => utilization(page, "Database")).toBeCloseTo(12.5, -0.1);
  await expect(componentNode(page, "Database")).toContainText("4 shards + 8 replicas");
  await expect(page.getByRole("row", { name: /^2–4, each/ })).toContainText(/1\.8\s?%/);
  await expect(page.getByRole("heading", { name: "No single point of failure" })).toBeVisible();
});
