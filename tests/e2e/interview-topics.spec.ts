import type { Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import {
  answerTopic,
  button,
  confirmRoutes,
  conversation,
  finishInterview,
  pressButton,
  quickAdd,
  region,
  send,
  startInterview,
} from "./support/interview.ts";
import { areaScore } from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 180_000 });
test.use({ actionTimeout: 40_000, permissions: ["clipboard-read", "clipboard-write"] });

const explanation = "Five years is 180 billion links, so seven Base62 characters, from ranges of a counter.";
const modelAnswer = "Six Base62 characters give only 57 billion codes";
const ownQuestion = "Why would virtual nodes not help here?";

async function reachFirstTopic(page: Page): Promise<void> {
  await pressButton(page, "Start designing");
  await quickAdd(page, "Browsers -> lb -> link service -> redis, links db (16 shards) with a standby");
  await quickAdd(page, "link service ~> kafka -> click worker -> clickhouse");
  await confirmRoutes(page);
  await expect(page.getByLabel("Answer in your own words")).toBeVisible({ timeout: 40_000 });
}

async function passFailure(page: Page): Promise<void> {
  await pressButton(page, /^It keeps working/);
  await expect(conversation(page).getByRole("status")).toContainText(/handles this|Fix it/, { timeout: 40_000 });
  await pressButton(page, /^(?:Move on|Continue)$/);
}

test("a candidate ticks the model answer's points, and the next attempt starts with the missed ones", async ({
  page,
}) => {
  await startInterview(page);
  await reachFirstTopic(page);
  await answerTopic(page, "url-shortener", explanation, "Encoded counter");
  await expect(page.getByText(modelAnswer)).toHaveCount(0);
  await send(page, ownQuestion);
  await expect(conversation(page)).toContainText("“Copy for AI review” will include it");

  await pressButton(page, "Show model answer");
  const dialog = page.getByRole("dialog", { name: "Short code design" });
  const points = dialog.getByRole("checkbox");
  for (const text of [explanation, modelAnswer]) await expect(dialog).toContainText(text);
  for (const index of [0, 1]) await points.nth(index).press("Space");
  await expectAccessible(page, "the comparison", "dialog");
  await page.reload();
  await pressButton(page, "Show model answer");
  await expect(dialog.getByRole("checkbox", { checked: true })).toHaveCount(2);
  await pressButton(dialog, /^Copy for AI review/);
  await expect(dialog).toContainText("Copied");
  const copied = await page.evaluate(() => navigator.clipboard.readText());
  for (const text of [explanation, modelAnswer, ownQuestion]) expect(copied).toContain(text);
  await pressButton(dialog, "Continue");
  await expect(conversation(page)).toContainText("you made 2 of 3 points");
  await expect(page.locator("body")).not.toBeFocused();

  await passFailure(page);
  await pressButton(page, "I don't know");
  await pressButton(page, "Something else");
  await conversation(page).getByRole("group").getByRole("button").first().press("Enter");
  await pressButton(page, "Show model answer");
  await expect(page.getByRole("dialog").getByRole("checkbox").first()).toBeDisabled();
  await pressButton(page.getByRole("dialog"), "Continue");
  await expect(conversation(page)).toContainText("You gave no explanation");
  await expect(button(page, /^It keeps working/)).toBeVisible({ timeout: 40_000 });
  await finishInterview(page);

  const missed = region(page, "Missed points");
  await expect(missed.getByRole("listitem")).toHaveCount(4, { timeout: 60_000 });
  await expect(missed).toContainText("Self-assessed");
  const followUps = page.getByRole("group", { name: "Follow-ups" });
  await pressButton(followUps, /Short code design/);
  await expect(button(followUps, "Copy for AI review: Short code design")).toBeVisible();
  await followUps.getByRole("checkbox", { checked: false }).press("Space");
  await expect(missed.getByRole("listitem")).toHaveCount(3);
  await expect(areaScore(page, "Follow-ups")).toHaveText("1 of 3");
  await expectAccessible(page, "the review");

  await page.goto("./#/practice");
  const suggestion = region(page, "Suggested question");
  await expect(suggestion).toContainText("you missed 3 points in URL shortener. Explain “Scaling redirects” again.");
  await pressButton(suggestion, "Start interview");
  await reachFirstTopic(page);
  await expect(conversation(page)).toContainText(
    "How do you serve 35,000 redirects/s, and 10\u00d7 that if one link goes viral?",
  );
});
