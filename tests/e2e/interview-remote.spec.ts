import type { Browser, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { confirmPaths } from "./support/confirm-paths.ts";
import { dumpStorage } from "./support/dump-storage.ts";
import { captureDownload, componentNode, utilization } from "./support/editor.ts";
import {
  askClarifyingQuestion,
  button,
  chooseQuestion,
  currentPhase,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
  showAnswersAfterEachStep,
} from "./support/interview.ts";
import { waitForScores } from "./support/interview-review.ts";
import { collectPageErrors, expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 240_000 });
// Allow console errors for requests that fail because the browser is offline or the room is closed.
test.use({ expectedFaults: /^console: Failed to load resource.*\/rooms\/[\w-]+\)$/ });

const secret = "Sketches before asking";
const condition = "if the entire cache is down";
const modelAnswer = "Links are immutable, so they cache well";
const unusedHint = "A hot key gets so much traffic";
const longTimeout = { timeout: 40_000 };

/** Opens the link in a separate browser context that records every message it decrypts. */
async function openInNewContext(browser: Browser, pageErrors: string[], link: string): Promise<Page> {
  const context = await browser.newContext();
  await collectPageErrors(context, pageErrors);
  await context.addInitScript(() => {
    if (!isSecureContext) return;
    const decrypted: string[] = [];
    Reflect.set(window, "decrypted", decrypted);
    const decrypt = crypto.subtle.decrypt.bind(crypto.subtle);
    crypto.subtle.decrypt = async (...args) => {
      const plain = await decrypt(...args);
      decrypted.push(new TextDecoder().decode(plain));
      return plain;
    };
  });
  const page = await context.newPage();
  await page.goto(link);
  return page;
}

const readDecrypted = (page: Page) => page.evaluate(() => String(Reflect.get(window, "decrypted")));

async function openRoom(interviewer: Page) {
  await chooseQuestion(interviewer);
  await showAnswersAfterEachStep(interviewer);
  await pressButton(interviewer, "Interview someone");
  await interviewer.getByLabel("Your name").fill("Kim Okafor");
  await expect(button(interviewer, "Start and invite by link")).toBeEnabled();
  await pressButton(interviewer, "Start and invite by link");
  await expect(button(interviewer, "Close room")).toBeVisible();
  await expect(interviewer.getByText("Links from here work only on this machine")).toBeVisible();
  const link = await interviewer.getByLabel("Candidate link").inputValue();
  return { link, colleagueLink: await interviewer.getByLabel(/^Interviewer link/).inputValue() };
}

async function writeNote(interviewer: Page, text: string): Promise<void> {
  await interviewer.getByLabel(/^Add a private note/).fill(text);
  await interviewer.keyboard.press("Enter");
  await expect(region(interviewer, "Notes")).toContainText(text);
}

test("a remote interview keeps notes private and survives a network outage", async ({
  page: interviewer,
  browser,
  faults,
}) => {
  let networkLog = "";
  const recordRequests = (page: Page) =>
    page.on("request", (request) => {
      if (request.url().includes("/rooms/"))
        networkLog += `${request.url()} ${JSON.stringify(request.headers())} ${request.postDataBuffer()}`;
    });
  recordRequests(interviewer);
  const { link } = await openRoom(interviewer);
  await expectAccessible(interviewer, "the room dialog");
  await interviewer.keyboard.press("Escape");
  await expect(currentPhase(interviewer)).toContainText("paused");

  const candidate = await openInNewContext(browser, faults, link);
  recordRequests(candidate);
  await expect(candidate.getByRole("heading")).toHaveText(
    "Kim Okafor invited you to a 45-minute interview",
    longTimeout,
  );
  expect(candidate.url()).toMatch(/#\/join\/$/);
  await expectAccessible(candidate, "the invitation");
  await candidate.getByLabel("Your name").fill("Noor Haddad");
  await candidate.keyboard.press("Enter");
  await expect(currentPhase(candidate)).toContainText("Features · ", longTimeout);
  await expect(currentPhase(interviewer)).not.toContainText("paused");

  expect(await readDecrypted(candidate)).not.toMatch(/clicks 10 per day|ratePerBravo/);
  await goToPhase(interviewer, "Clarify");
  await askClarifyingQuestion(candidate, "How much traffic is there at peak?", "Load");
  await expect(
    interviewer
      .getByText(/clicks 10 per day/)
      .filter({ visible: true })
      .first(),
  ).toBeVisible();
  await goToPhase(interviewer, "Design");
  await expect(currentPhase(candidate)).toContainText("Design");
  await quickAdd(candidate, "Browsers -> api x1 -> postgres");
  await expect.poll(() => utilization(interviewer, "PostgreSQL"), longTimeout).toBeGreaterThan(100);
  expect(await utilization(candidate, "PostgreSQL")).toBeNaN();
  await writeNote(interviewer, secret);

  await candidate.context().setOffline(true);
  for (const name of ["Alpha", "Bravo", "Charlie"]) await quickAdd(candidate, `API -> ${name}`);
  await expect(candidate.getByText(/Your changes are saved here/)).toBeVisible();
  await expect(componentNode(interviewer, "Alpha")).toHaveCount(0);
  await goToPhase(interviewer, "Deep dive");
  await candidate.context().setOffline(false);
  for (const name of ["Alpha", "Bravo", "Charlie"])
    await expect(componentNode(interviewer, name)).toBeVisible(longTimeout);
  await expect(currentPhase(candidate)).toContainText("Deep dive");

  await confirmPaths(candidate);
  await pressButton(interviewer, "Scaling redirects");
  await pressButton(interviewer, "Start deep dive");
  await candidate.getByLabel("Choice").fill("A cache in each server");
  await expect(region(interviewer, "Candidate's answer")).toContainText("A cache in each server", longTimeout);
  await pressButton(interviewer, "Give hint");
  await expect(region(candidate, "Hints")).toContainText("Are clicks spread evenly", longTimeout);
  await pressButton(interviewer, "Run test");
  await expect(region(candidate, "Deep dive test")).toBeVisible(longTimeout);
  await pressButton(interviewer, "End test");
  expect(await readDecrypted(candidate)).not.toContain(modelAnswer);
  await pressButton(candidate, "Lock answer");
  await expect(region(candidate, "Model answer")).toContainText(modelAnswer, longTimeout);
  await finishInterview(interviewer);
  await Promise.all([waitForScores(candidate), waitForScores(interviewer)]);
  await expect(candidate.getByText(/hasn't shared the question's conditions/)).toBeVisible();
  await pressButton(candidate, "Export");
  const file = (await captureDownload(candidate, () => pressButton(candidate, "Download recording"))).bytes.toString();
  await candidate.keyboard.press("Escape");
  expect(file).toMatch(/Alpha.*Bravo.*Charlie/s);
  for (const candidateData of [file, await readDecrypted(candidate), await dumpStorage(candidate)]) {
    expect(candidateData).toContain("clicks 10 per day");
    expect(candidateData).not.toContain(secret);
    expect(candidateData).not.toContain(condition);
    expect(candidateData).not.toContain(unusedHint);
  }
  expect(await dumpStorage(interviewer)).toMatch(/Noor Haddad/);
  expect(await dumpStorage(interviewer)).toMatch(/Alpha.*Bravo.*Charlie/s);
  expect(networkLog).toContain("plimsoll-to");
  for (const text of ["Kim Okafor", "Noor Haddad", "URL shortener", "Bravo", secret, link.slice(-43)])
    expect(networkLog).not.toContain(text);

  await pressButton(interviewer, "Share full question");
  await expect.poll(() => dumpStorage(candidate), longTimeout).toContain(condition);
  await pressButton(interviewer, "Close room");
  await pressButton(interviewer, "Close for everyone");
  await expect(interviewer.getByText(/The room is still open/)).toBeHidden();
  const latecomer = await openInNewContext(browser, faults, link);
  await expect(latecomer.getByRole("heading")).toHaveText("This room is closed", longTimeout);
  await Promise.all([candidate.context().close(), latecomer.context().close()]);
});

test("an interview room survives reloads, shares notes, and admits one candidate", async ({
  page: interviewer,
  browser,
  faults,
}) => {
  const { link, colleagueLink } = await openRoom(interviewer);
  const candidate = await openInNewContext(browser, faults, link);
  await pressButton(candidate, "Join");
  await expect(interviewer.getByRole("dialog")).toContainText("The candidate is online.", longTimeout);
  const other = await openInNewContext(browser, faults, link);
  await pressButton(other, "Join");
  await expect(other.getByRole("alert").filter({ hasText: "This interview already has a candidate" })).toBeVisible();
  await other.goto(link.slice(0, -3));
  await expect(other.getByText(/The link is incomplete/)).toBeVisible();

  await other.goto(colleagueLink);
  await pressButton(other, "Join");
  await writeNote(other, secret);
  await expect.poll(() => dumpStorage(interviewer), longTimeout).toContain(secret);
  await goToPhase(other, "Design");
  await expect(currentPhase(candidate)).toContainText("Design");
  expect(await readDecrypted(candidate)).not.toContain(secret);

  await interviewer.goto("/#/practice");
  await expect(interviewer.getByRole("link", { name: "Resume" })).toBeVisible();
  expect(await dumpStorage(interviewer)).not.toMatch(/"trashedAtMs":\d/);
  await candidate.reload();
  await expect(currentPhase(candidate)).toContainText("Design", longTimeout);
  await quickAdd(candidate, "Browsers -> api");
  await interviewer.getByRole("link", { name: "Resume" }).press("Enter");
  for (const console of [interviewer, other]) await expect(componentNode(console, "API")).toBeVisible(longTimeout);
  await Promise.all([candidate.context().close(), other.context().close()]);
});
