import type { Locator, Page } from "@playwright/test";
import { databaseName } from "#src/editor/storage/database-name.ts";
import { startRelay } from "../support/relays.ts";
import { expectAccessible } from "./support/accessibility.ts";
import { captureDownload, componentNode, utilization } from "./support/editor.ts";
import {
  button,
  chooseQuestion,
  confirmRoutes,
  currentPhase,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
  startInterview,
} from "./support/interview.ts";
import { openPrivateTab, privateArea, sendMessage, writeNote } from "./support/interview-console.ts";
import { openRecording, showView, waitForScores } from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 120_000 });
test.use({ actionTimeout: 40_000 });
const builtFolder =
  process.env.PLIMSOLL_E2E_FOLDER ?? `node_modules/.cache/plimsoll/e2e-${process.env.PLIMSOLL_E2E_PORT}`;
const secret = "Sketches before asking";
const feedback = "State the read load before you pick a database";

async function exportRecording(page: Page): Promise<string> {
  const { bytes } = await captureDownload(page, () => pressButton(page, "Download recording"));
  return bytes.toString();
}

/** Runs the server without `--rooms`, so the browser logs a 404 when it probes for a relay. */
const withoutRelay = test.extend({
  expectedFaults: /404.*\/rooms\)$/,
  // biome-ignore lint/correctness/noEmptyPattern: Playwright infers a fixture's dependencies from this pattern
  baseURL: async ({}, use) => {
    const server = await startRelay({ folder: builtFolder, flags: [] });
    await use(`http://localhost:${server.port}/`);
    await server.kill();
  },
});

test("private notes and a half-typed one survive a closed tab, and appear in a second console", async ({
  page,
  context,
}) => {
  await chooseQuestion(page);
  await startInterview(page);
  await pressButton(page, "Invite");
  const pendingPage = context.waitForEvent("page");
  await pressButton(page, "Open interviewer console");
  const first = await pendingPage;
  const noteField = (tab: Page): Locator => tab.getByLabel(/^Add a private note/);
  await expect(noteField(first)).toBeVisible({ timeout: 40_000 });
  const url = first.url();
  // An endless transaction holds up the saves, so that the tab always closes before they finish.
  await first.evaluate(async (name) => {
    const request = indexedDB.open(name);
    await new Promise((resolve) => request.addEventListener("success", resolve));
    const table = request.result.transaction("interviewEvents", "readwrite").objectStore("interviewEvents");
    const keepBusy = (): void => table.count().addEventListener("success", keepBusy);
    keepBusy();
  }, databaseName);
  await writeNote(first, secret);
  await writeNote(first, "Clear about limits");
  await noteField(first).fill("Ask about");
  await first.close();

  async function openConsole(): Promise<Page> {
    const tab = await context.newPage();
    await tab.goto(url);
    await openPrivateTab(tab, "Notes");
    await expect(noteField(tab)).toHaveValue("Ask about");
    return tab;
  }
  const second = await openConsole();
  const third = await openConsole();
  await noteField(third).press("Enter");
  await third.close();
  await expect(noteField(second)).toHaveValue("");
  await second.reload();
  await openPrivateTab(second, "Notes");
  const notes = second.getByRole("list", { name: "Notes" }).getByRole("listitem");
  await expect(notes).toContainText([secret, "Clear about limits", "Ask about"]);
  await expect(notes).toHaveCount(3);
});

withoutRelay(
  "an interviewer leads from a second window, and no private data reaches the candidate's window",
  async ({ page, context }) => {
    await page.addInitScript(() => {
      const received: string[] = [];
      Reflect.set(window, "received", received);
      window.BroadcastChannel = class extends BroadcastChannel {
        constructor(name: string) {
          super(name);
          this.addEventListener("message", ({ data }) => received.push(JSON.stringify(data)));
        }
      };
    });
    await chooseQuestion(page);
    await pressButton(page, "Interview someone");
    await expect(page.getByRole("dialog").last()).toContainText(
      /require a relay.*work without it.*Second window.*Take-home interview/s,
    );
    await startInterview(page);
    await pressButton(page, "Invite");
    const pendingPage = context.waitForEvent("page");
    await pressButton(page, "Open interviewer console");
    const interviewer = await pendingPage;
    await page.keyboard.press("Escape");
    const conversation = region(page, "Conversation");
    await pressButton(privateArea(interviewer).getByRole("group", { name: "Load" }), "Send");
    await expect(conversation).toContainText("clicks 10 per day");
    await goToPhase(interviewer, "Design");
    await expect(currentPhase(page)).toContainText("Design");
    await pressButton(interviewer, "Send hint");
    await expect(conversation).toContainText("What receives this request first");

    await quickAdd(page, "Browsers -> lb -> api x2 -> postgres");
    await expect(privateArea(interviewer)).toContainText("PostgreSQL is overloaded at peak load");
    await expect.poll(() => utilization(interviewer, "PostgreSQL")).toBeGreaterThan(100);
    expect(await utilization(page, "PostgreSQL")).toBeNaN();
    await quickAdd(interviewer, "API -> Ledger");
    await expect(componentNode(page, "Ledger")).toBeAttached();
    await pressButton(interviewer, /^Undo:/);
    await expect(componentNode(page, "Ledger")).toHaveCount(0);
    await button(privateArea(interviewer), /^Not met:/)
      .first()
      .press("Enter");
    await pressButton(interviewer, "Correct a route or role");
    await expectAccessible(interviewer, "a correction");
    await interviewer.keyboard.press("Escape");
    await writeNote(interviewer, secret);
    await sendMessage(interviewer, "Think of the reads");
    await expect(conversation).toContainText("Think of the reads");

    await openPrivateTab(interviewer, "Questions");
    await pressButton(interviewer, "Deep dive: Scaling redirects");
    await pressButton(interviewer, "Ask");
    await expect(button(page, "I answered aloud")).toBeVisible();
    await pressButton(interviewer, "Discuss aloud");
    await expect(button(page, "I answered aloud")).toBeHidden();
    await interviewer.getByRole("radio", { name: "Weak answer" }).press("Space");
    await expectAccessible(interviewer, "the console");
    await sendMessage(interviewer, "How do you stop code guessing?");
    await page.getByLabel("Answer in your own words").fill("Long random codes");
    await page.keyboard.press("Enter");
    await expect(region(interviewer, "Conversation")).toContainText("Long random codes");
    await expect(privateArea(interviewer).getByLabel(/^Rate the answer to: How do you stop/)).toBeVisible();

    await openPrivateTab(interviewer, "Failures");
    await componentNode(interviewer, "API").click();
    await pressButton(privateArea(interviewer).getByRole("group", { name: /(?<!instance of )API goes down/ }), "Start");
    await expect(componentNode(page, "API")).toContainText("Down");
    await expect(page.locator("[data-pointer]")).toHaveCount(0);
    await pressButton(page, "Some or all requests keep failing");
    await expect(region(interviewer, "Conversation")).toContainText("hidden from the candidate: Right.");
    await expectAccessible(interviewer, "a private verdict");
    await expect(conversation).not.toContainText(/Right\.|Automatic check|Fix it/);
    await pressButton(interviewer, "End failure");
    await expect(componentNode(page, "API")).not.toContainText("Down");
    await expect(page.locator("[data-outline]")).toHaveCount(0);
    await pressButton(interviewer, "Show my pointer and selection");
    await expect(page.locator("[data-outline]")).toHaveText("Interviewer");

    await finishInterview(interviewer);
    await Promise.all([waitForScores(page), waitForScores(interviewer)]);
    await expect(interviewer.getByRole("list", { name: "Notes" })).toContainText(secret);
    await Promise.all([showView(page, "Summary"), showView(interviewer, "Summary")]);
    await interviewer.getByLabel("Feedback for the candidate").fill(feedback);
    await interviewer.reload();
    await expect(interviewer.getByLabel("Feedback for the candidate")).toHaveValue(feedback, { timeout: 40_000 });
    await expect(page.getByText(feedback)).toHaveCount(0);
    await pressButton(interviewer, "Share feedback");
    await expect(region(page, "Feedback from your interviewer")).toContainText(feedback);
    await expectAccessible(interviewer, "the feedback field");
    await pressButton(page, "Export");
    await expect(button(page, "Markdown")).toBeEnabled();
    const report = await captureDownload(page, () => pressButton(page, "Markdown"));
    expect(report.bytes.toString()).toContain(`## Feedback from your interviewer\n\n${feedback}`);
    const [file, received] = [
      await exportRecording(page),
      await page.evaluate(() => String(Reflect.get(window, "received"))),
    ];
    expect(received).toContain("Think of the reads");
    expect(file + received + (await page.content())).not.toContain(secret);
  },
);

test("an interview started from a link is recorded, and scored in another browser", async ({
  page,
  browser,
  baseURL,
}) => {
  await chooseQuestion(page, "URL shortener", "Senior");
  await pressButton(page, "Interview someone");
  const link = await page.getByLabel("Candidate link").inputValue();
  const candidate = await browser.newPage({ baseURL: baseURL ?? "" });
  await candidate.goto(link);
  await expect(candidate.getByRole("dialog").getByRole("radio", { name: "Senior" })).toBeChecked();
  await pressButton(candidate.getByRole("dialog"), "Start");
  await goToPhase(candidate, "Design");
  await quickAdd(candidate, "Browsers -> api -> postgres");
  await confirmRoutes(candidate);
  await finishInterview(candidate);
  await pressButton(candidate, "Export");
  await candidate.getByLabel(/^Candidate name/).fill("Noor");
  const file = await exportRecording(candidate);
  await candidate.close();

  await openRecording(page, file);
  await expect(page.getByText(/Noor/).first()).toBeVisible();
});
