import type { Page } from "@playwright/test";
import { startRelay } from "../support/relays.ts";
import { expectAccessible } from "./support/accessibility.ts";
import { confirmPaths } from "./support/confirm-paths.ts";
import { captureDownload, componentNode, dropFile, utilization } from "./support/editor.ts";
import {
  button,
  chooseQuestion,
  currentPhase,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
  startInterview,
} from "./support/interview.ts";
import { openRecording, recordingText, waitForScores } from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 120_000 });
const builtFolder =
  process.env.PLIMSOLL_E2E_FOLDER ?? `node_modules/.cache/plimsoll/e2e-${process.env.PLIMSOLL_E2E_PORT}`;
const secret = "Sketches before asking";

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
    await page.getByLabel("Feature 1").fill("Open a short link");
    await page.keyboard.press("Tab");
    await expect(interviewer.getByRole("tabpanel")).toContainText(/Open a short link.*Model answer.*Non-goals/s);
    await expect(region(page, "Model answer")).toHaveCount(0);
    await goToPhase(interviewer, "Clarify");
    await pressButton(interviewer, "Load");
    await expect(
      page
        .getByText(/clicks 10 per day/)
        .filter({ visible: true })
        .first(),
    ).toBeVisible();
    await expect(button(page, "Next: Estimate")).toHaveCount(0);
    await goToPhase(interviewer, "Design");
    await expect(currentPhase(page)).toContainText("Design");
    await pressButton(interviewer, "Give hint");
    await expect(region(page, "Hints")).toContainText("What receives this request first");

    await quickAdd(page, "Browsers -> lb -> api x2 -> postgres");
    await confirmPaths(interviewer);
    await expect(region(interviewer, "Instance counts")).toContainText(/API ×2 needs \d\d/);
    await expect.poll(() => utilization(interviewer, "PostgreSQL")).toBeGreaterThan(100);
    expect(await utilization(page, "PostgreSQL")).toBeNaN();
    await expect(region(interviewer, "Evaluation")).toContainText("PostgreSQL is overloaded at peak load");
    await quickAdd(page, "api -> id generator");
    await expect(componentNode(interviewer, "ID generator")).toBeVisible();
    await button(region(interviewer, "Evaluation"), /^Not met:/)
      .first()
      .press("Enter");
    await pressButton(interviewer, "Correct a route or role");
    await region(interviewer, "Route of Shorten a link").getByLabel("API → ID generator").press("Space");
    await expect(region(page, "Not on a route")).toBeVisible();
    await expectAccessible(interviewer, "a correction");
    await pressButton(interviewer, "Save and score again");
    await expect(region(page, "Not on a route")).toBeHidden();
    await interviewer.keyboard.press("n");
    await interviewer.keyboard.insertText(`- ${secret}`);
    await interviewer.keyboard.press("Enter");
    await expect(region(interviewer, "Notes")).toContainText(secret);
    await pressButton(interviewer, "Send a sticky note");
    await interviewer.getByLabel("Note for the candidate's canvas").fill("Think of the reads");
    await interviewer.keyboard.press("Enter");
    await expect(page.getByText("Think of the reads").filter({ visible: true }).first()).toBeVisible();

    await goToPhase(interviewer, "Deep dive");
    await expect(currentPhase(page)).toContainText("Deep dive");
    await interviewer.getByRole("tab", { name: "Follow-up questions" }).press("Enter");
    await button(interviewer, "Send").first().press("Enter");
    await pressButton(page, "I don't know");
    await expect(interviewer.getByRole("list", { name: "Suggested questions" })).toContainText(
      "Answered: I don't know",
    );
    await expect(page.getByText("Your answer was sent to the interviewer.")).toBeVisible();
    await expectAccessible(interviewer, "the console");
    await pressButton(interviewer, "Reveal answer");
    await expect(page.getByText("You didn't answer.")).toBeVisible();
    await pressButton(interviewer, "Throw");
    await expect(region(page, "Curveball")).toBeVisible();
    await pressButton(interviewer, "End curveball");
    await expect(region(page, "Curveball")).toBeHidden();

    await interviewer.getByRole("tab", { name: "Scores" }).press("Enter");
    await expect(button(interviewer, "Solution design Junior")).toBeVisible();
    await finishInterview(interviewer);
    await Promise.all([waitForScores(page), waitForScores(interviewer)]);
    await expect(region(interviewer, "Notes")).toContainText(secret);
    await pressButton(page, "Export");
    const [file, received] = [
      await exportRecording(page),
      await page.evaluate(() => String(Reflect.get(window, "received"))),
    ];
    expect(received).toContain("Think of the reads");
    expect(file + received + (await page.content())).not.toContain(secret);
    await openRecording(page, file);
    await expect(componentNode(page, "API")).toBeVisible();
  },
);

test("an interview started from a link is recorded, scored, and compared with another", async ({
  page,
  browser,
  baseURL,
}) => {
  await chooseQuestion(page, "URL shortener", "Senior");
  await pressButton(page, "Interview someone");
  const link = await page.getByLabel("Candidate link").inputValue();
  const candidate = await browser.newPage({ baseURL: baseURL ?? "" });
  await candidate.goto(link);
  await expect(candidate.getByRole("radio", { name: "Senior" })).toBeChecked();
  await pressButton(candidate.getByRole("dialog"), "Start");
  await goToPhase(candidate, "Design");
  await quickAdd(candidate, "Browsers -> api -> postgres");
  await confirmPaths(candidate);
  await finishInterview(candidate);
  await pressButton(candidate, "Export");
  await candidate.getByLabel(/^Candidate name/).fill("Noor");
  const file = await exportRecording(candidate);
  await candidate.close();

  await openRecording(page, file);
  for (const row of await region(page, "Your scores").getByRole("button").all()) {
    await row.press("Enter");
    await page.getByRole("radio", { name: /^1\./ }).press("Space");
    await page.locator("[aria-expanded=true]").press("Enter");
  }
  await page.getByLabel("Your name").fill("Kim");
  await pressButton(page, "Submit scores");
  const recording = JSON.parse(file);
  const scoreEvent = {
    type: "mark",
    dimension: "data",
    step: 3,
    proposed: null,
    words: "Knew its limits",
    isPrivate: true,
  };
  const events = [...recording.events, { ...scoreEvent, atMs: 1e7, by: "sam", seq: 1 }];
  await dropFile(page, "from Sam.json", JSON.stringify({ ...recording, events }));
  await expect(region(page, "Your scores")).toContainText("3 of 4. Knew its limits");

  // Only interviews for the same version of a question are comparable.
  await openRecording(page, JSON.stringify({ ...JSON.parse(recordingText), question: recording.question }));
  await pressButton(page, "All designs");
  await page.getByRole("link", { name: "Practice" }).click();
  const checkboxes = region(page, "Your interviews").getByRole("checkbox");
  await expect(checkboxes).toHaveCount(2);
  for (const checkbox of await checkboxes.all()) await checkbox.press("Space");
  await pressButton(page, "Compare");
  const cacheRow = page.getByRole("row", { name: /^Most redirects are served from a cache/ });
  await expect(cacheRow.getByRole("cell", { name: /since minute 15/ })).toBeVisible({ timeout: 60_000 });
  await expect(cacheRow.getByRole("cell", { name: /^Not met/ })).toBeVisible();
  await expect(region(page, "Scores")).toContainText("Kim: 1 of 4");
  await expect(region(page, "Interviewer scores for Noor")).toContainText(
    /Data: scores differ by 2 or more.*Knew its limits/s,
  );
  await expectAccessible(page, "the comparison");
});
