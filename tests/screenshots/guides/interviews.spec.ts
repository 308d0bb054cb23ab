import type { Locator } from "@playwright/test";
import { readCodeBlocks, readText } from "../../docs/pages.ts";
import { settledBoxOf } from "../../e2e/support/canvas.ts";
import { componentNode, openHome } from "../../e2e/support/editor.ts";
import {
  button,
  conversation,
  finishInterview,
  quickAdd,
  region,
  send,
  tickEveryPoint,
} from "../../e2e/support/interview.ts";
import { expect, test } from "../../e2e/support/test.ts";
import { saveScreenshot } from "../save-screenshot.ts";

const guide = "docs/interviews.md";

/** Checks that the editor shows the guide's quotation that starts with `start`. */
async function expectQuotation(within: Locator, start: string): Promise<void> {
  const [, quotation = "a quotation in the guide"] = new RegExp(`"(${start}.*?)"`).exec(readText(guide)) ?? [];
  await expect(within).toContainText(quotation);
}

test(guide, async ({ page }) => {
  const [design = "", cache = "", repair = ""] = readCodeBlocks(guide, "text");
  const chat = conversation(page);

  await test.step("scope the problem", async () => {
    await openHome(page);
    await page.getByRole("link", { name: "Practice" }).click();
    await page.getByLabel("Search questions").fill("URL shortener");
    await button(page, "Start URL shortener").click();
    for (const [, question = ""] of readText(guide).matchAll(/^- `(.*\?)`$/gm)) await send(page, question);
    await page.getByRole("group", { name: /^Text: Estimates/ }).dblclick();
    await page.keyboard.type("1B/day * 3");
    await button(page, "Check my notes").click();
    await expectQuotation(chat, "Your estimate comes to");
    await button(page, "Start designing").click();
  });

  await test.step("draw a design, and answer the deep dives", async () => {
    await quickAdd(page, design);
    await button(page, "Confirm and continue").click();
    await expectQuotation(chat, "At peak load");
    await quickAdd(page, cache);
    await button(page, "Confirm and continue").click();
    await expectQuotation(chat, "That fixes");
    await button(page, "Continue").click();
    await send(page, "Seven Base62 characters, from a counter.", "Answer in your own words");
    await button(page, "Encoded counter").click();
    await button(page, "Jump the counter far ahead on promotion").click();
    await tickEveryPoint(page);
  });

  await test.step("survive a failure", async () => {
    await expectQuotation(chat, "Redis goes");
    await button(page, "Some or all requests keep failing").click();
    await expect(chat.getByRole("status")).toContainText("Fix it on the canvas.");
    await expect(componentNode(page, "Redis")).toContainText("Down");
    await settledBoxOf(componentNode(page, "Redis"));
    await saveScreenshot(page, "interviews");
    await quickAdd(page, repair);
    await button(page, "Continue").click();
    await expect(chat).toContainText("Your repair works.");
  });

  await test.step("read the review", async () => {
    await finishInterview(page);
    await expectQuotation(region(page, "Next steps"), "Publish each click");
  });
});
