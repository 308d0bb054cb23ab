import type { Page } from "@playwright/test";
import { readCodeBlocks, readText } from "../../docs/pages.ts";
import { answer } from "../../e2e/support/analysis-pane.ts";
import { openEmptyDesign, settledBoxOf } from "../../e2e/support/canvas.ts";
import { player } from "../../e2e/support/core-tasks.ts";
import { componentNode, renameDesign, savedIndicator } from "../../e2e/support/editor.ts";
import { expect, test } from "../../e2e/support/test.ts";
import { openQuestion, whatIfPanel } from "../../e2e/support/what-if.ts";
import { saveScreenshot } from "../save-screenshot.ts";

const guide = "docs/what-if.md";

/** Returns `text` after checking that the guide has it. */
function quoted(text: string): string {
  expect(readText(guide).replaceAll(/\s/g, " ")).toContain(text);
  return text;
}

async function failDatabase(page: Page): Promise<void> {
  await componentNode(page, "Orders Postgres").click({ button: "right" });
  await page.getByRole("menuitem", { name: "What if it fails" }).click();
  await expect(whatIfPanel(page)).toContainText(quoted("about 960,000 requests fail"));
}

test(guide, async ({ page, context }) => {
  const [sketch = ""] = readCodeBlocks(guide, "text");
  const panel = whatIfPanel(page);
  await openEmptyDesign(page);
  await renameDesign(page, "Shop");
  await context.grantPermissions(["clipboard-write"]);
  await page.evaluate((text) => navigator.clipboard.writeText(text), sketch);
  await page.getByRole("textbox", { name: "Quick add" }).focus();
  await page.keyboard.press("Control+v");
  await expect(componentNode(page, "Worker")).toBeVisible();
  await page.getByRole("button", { name: "Text", exact: true, pressed: true }).click();
  await page.getByRole("button", { name: "Zoom to fit" }).click();

  await test.step("preview another load", async () => {
    const load = page.getByRole("textbox", { name: "Load" });
    await expect(answer(page)).toContainText("Handles");
    await load.fill(quoted("4000"));
    await load.press("Enter");
    await expect(answer(page)).toContainText(quoted("Worker is overloaded: it gets 250/s and handles"));
    await page.getByRole("button", { name: "Reset load" }).click();
  });

  await test.step("ask about a spike", async () => {
    await openQuestion(page, "Traffic spikes");
    await expect(panel).toContainText(quoted("the backlog reaches 360,000 and recovery takes 60 min"));
    await expect(panel).toContainText(quoted("Run 5 instances of Worker"));
    await expect(panel.locator("canvas")).toBeVisible();
    await expect(savedIndicator(page)).toBeVisible();
    await settledBoxOf(componentNode(page, "Worker"));
    await saveScreenshot(page, "what-if");
  });

  await test.step("ask about an outage", async () => {
    await failDatabase(page);
    await expect(panel).toContainText("during the 1 min failover");
    await expect(panel).toContainText(quoted("96,000"));
    await panel.getByRole("button", { name: "What fails: Orders Postgres" }).click();
    const rows = panel.getByRole("grid", { name: "Impact of each outage" }).getByRole("row");
    await expect(rows).toContainText([/Orders Postgres/, /Order queue.*6\.3% fail/]);
    await rows.getByRole("gridcell", { name: "Order queue" }).click();
    await expect(panel.getByRole("button", { name: "What fails: Order queue" })).toBeVisible();
  });

  await test.step("watch a simulation", async () => {
    const successes = player(page).getByRole("figure", { name: "Successful requests" });
    await failDatabase(page);
    await page.getByRole("button", { name: "Simulate", exact: true }).click();
    await expect(successes).toContainText(/Successful\s1,\d{3}\sreq/);
    await expect(successes).toContainText(/Successful\s0\sreq/);
    await player(page).getByRole("button", { name: "Recover" }).click();
    await expect(successes).toContainText(/Successful\s1,\d{3}\sreq/);
    await player(page).getByRole("button", { name: "Stop" }).click();
  });

  await test.step("plan for growth", async () => {
    await openQuestion(page, "Traffic grows");
    await expect(panel).toContainText(quoted("Run 4 read replicas of Orders Postgres"));
    await panel.getByRole("button", { name: quoted("Move Orders Postgres to 32 vCPUs") }).click();
    await panel.getByRole("button", { name: "Apply up to here" }).click();
    await expect(componentNode(page, "Orders Postgres pooler")).toBeVisible();
    await panel.getByRole("button", { name: /^Close/ }).click();
    await expect(page.getByRole("textbox", { name: "Load", exact: true })).toHaveValue("68,800");
    await page.getByRole("button", { name: "Reset load" }).click();
    await expect(page.getByRole("textbox", { name: "Load", exact: true })).toHaveValue("1,600");
  });
});
