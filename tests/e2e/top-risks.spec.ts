import { readFileSync } from "node:fs";
import { expectAccessible } from "./support/accessibility.ts";
import { openSection, openTab, paneSection } from "./support/analysis-pane.ts";
import { designName, dropFile, openHome, openTemplate } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const hachyderm = readFileSync(new URL("../models/real-systems/hachyderm-2022.plimsoll.json", import.meta.url), "utf8");

test("the Risks tab lists the problems that Hachyderm's operators reported, by severity", async ({ page }) => {
  await openHome(page);
  await dropFile(page, "hachyderm.plimsoll.json", hachyderm);
  await expect(designName(page)).toHaveValue(/Hachyderm/);
  await openTab(page, "Overview");
  const topRisks = paneSection(page, "Other risks");
  // Solving a model with blocked threads takes several seconds.
  await expect(topRisks.getByRole("button").first()).toHaveText(/^High Alice, one used server outage .* 53%/, {
    timeout: 40_000,
  });
  await expect(topRisks.getByRole("button")).toHaveCount(2);
  await expect(await openSection(page, "Single points of failure")).toContainText("Alice, one used server");
  const others = paneSection(page, "Risks by severity").getByRole("listitem");
  await expect(others).toHaveCount(17);
  const severities = await others.locator("[data-severity]").allTextContents();
  expect(severities.join("")).toMatch(/^(High)+(Medium)+(Low)+$/);
  await expect(others).toContainText(["A slowdown in Postgres on Alice takes down Puma"]);
  await page.getByLabel("Filter risks").fill("client pools");
  await expect(others).toHaveText([/Client pools exceed the connection limit of Postgres on Alice/]);
});

test("a cache that shields its database can be simulated, fixed, and accepted as a risk", async ({ page }) => {
  await page.goto("/");
  await page.getByRole("textbox", { name: /^Type components/ }).fill("users 40k/s -> api -> redis, postgres");
  await page.keyboard.press("Enter");
  const title = "Redis outage overloads PostgreSQL";
  await paneSection(page, "Other risks").getByRole("button", { name: title }).click();
  const spofs = paneSection(page, "Single points of failure");
  const card = paneSection(page, "Risks by severity").getByRole("article", { name: title });
  await expect(card.getByRole("button", { name: title })).toBeFocused();
  await expect(card.getByRole("list", { name: "Impact" })).toContainText(/gets 40,000\sreq\/s 125% of capacity/);
  await expect(card.getByRole("button", { name: "Apply fix" })).toBeEnabled();
  await expectAccessible(page, "an expanded risk");

  await card.getByRole("button", { name: "What if it fails" }).click();
  await expect(page.locator("[data-question-heading]")).toBeFocused();
  await page.getByRole("button", { name: "Simulate", exact: true }).click();
  await openTab(page, "Risks");
  await expect(card).toContainText("Simulating now");
  await expect(card).toContainText("Redis is up", { timeout: 45_000 });
  await expect(card).toContainText("Redis goes down 0% hit rate", { timeout: 45_000 });
  await card.getByRole("button", { name: "Simulate with fix" }).click();
  await expect(card).toContainText("Simulating with fix");
  await page.getByRole("region", { name: "Simulation", exact: true }).getByRole("button", { name: "Stop" }).click();

  await card.getByRole("button", { name: "Apply fix" }).click();
  await expect(card).toHaveCount(0);
  const remaining = spofs.getByRole("button", { name: "PostgreSQL", exact: true });
  await remaining.click();
  const outage = page.getByRole("article", { name: "PostgreSQL outage fails 20% of requests" });
  await outage.getByRole("button", { name: "Accept risk" }).click();
  await page.getByLabel("Reason for accepting this risk").fill("A prototype.");
  await outage.getByRole("button", { name: "Accept", exact: true }).click();
  await expect(spofs).toContainText("None, except 1 that you accepted.");
  const accepted = await openSection(page, "Accepted risks");
  await expect(accepted).toContainText("A prototype.");
  await accepted.getByRole("button", { name: /^Reopen risk/ }).click();
  await expect(remaining).toHaveCount(1);
});

test("the top risks say that they're computing until the first analysis arrives", async ({ page }) => {
  await page.addInitScript(() => {
    const NativeWorker = Worker;
    window.Worker = class extends NativeWorker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        if (String(url).includes("analysis.worker")) this.postMessage = () => {};
      }
    };
  });
  await openTemplate(page);
  await expect(page.getByText("Computing risks…")).toBeVisible();
});

test("one entry lists the managed services, and each is accepted separately", async ({ page }) => {
  await page.goto("/");
  await page.getByRole("textbox", { name: /^Type components/ }).fill("users 100/s -> alb -> api -> dynamodb, s3");
  await page.keyboard.press("Enter");
  await openTab(page, "Risks");
  await expect(paneSection(page, "Single points of failure")).toContainText("None.");
  const others = paneSection(page, "Risks by severity");
  await others.getByRole("button", { name: /SLAs of 3 managed services/ }).click();
  await expectAccessible(page, "an expanded entry with several risks");
  await others.getByRole("button", { name: "Accept risk" }).click();
  await page.getByRole("textbox", { name: "Reason for accepting this risk" }).fill("The SLA is enough.");
  await page.getByRole("button", { name: "Accept", exact: true }).click();
  await expect(others.getByRole("button", { name: /SLAs of 2 managed services/ })).toBeVisible();
});
