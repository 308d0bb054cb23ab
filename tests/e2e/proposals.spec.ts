import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { readPdf, stripWhitespace } from "../slow/read-pdf.ts";
import { expectNoViolations } from "./support/accessibility.ts";
import { clickMenuItem, componentNode, currentLoad, dropFile, openHome } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { openQuestion } from "./support/what-if.ts";

const parcels = readFileSync(new URL("../support/realistic/reviewed/parcel-final.plimsoll.json", import.meta.url));
/** A comparison analyzes three designs and answers their saved scenarios. */
const whenCompared = { timeout: 60_000 };

const tabs = (page: Page): Locator => page.getByRole("tablist", { name: "Proposals" }).getByRole("tab");
const marks = (page: Page): Locator => page.locator(".react-flow [data-change]");
const press = (page: Page, name: string): Promise<void> => page.getByRole("button", { name, exact: true }).click();

async function nameProposal(page: Page, name: string): Promise<void> {
  const field = page.getByRole("textbox", { name: "Proposal name" });
  await expect(field).toBeFocused();
  await field.fill(name);
  await field.press("Enter");
}

test("two proposals can be compared at 5× load, presented, exported, and one accepted", async ({ page }, info) => {
  test.slow();
  await page.addInitScript(() =>
    Object.assign(window, { print: () => document.body.setAttribute("data-printed", "") }),
  );
  await openHome(page);
  await dropFile(page, "parcels.plimsoll.json", parcels);
  const database = componentNode(page, "Parcels DB");
  const pane = page.getByRole("region", { name: "Proposal comparison" });

  await test.step("an edit in a proposal is marked, and leaves the current design alone", async () => {
    await database.waitFor();
    await expect(tabs(page)).toHaveCount(0);
    await clickMenuItem(page, "New proposal");
    await nameProposal(page, "More shards");
    await database.click();
    const shards = page.getByRole("textbox", { name: "Shards", exact: true });
    await shards.fill("12");
    await shards.press("Enter");
    await expect(marks(page)).toHaveText([/2 → 12 shards/]);
    await tabs(page).first().click();
    await expect(marks(page)).toHaveCount(0);
    await expect(shards).toHaveValue("2");
  });

  await test.step("a swap becomes the second proposal", async () => {
    await page.keyboard.press("Escape");
    await openQuestion(page, "Swap Parcels DB to DynamoDB");
    await page.getByRole("button", { name: "Keep as proposal", exact: true }).click(whenCompared);
    await tabs(page).last().dblclick();
    await nameProposal(page, "DynamoDB");
    await expect(tabs(page)).toHaveText(["Current", "More shards", "DynamoDB"]);
  });

  await test.step("the pane compares both at 5× load", async () => {
    const load = page.getByRole("textbox", { name: "Load", exact: true });
    await load.fill("50000");
    await load.press("Enter");
    await expect.poll(() => currentLoad(page)).toBe(5);
    await tabs(page).nth(1).click();
    await expect(pane.getByRole("heading", { name: /^More shards / })).toBeVisible(whenCompared);
    await expect(pane.getByRole("columnheader")).toHaveText([/^At /, "Current", "More shards", "DynamoDB"]);
    await expect(pane.getByRole("list", { name: "Changes" })).toContainText(/2 → 12 shards.*\+\$\d/);
    await pane.getByRole("textbox", { name: "Why" }).fill("The team already runs Postgres.");
    await expectNoViolations(page, "an open proposal");
  });

  await test.step("the slides end with each proposal, and then the comparison", async () => {
    await press(page, "Share");
    await page.getByRole("tab", { name: /^Report/ }).click();
    await page.getByRole("switch", { name: /^Include (other )?proposals/ }).click();
    await expect(page.getByText("Includes Current, More shards, and DynamoDB.")).toBeVisible();
    await press(page, "Present");
    const slide = page.getByRole("region", { name: "Slide" });
    await expect(slide).toContainText("Current design");
    await expect(marks(page)).toHaveCount(0);
    await page.keyboard.press("End");
    const columns = [/^At /, "Current", "More shards", "DynamoDB"];
    await expect(slide.getByRole("columnheader")).toHaveText(columns, whenCompared);
    await page.keyboard.press("ArrowLeft");
    await expect(slide).toContainText(/Proposal: DynamoDB.*DynamoDB .*\d/, whenCompared);
    await page.keyboard.press("ArrowLeft");
    await expect(slide).toContainText(/Proposal: More shards.*Why: The team.*More shards .*\d/, whenCompared);
    await expect(marks(page)).toHaveText([/2 → 12 shards/]);
    await press(page, "Exit presentation");
  });

  await test.step("the PDF has the comparison and the note", async () => {
    await press(page, "Export comparison");
    await expect(page.locator("body")).toHaveAttribute("data-printed", { timeout: 120_000 });
    const { pages } = await readPdf(await page.pdf({ preferCSSPageSize: true, path: info.outputPath("parcels.pdf") }));
    const text = pages.map(stripWhitespace).join("");
    expect(stripWhitespace(pages[0] ?? "")).toMatch(/CurrentMoreshardsDynamoDB.*Maxthroughput/);
    expect(text).toContain("TheteamalreadyrunsPostgres.");
    await page.keyboard.press("Escape");
  });

  await test.step("accepting is one undo step", async () => {
    await press(page, "Accept proposal");
    await expect(tabs(page)).toHaveText(["Current", "DynamoDB"]);
    await database.click();
    const shards = page.getByRole("textbox", { name: "Shards", exact: true });
    await expect(shards).toHaveValue("12");
    await press(page, "Undo: Accept More shards");
    await expect(tabs(page)).toHaveText(["Current", "More shards", "DynamoDB"]);
    await tabs(page).first().click();
    await database.click();
    await expect(shards).toHaveValue("2");
  });
});
