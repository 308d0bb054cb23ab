import type { Locator, Page } from "@playwright/test";
import { readCodeBlocks, readText } from "../../docs/pages.ts";
import { openEmptyDesign, settledBoxOf } from "../../e2e/support/canvas.ts";
import { captureDownload, componentNode, renameDesign, runCommand } from "../../e2e/support/editor.ts";
import { button, quickAdd, region } from "../../e2e/support/interview.ts";
import { expect, test } from "../../e2e/support/test.ts";
import { saveScreenshot } from "../save-screenshot.ts";

const guide = "docs/sharing.md";

const tab = (page: Page, name: string): Locator => page.getByRole("tab", { name: new RegExp(`^${name}`) });

async function enter(page: Page, field: string, text: string): Promise<void> {
  await page.getByRole("textbox", { name: field, exact: true }).fill(text);
  await page.keyboard.press("Enter");
}

test(guide, async ({ page }) => {
  const text = readText(guide);
  const comparison = region(page, "Proposal comparison");

  await test.step("make two proposals", async () => {
    await openEmptyDesign(page);
    await quickAdd(page, readCodeBlocks(guide, "text").join("\n"));
    await renameDesign(page, "Shop");
    for (const [, name = "", change = ""] of text.matchAll(/name it "(.*?)".*?enter `(.*?)`/gs)) {
      await runCommand(page, "New proposal");
      await enter(page, "Proposal name", name);
      await quickAdd(page, change);
      await tab(page, "Current").click();
    }
    await button(page, "Dismiss").click();
    await tab(page, "Add cache").click();
  });

  await test.step("compare them", async () => {
    await enter(page, "Load", "30000");
    await expect(comparison.getByRole("columnheader")).toHaveText([/30,000/, "Current", "More shards", "Add cache"]);
    const limits = [...text.matchAll(/^\| .*? \| ([\d,]+)\sreq\/s/gm)].map(([, limit = ""]) => limit);
    expect(limits).toHaveLength(3);
    await expect(comparison.getByRole("row", { name: /^Max throughput/ }).getByRole("cell")).toContainText(limits);
    await expect(comparison).toContainText(/table, such as "(.*?)"/.exec(text)?.[1] ?? "the quoted risk");
    await page.getByRole("textbox", { name: "Load", exact: true }).blur();
    await settledBoxOf(componentNode(page, "Redis"));
    await saveScreenshot(page, "sharing");
  });

  await test.step("accept one", async () => {
    await comparison.getByRole("textbox", { name: "Why" }).fill("Nine of ten requests are reads.");
    await button(page, "Accept proposal").click();
    await expect(page.getByRole("tablist", { name: "Proposals" }).getByRole("tab")).toHaveText([
      "Current",
      "More shards",
    ]);
    await expect(componentNode(page, "Redis")).toBeVisible();
  });

  await test.step("share it, and back it up", async () => {
    await button(page, "Share").click();
    await tab(page, "Image").click();
    expect((await captureDownload(page, () => button(page, "Download PNG").click())).name).toMatch(/\.png$/);
    await tab(page, "Report").click();
    await expect(button(page, "Print or save as PDF")).toBeEnabled();
    await tab(page, "Link").click();
    await expect(button(page, "Copy link")).toBeEnabled();
    await tab(page, "Collaborate").click();
    await page.getByLabel("Your name").fill("Ada");
    await button(page, "Open room").click();
    await expect(button(page, "Copy link")).toBeEnabled();
    await page.keyboard.press("Escape");
    await button(page, "All designs").click();
    await button(page, "Menu").click();
    const backup = await captureDownload(page, () =>
      page.getByRole("menuitem", { name: "Back up all designs" }).click(),
    );
    expect(backup.name).toMatch(/\.zip$/);
  });
});
