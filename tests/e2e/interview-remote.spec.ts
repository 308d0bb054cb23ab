import type { Browser, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { dumpStorage } from "./support/dump-storage.ts";
import { captureDownload, componentNode, runCommand } from "./support/editor.ts";
import {
  button,
  chooseQuestion,
  currentPhase,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
} from "./support/interview.ts";
import { openPrivateTab, sendMessage, writeNote } from "./support/interview-console.ts";
import { showView, waitForScores } from "./support/interview-review.ts";
import { collectPageErrors, expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 240_000 });
// Allow console errors for requests that fail because the browser is offline or the room is closed.
test.use({ actionTimeout: 40_000, expectedFaults: /^console: Failed to load resource.*\/rooms\/[\w-]+\)$/ });

const secret = "Sketches before asking";
const condition = "if the entire cache is down";
const modelAnswer = "Links are immutable, so they cache well";
const unusedHint = "A hot key gets so much traffic";
const verdict = /Right\.|Not quite\./;
const answerKey = /"right":\[\d|"feedback":/;
const sharedStatus = "Shared in the candidate's review and in exports";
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
  await pressButton(interviewer, "Interview someone");
  await interviewer.getByLabel("Your name").fill("Kim Okafor");
  await expect(button(interviewer, "Start and invite by link")).toBeEnabled();
  await pressButton(interviewer, "Start and invite by link");
  await expect(button(interviewer, "Close room")).toBeVisible();
  await expect(interviewer.getByText("Links from here work only on this machine")).toBeVisible();
  const link = await interviewer.getByLabel("Candidate link").inputValue();
  await expect(interviewer.getByLabel("Private link")).toBeHidden();
  await interviewer.getByText("Private link for another interviewer").press("Enter");
  await expect(interviewer.getByText("Don't send this to the candidate.")).toBeVisible();
  return { link, colleagueLink: await interviewer.getByLabel("Private link").inputValue() };
}

/** Finds a component even if it's outside the viewport. */
const outlineItem = (page: Page, name: string) => page.getByRole("link", { name: new RegExp(`^${name}, `) });

async function drawStroke(page: Page, y: number): Promise<void> {
  await page.getByRole("toolbar", { name: "Tools" }).getByLabel(/^Pen/).click();
  await page.mouse.move(300, y);
  await page.mouse.down();
  await page.mouse.move(420, y + 20, { steps: 3 });
  await page.mouse.up();
  await page.keyboard.press("Escape");
}

async function exportDesign(page: Page): Promise<string> {
  return (await captureDownload(page, () => runCommand(page, "Export design file"))).bytes.toString();
}

async function exportRecording(page: Page): Promise<string> {
  await pressButton(page, "Export");
  const { bytes } = await captureDownload(page, () => pressButton(page, "Download recording"));
  await page.keyboard.press("Escape");
  return bytes.toString();
}

test("two people draw and type at once, one reconnects, and answers and notes stay private", async ({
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
  await expect(button(interviewer, "Paused")).toBeVisible();

  const candidate = await openInNewContext(browser, faults, link);
  recordRequests(candidate);
  // The editor loads these after its first analysis. On localhost, no service worker has them for an offline page.
  const preloads = [/\/inspector-[\w-]{8}\.js$/, /\/synonym-tables-/].map((path) =>
    candidate.waitForEvent("requestfinished", { predicate: (request) => path.test(request.url()), timeout: 0 }),
  );
  await expect(candidate.getByRole("heading")).toHaveText(
    "Kim Okafor invited you to a 45-minute interview",
    longTimeout,
  );
  expect(candidate.url()).toMatch(/#\/join\/$/);
  await expectAccessible(candidate, "the invitation");
  await candidate.getByLabel("Your name").fill("Noor Haddad");
  await candidate.keyboard.press("Enter");
  await expect(currentPhase(candidate)).toContainText("Scope", longTimeout);
  await expect(button(interviewer, "Paused")).toBeHidden();

  await expect(button(interviewer, "Participants")).toBeVisible(longTimeout);
  const conversation = region(candidate, "Conversation");
  async function expectOnBothCanvases(...names: readonly string[]): Promise<void> {
    for (const page of [candidate, interviewer])
      for (const name of names) await expect(outlineItem(page, name)).toBeAttached(longTimeout);
  }

  await quickAdd(interviewer, "Browsers -> api -> postgres");
  await expect(componentNode(candidate, "PostgreSQL")).toBeInViewport(longTimeout);
  await Promise.all([quickAdd(candidate, "API -> Alpha"), quickAdd(interviewer, "API -> redis")]);
  await Promise.all([drawStroke(candidate, 140), drawStroke(interviewer, 180)]);
  await expectOnBothCanvases("Alpha", "Redis");
  await sendMessage(candidate, "How much traffic is there at peak?");
  await expect(button(interviewer, "Send as reply")).toBeVisible(longTimeout);
  expect(await readDecrypted(candidate)).not.toMatch(/clicks 10 per day|latencyTargets|availabilityTarget|peakFactor/);
  await pressButton(interviewer, "Send as reply");
  await expect(conversation).toContainText("clicks 10 per day", longTimeout);
  await writeNote(interviewer, secret);

  await Promise.all(preloads);
  await candidate.context().setOffline(true);
  await Promise.all([quickAdd(candidate, "API -> Bravo"), quickAdd(interviewer, "API -> Charlie")]);
  await Promise.all([sendMessage(candidate, "I added Bravo"), sendMessage(interviewer, "What calls Charlie?")]);
  await expect(candidate.getByText(/Your changes are saved here/)).toBeVisible(longTimeout);
  await expect(outlineItem(interviewer, "Bravo")).toHaveCount(0);
  await candidate.context().setOffline(false);
  await expectOnBothCanvases("Bravo", "Charlie");
  await expect(conversation).toContainText("What calls Charlie?");
  await expect(region(interviewer, "Conversation")).toContainText("I added Bravo");
  const diagram = JSON.parse(await exportDesign(candidate));
  expect(diagram.annotations.filter((item: object) => "points" in item)).toHaveLength(2);
  expect(JSON.parse(await exportDesign(interviewer))).toEqual(diagram);

  await openPrivateTab(interviewer, "Questions");
  await pressButton(interviewer, "Deep dive: Scaling redirects");
  await pressButton(interviewer, "Ask");
  await pressButton(interviewer, "Send hint");
  await expect(conversation).toContainText("Are clicks spread evenly", longTimeout);
  await pressButton(candidate, "I answered aloud");
  await pressButton(candidate, "Something else");
  await expect(conversation).toContainText("You chose Something else");
  await conversation.getByRole("group").getByRole("button").first().press("Enter");
  await expect(region(interviewer, "Conversation")).toContainText(verdict, longTimeout);
  await expect(conversation).not.toContainText(verdict);
  await expect(button(candidate, "Show model answer")).toHaveCount(0);
  expect(await readDecrypted(candidate)).not.toMatch(answerKey);
  await finishInterview(interviewer);
  await Promise.all([waitForScores(candidate), waitForScores(interviewer)]);
  expect(await readDecrypted(candidate)).toMatch(answerKey);
  await showView(interviewer, "Summary");
  await interviewer.getByLabel("Feedback for the candidate").fill("Explain the hot key first");
  await pressButton(interviewer, "Share feedback");
  await showView(candidate, "Conversation");
  await expect(conversation).toContainText(verdict);
  await showView(candidate, "Summary");
  await expect(region(candidate, "Feedback from Kim Okafor")).toContainText("Explain the hot key first", longTimeout);
  await expect(interviewer.getByText(sharedStatus)).toBeVisible(longTimeout);
  await expect(candidate.getByText(/hasn't shared all of the question's checks/)).toBeVisible();
  const file = await exportRecording(candidate);
  expect(file).toMatch(/Alpha.*Bravo.*Charlie/s);
  for (const candidateData of [file, await readDecrypted(candidate), await dumpStorage(candidate)]) {
    expect(candidateData).toContain("clicks 10 per day");
    expect(candidateData).not.toContain(secret);
    expect(candidateData).not.toContain(condition);
    expect(candidateData).not.toContain(unusedHint);
    expect(candidateData).not.toContain(modelAnswer);
  }
  expect(await dumpStorage(interviewer)).toMatch(/Noor Haddad/);
  expect(await dumpStorage(interviewer)).toMatch(/Alpha.*Bravo.*Charlie/s);
  expect(networkLog).toContain("plimsoll-to");
  for (const text of ["Kim Okafor", "Noor Haddad", "URL shortener", "Bravo", secret, link.slice(-43)])
    expect(networkLog).not.toContain(text);

  await pressButton(interviewer, "Share full question");
  await expect.poll(() => dumpStorage(candidate), longTimeout).toContain(condition);
  await expect(interviewer.getByText(/The candidate has the full question/)).toBeVisible(longTimeout);
  await pressButton(interviewer, "Close room");
  await pressButton(interviewer, "Close for everyone");
  await expect(interviewer.getByText(/The room is still open/)).toBeHidden();
  await expect(interviewer.getByText(sharedStatus)).toBeVisible();
  const latecomer = await openInNewContext(browser, faults, link);
  await expect(latecomer.getByRole("heading")).toHaveText("This room is closed", longTimeout);
  await Promise.all([candidate.context().close(), latecomer.context().close()]);
});

test("an interview room survives reloads, keeps each interviewer's notes private, and admits one candidate", async ({
  page: interviewer,
  browser,
  faults,
}) => {
  const { link, colleagueLink } = await openRoom(interviewer);
  const candidate = await openInNewContext(browser, faults, link);
  await pressButton(candidate, "Join");
  await expect(interviewer.getByRole("dialog")).toContainText("The candidate is online.", longTimeout);
  await interviewer.keyboard.press("Escape");
  await writeNote(interviewer, "Rushes the estimates");
  const other = await openInNewContext(browser, faults, link);
  await pressButton(other, "Join");
  await expect(other.getByRole("alert").filter({ hasText: "This interview already has a candidate" })).toBeVisible();
  await other.goto(link.slice(0, -3));
  await expect(other.getByText(/The link is incomplete/)).toBeVisible();

  await other.goto(colleagueLink);
  await pressButton(other, "Join");
  await writeNote(other, secret);
  await goToPhase(other, "Design");
  await expect(currentPhase(candidate)).toContainText("Design");
  for (const page of [candidate, other]) expect(await readDecrypted(page)).not.toMatch(/Sketches before|Rushes the/);
  expect(await dumpStorage(interviewer)).not.toContain(secret);

  await interviewer.goto("/#/practice");
  await expect(interviewer.getByRole("link", { name: "Resume" })).toBeVisible();
  expect(await dumpStorage(interviewer)).not.toMatch(/"trashedAtMs":\d/);
  await candidate.reload();
  await expect(currentPhase(candidate)).toContainText("Design", longTimeout);
  await quickAdd(candidate, "Browsers -> api");
  await interviewer.getByRole("link", { name: "Resume" }).press("Enter");
  for (const console of [interviewer, other]) await expect(componentNode(console, "API")).toBeVisible(longTimeout);

  // The edit waits in the interviewer's browser while the candidate is away, even without the tab's storage.
  const candidateUrl = candidate.url();
  await candidate.goto("about:blank");
  await quickAdd(interviewer, "API -> Ledger");
  await interviewer.evaluate(() => sessionStorage.clear());
  await interviewer.reload();
  await candidate.goto(candidateUrl);
  for (const page of [candidate, interviewer, other])
    await expect(outlineItem(page, "Ledger")).toBeAttached(longTimeout);
  await Promise.all([candidate.context().close(), other.context().close()]);
});

async function drawAndErase(page: Page, name: string): Promise<void> {
  await quickAdd(page, `Browsers -> ${name}`);
  await componentNode(page, name).click();
  await page.keyboard.press("Delete");
  await expect(outlineItem(page, name)).toHaveCount(0);
}

test("the candidate gets nothing that was erased in their absence, and only delivered feedback is shared", async ({
  page: interviewer,
  browser,
  faults,
}) => {
  const erased = /falcon|osprey|kestrel|heron/i;
  const { link } = await openRoom(interviewer);
  await interviewer.keyboard.press("Escape");
  await drawAndErase(interviewer, "Falcon");
  await quickAdd(interviewer, "Browsers -> Osprey");
  await interviewer.reload();
  await componentNode(interviewer, "Osprey").click();
  await interviewer.keyboard.press("F2");
  await interviewer.keyboard.press("ControlOrMeta+A");
  await interviewer.keyboard.type("Billing\n");
  await expect(outlineItem(interviewer, "Billing")).toBeAttached();

  const candidate = await openInNewContext(browser, faults, link);
  await pressButton(candidate, "Join");
  await expect(outlineItem(candidate, "Billing")).toBeAttached(longTimeout);
  expect(await readDecrypted(candidate)).toContain("Billing");
  expect(await readDecrypted(candidate)).not.toMatch(erased);
  const candidateUrl = candidate.url();

  async function leave(): Promise<void> {
    await candidate.goto("about:blank");
    await expect(interviewer.getByText(/The candidate is offline/)).toBeVisible(longTimeout);
  }

  await test.step("a candidate who returns gets only the result, and the facts that waited", async () => {
    await leave();
    await drawAndErase(interviewer, "Kestrel");
    await quickAdd(interviewer, "Billing -> Ledger");
    await button(interviewer, "Send").first().press("Enter");
    await expect(interviewer.getByText("Not delivered yet")).toBeVisible();
    await candidate.goto(candidateUrl);
    await expect(outlineItem(candidate, "Ledger")).toBeAttached(longTimeout);
    await expect(interviewer.getByText("Sent", { exact: true })).toBeVisible(longTimeout);
    expect(await readDecrypted(candidate)).not.toMatch(erased);
  });

  await test.step("edits that never arrive are saved as a design, and feedback waits for the candidate", async () => {
    await leave();
    await quickAdd(interviewer, "Ledger -> Archive");
    await finishInterview(interviewer);
    await expect(interviewer.getByText(/Your last edits didn't reach the candidate/).first()).toBeAttached();
    await waitForScores(interviewer);
    expect(await dumpStorage(interviewer)).toContain("Archive");
    await showView(interviewer, "Summary");
    for (const text of ["Heron", "Good scoping"]) {
      await interviewer.getByLabel("Feedback for the candidate").fill(text);
      await pressButton(interviewer, "Share feedback");
      await expect(interviewer.getByText(/^Not delivered yet/)).toBeVisible();
    }
    await candidate.goto(candidateUrl);
    await waitForScores(candidate);
    await expect(interviewer.getByText(sharedStatus)).toBeVisible(longTimeout);
  });

  await test.step("both recordings have the same edits, and nothing that was erased", async () => {
    const files = [await exportRecording(interviewer), await exportRecording(candidate)];
    const [theirs, own] = files.map((file) => JSON.parse(file).events);
    expect(own).toEqual(theirs);
    for (const data of [...files, await readDecrypted(candidate), await dumpStorage(candidate)]) {
      expect(data).toContain("Good scoping");
      expect(data).not.toMatch(erased);
    }
  });

  await test.step("after the room closes, feedback offers an export", async () => {
    await pressButton(interviewer, "Close room");
    await pressButton(interviewer, "Close for everyone");
    await showView(interviewer, "Summary");
    await interviewer.getByLabel("Feedback for the candidate").fill("Explain the hot key first");
    await pressButton(interviewer, "Save feedback");
    await expect(interviewer.getByText("The candidate isn't connected, so send them an export.")).toBeVisible();
    await expect(interviewer.getByText(sharedStatus)).toHaveCount(0);
    await expectAccessible(interviewer, "undelivered feedback");
    await pressButton(interviewer, "Export with feedback");
    const report = await captureDownload(interviewer, () => pressButton(interviewer, "Markdown"));
    expect(report.bytes.toString()).toContain("Explain the hot key first");
  });
  await candidate.context().close();
});
