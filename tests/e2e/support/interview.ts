import { readFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import type { ModelAnswer } from "#src/features/interview/model/questions/model-answer.ts";
import { expect } from "./test.ts";

export const region = (page: Page, name: string): Locator => page.getByRole("region", { name, exact: true });

export const button = (within: Page | Locator, name: string | RegExp): Locator =>
  within.getByRole("button", { name, exact: true });

/** Activates a button with the keyboard. Interview tests don't use the mouse for buttons. */
export const pressButton = (within: Page | Locator, name: string | RegExp): Promise<void> =>
  button(within, name).press("Enter");

export async function chooseQuestion(page: Page, title = "URL shortener", level = "Mid"): Promise<void> {
  await page.goto("/#/practice");
  await page.getByLabel("Search questions").fill(title);
  await page
    .getByRole("link", { name: /^Options for/ })
    .first()
    .press("Enter");
  await page.getByRole("dialog").getByRole("radio", { name: level, exact: true }).press("Space");
}

export async function startInterview(page: Page, title?: string, level?: string): Promise<void> {
  await chooseQuestion(page, title, level);
  await pressButton(page.getByRole("dialog"), "Start");
  await expect(currentPhase(page)).toContainText("Scope");
}

export const currentPhase = (page: Page): Locator => page.locator("[aria-current=step]");

export const goToPhase = (page: Page, name: string): Promise<void> =>
  pressButton(page.getByRole("list", { name: "Phases" }), name);

export const conversation = (page: Page): Locator => region(page, "Conversation");

export async function send(page: Page, text: string, field = "Ask a question"): Promise<void> {
  await page.getByLabel(field).fill(text);
  await page.keyboard.press("Enter");
}

/** Confirms every route, which starts the deep dives. */
export async function confirmRoutes(page: Page): Promise<void> {
  const next = button(conversation(page), /^(?:Done drawing|None|Confirm and continue)$/);
  // A connection that the guessed routes leave out stays unused.
  while ((await next.textContent()) !== "Confirm and continue") await next.press("Enter");
  await pressButton(page, "Confirm and continue");
}

/** Answers the open topic in prose, picks an approach, and gets its follow-up right. */
export async function answerTopic(page: Page, question: string, prose: string, approach: string): Promise<void> {
  const file = `../../../src/features/interview/model/questions/answers/${question}.answer.json`;
  const { deepDives }: ModelAnswer = JSON.parse(readFileSync(new URL(file, import.meta.url), "utf8"));
  const keys = deepDives.flatMap((dive) =>
    [dive, ...dive.options].flatMap(({ followUp }) => followUp?.right.text ?? []),
  );
  await send(page, prose, "Answer in your own words");
  await pressButton(conversation(page), approach);
  await keys
    .map((key) => button(page, key))
    .reduce((any, one) => any.or(one))
    .press("Enter");
  await expect(conversation(page).getByRole("log").locator("> *").nth(-2)).toContainText("Right.");
}

/** Ends a topic's comparison with every point ticked. */
export async function tickEveryPoint(page: Page): Promise<void> {
  await pressButton(page, "Show model answer");
  const dialog = page.getByRole("dialog");
  await expect(button(dialog, "Continue")).toBeVisible();
  for (const point of await dialog.getByRole("checkbox", { disabled: false }).all()) await point.press("Space");
  await pressButton(dialog, "Continue");
}

/** Confirms the warning that appears the first time. */
export async function revealMetrics(page: Page): Promise<void> {
  await page.keyboard.press("Shift+R");
  await pressButton(page.getByRole("alertdialog"), "Reveal metrics");
}

export async function quickAdd(page: Page, line: string): Promise<void> {
  await page.evaluate(() => document.activeElement instanceof HTMLElement && document.activeElement.blur());
  await page.keyboard.press("/");
  await expect(page.locator("[data-line=open]")).toBeVisible();
  await page.keyboard.insertText(line);
  await page.keyboard.press("Enter");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
}

export async function finishInterview(page: Page): Promise<void> {
  await pressButton(page, "Finish");
  const dialog = page.getByRole("alertdialog");
  await pressButton(dialog, "Finish and review");
}
