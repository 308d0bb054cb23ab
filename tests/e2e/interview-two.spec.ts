import type { Page } from "@playwright/test";
import { startRelay } from "../support/relays.ts";
import { expectNoBarriers } from "./support/barriers.ts";
import { downloaded, dropFile, part, utilization } from "./support/editor.ts";
import {
  beginInterview,
  button,
  chooseQuestion,
  clock,
  drawLine,
  finish,
  goToPhase,
  press,
  region,
} from "./support/interview.ts";
import { judged, openRecording, recordingText } from "./support/review.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 120_000 });
const builtFolder =
  process.env.PLIMSOLL_E2E_FOLDER ?? `node_modules/.cache/plimsoll/e2e-${process.env.PLIMSOLL_E2E_PORT}`;
const secret = "Sketches before asking";

async function exported(page: Page): Promise<string> {
  const { bytes } = await downloaded(page, () => press(page, "Download recording"));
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
      const heard: string[] = [];
      Reflect.set(window, "received", heard);
      window.BroadcastChannel = class extends BroadcastChannel {
        constructor(name: string) {
          super(name);
          this.addEventListener("message", ({ data }) => heard.push(JSON.stringify(data)));
        }
      };
    });
    await beginInterview(page);
    await press(page, "Invite");
    await expect(page.getByRole("dialog")).toContainText(
      /require a relay.*don't need a server.*Second window.*Take-home interview/s,
    );
    const opening = context.waitForEvent("page");
    await press(page, "Open interviewer console");
    const desk = await opening;
    await page.keyboard.press("Escape");
    await press(desk, "Load");
    await expect(
      page
        .getByText(/clicks 10 per day/)
        .filter({ visible: true })
        .first(),
    ).toBeVisible();
    await expect(button(page, "Next: Estimate")).toHaveCount(0);
    await goToPhase(desk, "Deep dive");
    await expect(clock(page)).toContainText("Deep dive");

    await drawLine(page, "Browsers -> api x1 -> postgres");
    await expect.poll(() => utilization(desk, "API")).toBeGreaterThan(100);
    expect(await utilization(page, "API")).toBeNaN();
    await expect(region(desk, "Evaluation")).toContainText(/Load limit: 0\.0\d+× peak/);
    await desk.keyboard.press("n");
    await desk.keyboard.insertText(`- ${secret}`);
    await desk.keyboard.press("Enter");
    await expect(region(desk, "Notes")).toContainText(secret);
    await press(desk, "Send a sticky note");
    await desk.getByLabel("Note for the candidate's canvas").fill("Think of the reads");
    await desk.keyboard.press("Enter");
    await expect(page.getByText("Think of the reads").filter({ visible: true }).first()).toBeVisible();

    await button(desk, "Send").first().press("Enter");
    await press(page, "I don't know");
    await expect(region(desk, "Suggested questions")).toContainText("Answered: I don't know");
    await expect(page.getByText("Your answer was sent to the interviewer.")).toBeVisible();
    await expectNoBarriers(desk, "the console");
    await press(desk, "Reveal answer");
    await expect(page.getByText("You didn't answer.")).toBeVisible();
    await press(desk, "Throw");
    await expect(region(page, "Curveball")).toBeVisible();
    await press(desk, "End curveball");
    await expect(region(page, "Curveball")).toBeHidden();

    await finish(desk);
    await Promise.all([judged(page), judged(desk)]);
    await expect(region(desk, "Notes")).toContainText(secret);
    await press(page, "Export");
    const [file, heard] = [await exported(page), await page.evaluate(() => String(Reflect.get(window, "received")))];
    expect(heard).toContain("Think of the reads");
    expect(file + heard + (await page.content())).not.toContain(secret);
    await openRecording(page, file);
    await expect(part(page, "API")).toBeVisible();
  },
);

test("an interview started from a link is recorded, scored, and compared with another", { tag: "@prove" }, async ({
  page,
  browser,
  baseURL,
}) => {
  await chooseQuestion(page, "URL shortener", "Senior");
  await press(page, "Interview someone");
  const link = await page.getByLabel("Candidate link").inputValue();
  const noor = await browser.newPage({ baseURL: baseURL ?? "" });
  await noor.goto(link);
  await expect(noor.getByRole("radio", { name: "Senior" })).toBeChecked();
  await press(noor.getByRole("dialog"), "Start");
  await goToPhase(noor, "Design");
  await drawLine(noor, "Browsers -> api -> postgres");
  await finish(noor);
  await press(noor, "Export");
  await noor.getByLabel(/^Candidate name/).fill("Noor");
  const file = await exported(noor);
  await noor.close();

  await openRecording(page, file);
  for (const row of await region(page, "Scores").getByRole("button").all()) {
    await row.press("Enter");
    await page.getByRole("radio", { name: /^1\./ }).press("Space");
    await page.locator("[aria-expanded=true]").press("Enter");
  }
  await page.getByLabel("Your name").fill("Kim");
  await press(page, "Submit scores");
  const whole = JSON.parse(file);
  const mark = {
    type: "mark",
    dimension: "data",
    step: 3,
    proposed: null,
    words: "Knew its limits",
    isPrivate: true,
  };
  const events = [...whole.events, { ...mark, atMs: 1e7, by: "sam", seq: 1 }];
  await dropFile(page, "from Sam.json", JSON.stringify({ ...whole, events }));
  await expect(region(page, "Scores")).toContainText("3 of 4. Knew its limits");

  await openRecording(page, recordingText);
  await press(page, "All designs");
  const boxes = region(page, "Your interviews").getByRole("checkbox");
  await expect(boxes).toHaveCount(2);
  for (const box of await boxes.all()) await box.press("Space");
  await press(page, "Compare");
  const carries = page.getByRole("row", { name: /^(It carries the peak|The design handles 1\.4× peak load)/ });
  await expect(carries.getByRole("cell", { name: /since minute 21/ })).toBeVisible({ timeout: 60_000 });
  await expect(carries.getByRole("cell", { name: /^Not met/ })).toBeVisible();
  await expect(region(page, "Scores")).toContainText("Kim: 1 of 4");
  await expect(region(page, "Interviewer scores for Noor")).toContainText(
    /Data: scores differ by 2 or more.*Knew its limits/s,
  );
  await expectNoBarriers(page, "the comparison");
});
