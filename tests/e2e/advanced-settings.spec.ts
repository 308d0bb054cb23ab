import type { Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { allSettings, inspectorPane, openInspectorGroup } from "./support/analysis-pane.ts";
import {
  componentNode,
  dropFile,
  openHome,
  runCommand,
  savedIndicator,
  storedDesign,
  utilization,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const shop = {
  format: "plimsoll",
  version: 1,
  name: "Shop on one machine",
  journeys: [
    { id: "browse", name: "Browse", source: "web", ratePerSecond: 180 },
    { id: "pay", name: "Pay", source: "web", ratePerSecond: 20 },
  ],
  nodes: [
    { id: "web", kind: "client", name: "Shoppers" },
    { id: "box", kind: "boundary", name: "Alice" },
    { id: "api", kind: "service", name: "Shop", parent: "box" },
    { id: "ads", kind: "service", name: "Ads", parent: "box" },
    { id: "carts", kind: "key-value-store", name: "Carts" },
  ],
  edges: [
    { id: "in", source: "web", target: "api" },
    { id: "out", source: "api", target: "ads", settings: { timeoutMs: 10 } },
  ],
};

async function setField(page: Page, name: string, text: string): Promise<void> {
  const field = inspectorPane(page).getByRole("textbox", { name, exact: true });
  await field.fill(text);
  await field.press("Enter");
}

const connection = (page: Page, id: string) => page.locator(`.react-flow__edge[data-id="${id}"]`);

test("the inspector sets work per journey, optional dependencies, and shared CPU cores", async ({ page }) => {
  await openHome(page);
  await dropFile(page, "shop.plimsoll.json", JSON.stringify(shop));
  await expect.poll(() => utilization(page, "Shop")).toBe(10);

  await connection(page, "in").dispatchEvent("click");
  await openInspectorGroup(page, "Calls");
  await inspectorPane(page).getByRole("button", { name: "Set work by journey" }).click();
  await setField(page, "Work for Pay", "11");
  await expect.poll(() => utilization(page, "Shop")).toBe(20);

  await connection(page, "out").dispatchEvent("click");
  await openInspectorGroup(page, "Failures");
  await openInspectorGroup(page, "Metrics");
  await inspectorPane(page).getByRole("switch", { name: "Optional dependency" }).click();
  await expect(inspectorPane(page).getByText("Failed (optional)", { exact: true })).toBeAttached();

  await componentNode(page, "Alice").dispatchEvent("click");
  await setField(page, "Shared CPU cores", "2");
  await expect(
    inspectorPane(page)
      .getByRole("button", { name: /^60%.*utilization of Alice/u })
      .first(),
  ).toBeAttached();

  await test.step("a rejected value is applied when another setting makes it valid", async () => {
    await componentNode(page, "Carts").dispatchEvent("click");
    await allSettings(page).click();
    await openInspectorGroup(page, "Keys");
    await setField(page, "Key skew", "1.2");
    const error = inspectorPane(page).getByText(/requires the number of keys/);
    await expect(error).toBeVisible();
    await setField(page, "Number of keys", "1000");
    await expect(error).toBeHidden();
    const storedText = async () => (await storedDesign(page, shop.name)).text;
    await expect.poll(storedText).toContain('"keySkew": 1.2');
  });

  await test.step("an entity outlives its store, and unsubmitted text survives a reload", async () => {
    await runCommand(page, "data model");
    await expect(page.getByLabel("New entity")).toBeFocused();
    await page.keyboard.insertText("Cart: userId, items");
    await page.keyboard.press("Enter");
    await page.keyboard.insertText("Coupon");
    await expect(savedIndicator(page)).toBeVisible();
    await page.reload();
    await componentNode(page, "Carts").dispatchEvent("click");
    await openInspectorGroup(page, "Entities");
    await expect(page.getByLabel("New entity")).toHaveValue("Coupon");
    await componentNode(page, "Carts").press("Delete");
    await page.keyboard.press("Control+k");
    await page.keyboard.type("schema");
    await expect(page.getByRole("dialog").getByRole("option").first()).not.toContainText("plain box");
    await page.keyboard.press("Enter");
    await expect(inspectorPane(page).getByRole("list", { name: "Entities" })).toHaveText("CartKey: userId · items");
  });
});

test("the inspector sets a service time distribution", async ({ page }) => {
  const timing = { concurrency: 4, capacityPerSecond: 400, latencyMs: 10 };
  const nodes = shop.nodes.map((node) => (node.id === "api" ? { ...node, settings: timing } : node));
  await openHome(page);
  await dropFile(page, "shop.plimsoll.json", JSON.stringify({ ...shop, nodes }));
  await expect.poll(() => utilization(page, "Shop")).toBe(50);
  await componentNode(page, "Shop").dispatchEvent("click");
  await allSettings(page).click();
  await openInspectorGroup(page, "Queueing");
  const inspector = inspectorPane(page);
  const family = inspector.getByRole("combobox", { name: "Service time distribution" });

  await family.selectOption("Log-normal");
  await expect(inspector).toContainText(/mean 10\sms, p50 7\.07\sms, p99 49\sms/u);
  await family.selectOption("Truncated Pareto");
  await setField(page, "Max service time", "30");
  await expect(inspector).toContainText("limits the variability to 0.768");

  await family.selectOption("Percentiles");
  await setField(page, "Service time p50", "40");
  await expect(inspector.getByRole("alert")).toContainText("below p50");
  await setField(page, "Service time p95", "40");
  await setField(page, "Service time p99", "40");
  await expect(inspector.getByRole("alert")).toBeHidden();
  await expect(inspector).toContainText(/Concurrency 4 serves 100\sreq\/s/u);
  await expect.poll(() => utilization(page, "Shop")).toBe(200);
  await expectAccessible(page, "service time percentiles");
});
