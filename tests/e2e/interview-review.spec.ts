import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { readFromSvg } from "#src/io/embedded-design.ts";
import { expectAccessible } from "./support/accessibility.ts";
import {
  captureDownload,
  clickMenuItem,
  componentNode,
  designName,
  dropFile,
  runCommandWhenAnalyzed,
  storedDesigns,
  utilization,
} from "./support/editor.ts";
import {
  answerTopic,
  button,
  confirmRoutes,
  conversation,
  currentPhase,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
  revealMetrics,
  send,
  startInterview,
  tickEveryPoint,
} from "./support/interview.ts";
import {
  areaScore,
  openRecording,
  recordingText,
  showView,
  timeline,
  waitForScores,
} from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 120_000 });
const components = (page: Page) => page.locator(".react-flow__node-component");

test("a review shows the results, next steps, and reference, and replays by keyboard", async ({ page }) => {
  await startInterview(page);
  await goToPhase(page, "Design");
  await revealMetrics(page);
  await quickAdd(page, "Browsers -> api x40");
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(0);
  const earlierUtilization = await utilization(page, "API");
  await quickAdd(page, "api x80 -> postgres");
  await expect.poll(() => utilization(page, "API")).toBeLessThan(earlierUtilization);
  await finishInterview(page);
  await expect(areaScore(page, "Diagram")).toHaveText(/^\d+ of \d+$/);
  for (const area of ["Scope", "Estimates", "Failures", "Follow-ups"])
    await expect(areaScore(page, area)).toHaveText("Skipped");
  const nextSteps = region(page, "Next steps").getByRole("listitem").getByRole("button");
  await nextSteps.first().press("Enter");
  await expect(region(page, "Final design").locator("[data-outlined]").first()).toBeVisible();
  await page.getByRole("group", { name: "Follow-ups" }).getByRole("button").first().press("Enter");
  await expect(page.getByRole("heading", { name: "Model answer" })).toBeVisible();
  await expectAccessible(page, "the summary");
  await showView(page, "Reference");
  await pressButton(region(page, "Roles"), /^Cache Yours: Missing/);
  await expect(region(page, "Reference design").locator("[data-outlined='Link cache']")).toBeVisible();
  await expect(page.getByText("POST /links", { exact: true })).toBeVisible();
  await expectAccessible(page, "the reference");
  await waitForScores(page);
  await timeline(page).focus();
  await expect(components(page)).toHaveCount(3);

  await page.keyboard.press("Home");
  await page.keyboard.press("]");
  await expect(timeline(page)).toHaveAttribute("aria-valuetext", /^Design, minute 0\. Design phase started/);
  await expect(components(page)).toHaveCount(1);
  while (!(await timeline(page).getAttribute("aria-valuetext"))?.includes("Added API"))
    await page.keyboard.press("ArrowRight");
  await expect.poll(() => utilization(page, "API")).toBe(earlierUtilization);
  await page.keyboard.press("n");
  await page.keyboard.insertText("? Why forty");
  await page.keyboard.press("Enter");
  await expectAccessible(page, "the review");

  await pressButton(page, "Open snapshot as new design");
  await expect(designName(page)).toHaveValue("URL shortener, minute 0");
  await expect(components(page)).toHaveCount(2);
  await page.goto("/#/practice");
  await expect(region(page, "Your interviews")).toContainText(/Diagram \d+ of \d+/);
  await expect(region(page, "Suggested question")).toContainText(/(?:You missed|Your design didn't handle) .* in /);
  await region(page, "Your interviews").getByRole("link").press("Enter");
  await waitForScores(page);
  await expect(components(page)).toHaveCount(3);
  await pressButton(page, /Why forty/);
  await expect(components(page)).toHaveCount(2);
  await timeline(page).press("Space");
  await expect(components(page)).toHaveCount(3);
});

test("the reference solution meets its last condition after its database gets more shards", async ({ page }) => {
  // The recording is a version 1 fixture, so its question keeps the original wording.
  await openRecording(page, recordingText.replace('"level":"senior"', '"level":"staff"'));
  await pressButton(page, "Menu");
  await page.getByRole("menuitem", { name: "Start from reference solution" }).press("Enter");
  await page.getByRole("tab", { name: "Checks" }).click();
  await page.getByText(/^Conditions met/).press("Enter");
  await expect(button(page, /^Not met/)).toHaveText([/The whole cache is lost/]);
  await pressButton(page, /^Not met: The whole cache is lost/);
  await pressButton(page, "Show on canvas");
  await expect.poll(() => utilization(page, "Links DB")).toBeGreaterThan(100);
  await quickAdd(page, '"Links DB" (16 shards)');
  await expect(button(page, /^Met: The whole cache is lost/)).toBeVisible();
});

test("a report and a custom question open from files, and a corrupt recording is rejected", async ({ page }) => {
  await openRecording(page);

  await test.step("the report has diagrams but no private notes, and reopens as a design on request", async () => {
    await pressButton(page, "Export");
    await expectAccessible(page, "the export dialog", "dialog");
    const exportText = async (name: string) =>
      (await captureDownload(page, () => pressButton(page, name))).bytes.toString();
    const [html, markdown] = [await exportText("HTML"), await exportText("Markdown")];
    expect([html.match(/<figure/g)?.length, markdown.match(/```mermaid/g)?.length]).toEqual([4, 4]);
    for (const text of [html, markdown])
      expect(text).toMatch(/Scope \d of \d · Estimates.*Next steps.*Reference design/s);
    for (const text of [html.replace(/<\/?span[^>]*>/g, ""), markdown])
      expect(text).toMatch(/Handles 38,200\sreq\/s .* is the first limit, at 1\.8× this load/);
    expect(html + markdown + (await exportText("Download recording"))).not.toContain("Guessed at the cache");
    expect(readFromSvg(html)).toBeNull();
    await page.getByRole("switch", { name: "Include editable design" }).press("Space");
    const editable = await exportText("HTML");
    await page.keyboard.press("Escape");
    await dropFile(page, "Short links.html", editable);
    await expect(designName(page)).toHaveValue("Short links");
    await expect(componentNode(page, "Click counter")).toBeVisible();
  });

  await test.step("a custom question opens from a file, and a corrupt recording reports the path of its error", async () => {
    await dropFile(page, "broken.json", recordingText.replace('"topic":"load"', '"topic":"lode"'));
    await expect(page.getByRole("dialog")).toContainText("$.events[2].topic");
    await page.keyboard.press("Escape");
    const chat = readFileSync(
      new URL("../../src/features/interview/model/questions/chat.question.json", import.meta.url),
      "utf8",
    );
    await dropFile(page, "ours.question.json", JSON.stringify({ ...JSON.parse(chat), title: "Our own chat" }));
    await pressButton(page.getByRole("dialog"), "Start");
    await expect(designName(page)).toHaveValue("Our own chat");
  });
});

test("importing a backup restores a running interview and a goal, and a second import adds nothing", async ({
  page,
  browser,
  baseURL,
}) => {
  await page.clock.install();
  await startInterview(page);
  await goToPhase(page, "Design");
  await page.clock.fastForward("06:10");
  await quickAdd(page, "Browsers -> api");
  await pressButton(page, "All designs");
  await pressButton(page, /^Blank canvas/);
  await expect(designName(page)).toHaveValue("Untitled design");
  await quickAdd(page, "fans 1k/s -> api");
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(0);
  await runCommandWhenAnalyzed(page, "Set a goal");
  await pressButton(region(page, "Goal"), "Add");
  await pressButton(page, "All designs");
  await page.getByRole("link", { name: "Practice" }).click();
  const { name, bytes } = await captureDownload(page, () => clickMenuItem(page, "Back up all designs"));
  await expect(page.getByText("Saved a backup of 2 designs, 1 interview, and 1 goal.").first()).toBeVisible();
  const other = await browser.newPage({ baseURL: baseURL ?? "" });
  await other.goto("/");
  await expect(button(other, /^Blank canvas/)).toBeVisible();
  await dropFile(other, name, bytes);
  await expect(other.getByText("Added 2 designs, 1 interview, and 1 goal.").first()).toBeVisible();
  await dropFile(other, name, bytes);
  await expect(other.getByText(/^Added nothing/).first()).toBeVisible();
  await other.getByRole("link", { name: "Open API" }).click();
  await expect(region(other, "Goal")).toContainText("The design handles 10× peak load");
  await pressButton(other, "All designs");
  await other.getByRole("link", { name: "Practice" }).click();
  await region(other, "Your interviews").getByRole("link", { name: "Resume" }).click();
  await expect(currentPhase(other)).toHaveText("Design");
  await expect(other.getByTitle("Pause timer")).toHaveText(/^38:/);
  await finishInterview(other);
  await expect(region(other, "Results")).toBeVisible();

  await test.step("a later backup finishes the interview in the first browser", async () => {
    await pressButton(other, "All designs");
    await expect(button(other, /^Blank canvas/)).toBeVisible();
    const later = await captureDownload(other, () => clickMenuItem(other, "Back up all designs"));
    await dropFile(page, later.name, later.bytes);
    // Confirming the routes changed the interview's design, so it's restored as a copy.
    await expect(page.getByText(/^Added 1 design and 1 interview, skipped 1/).first()).toBeVisible();
    await pressButton(page, "Done");
    await expect(region(page, "Your interviews").getByRole("link", { name: "Resume" })).toHaveCount(0);
    await region(page, "Your interviews").getByRole("link").click();
    await waitForScores(page);
    await expect(componentNode(page, "API")).toBeVisible();
    await expect(page.getByLabel(/^Add a note/)).toBeVisible();
  });
  await other.close();
});

test("if the disk is full, drawing still works and the recording can be downloaded", async ({
  page,
  context,
  baseURL,
}) => {
  await page.goto("/");
  const session = await context.newCDPSession(page);
  const origin = new URL("/", baseURL).href;
  await session.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: 1 });
  await startInterview(page);
  await quickAdd(page, "Browsers -> api");
  const bar = region(page, "Interview");
  await expect(bar).toContainText("The recording isn't saved");
  expect((await captureDownload(page, () => pressButton(bar, "Download recording"))).bytes.toString()).toContain(
    "Added API",
  );
  await session.send("Storage.overrideQuotaForOrigin", { origin });
  await expect(bar).not.toContainText("The recording isn't saved");
});

test.describe(() => {
  test.use({ expectedFaults: /crash/i });
  test("an interview resumes at the same minute with its saved design after a crash", async ({ page, context }) => {
    await page.clock.install();
    await startInterview(page);
    await goToPhase(page, "Design");
    await page.clock.fastForward("06:10");
    await quickAdd(page, "Browsers -> api -> postgres");
    await expect.poll(async () => (await storedDesigns(page))[0]?.nodeCount).toBe(3);
    const [url, crashed] = [page.url(), page.waitForEvent("crash")];
    void (await context.newCDPSession(page)).send("Page.crash").catch(() => {});
    await crashed;
    const reopened = await context.newPage();
    await reopened.goto(url);
    await expect(currentPhase(reopened)).toHaveText("Design");
    await expect(reopened.getByTitle("Pause timer")).toHaveText(/^38:/);
    await finishInterview(reopened);
    await waitForScores(reopened);
    await timeline(reopened).press("ArrowLeft");
    await expect(timeline(reopened)).toHaveAttribute("aria-valuetext", /^Design, minute 6\./);
    await expect(components(reopened)).toHaveCount(3);
  });
});

const longTimeout = { timeout: 60_000 };

async function writeNote(page: Page, id: string, text: string): Promise<void> {
  await page.locator(`[data-id=scope-${id}]`).dblclick();
  await page.getByRole("textbox", { name: "Edit text" }).fill(text);
  await page.keyboard.press("Escape");
}

async function explain(page: Page, prose: string, approach: string): Promise<void> {
  await answerTopic(page, "photo-sharing", prose, approach);
  await tickEveryPoint(page);
}

async function predict(page: Page, outcome: string | RegExp): Promise<void> {
  await pressButton(page, outcome);
  await expect(conversation(page).getByRole("status")).toContainText(/handles this|Fix it/, longTimeout);
}

const moveOn = (page: Page): Promise<void> => pressButton(page, /^(?:Move on|Continue)$/);

/** Opens the review, and returns the fraction that passed in each area. */
async function readScores(page: Page): Promise<Record<string, number>> {
  await pressButton(page, "See my review");
  const scores: Record<string, number> = {};
  for (const area of ["Scope", "Estimates", "Failures", "Follow-ups"]) {
    const [met, total] = (await areaScore(page, area).innerText()).split(" of ");
    scores[area] = Number(met) / Number(total);
  }
  return scores;
}

/** Both attempts draw this sound diagram, which has an unscored risk. */
async function drawPhotoSharing(page: Page): Promise<void> {
  await pressButton(page, "Start designing");
  await quickAdd(page, "Users -> Load balancer -> Backend -> Redis, Cassandra, S3, Kafka");
  await quickAdd(page, "Kafka -> Worker -> S3");
  await quickAdd(page, "Users -> CDN -> S3");
  await confirmRoutes(page);
  await pressButton(page, "From a cached copy of its metadata");
}

async function bluff(page: Page): Promise<void> {
  await writeNote(page, "estimates", "Photo views per upload: 2");
  await writeNote(page, "entities", "User: password, name");
  await writeNote(page, "api", "POST /api");
  await drawPhotoSharing(page);
  await explain(page, "Cassandra is web scale so it needs no partitioning", "Something else");
  await predict(page, /too slowly/);
  await moveOn(page);
  await explain(page, "I do not know.", "Something else");
  await predict(page, /too slowly/);
  await moveOn(page);
  await explain(page, "Profiles expire quickly.", "Short TTL on profiles");
}

/** A second attempt gets other failures, and starts with the topic that had no explanation. */
async function attemptCarefully(page: Page): Promise<void> {
  for (const question of ["How much traffic is there?", "How long do we keep photos?", "Where are the users?"])
    await send(page, question);
  await writeNote(page, "estimates", "Photo views per upload: 80\nPeak upload bytes per second: 500 * 2 MB");
  await writeNote(page, "entities", "User: userId, name\nPhoto: photoId, userId, url");
  await drawPhotoSharing(page);
  await explain(page, "Resize each photo once, and serve it from a CDN.", "CDN with pregenerated sizes");
  await predict(page, /^It keeps working/);
  await moveOn(page);
  await explain(page, "Hash the photo ID, so that new photos spread evenly.", "Shard by photo ID");
  await predict(page, /^It keeps working/);
  await moveOn(page);
  await explain(page, "Delete the cached profile after the write.", "Invalidate the cached profile on upload");
}

test("a bluff scores below a careful attempt in every area that it skipped or faked", async ({ page }) => {
  test.slow();
  await startInterview(page, "Photo sharing", "Senior");
  await bluff(page);
  const bluffed = await readScores(page);
  await expect(region(page, "Results")).toContainText("Explanations weren't scored");
  await expect(page.locator("body")).not.toContainText(/\b(?:junior|mid|senior|staff)\b/i);

  const nextSteps = region(page, "Next steps");
  await pressButton(nextSteps, /^Show all/);
  for (const gap of [
    /without asking “How much traffic.*“How much data.*“Where are the users/,
    /Photo views per upload: Your estimate comes to 2 \(40× too low\)/,
    "Your entities have nothing like Photo",
    "Redis goes down",
    "You chose “Something else”",
    "You said that you didn't know",
  ])
    await expect(nextSteps).toContainText(gap);
  await expect(nextSteps).not.toContainText("can get out of sync");

  await pressButton(page, "Practice again");
  await attemptCarefully(page);
  const careful = await readScores(page);
  for (const [area, score] of Object.entries(careful)) expect(bluffed[area], area).toBeLessThan(score);
  await expect(region(page, "Since your last attempt")).toContainText(/Improved.*Ask about load/, longTimeout);
  await page.goto("./#/practice");
  await pressButton(region(page, "Suggested question"), "Start interview");
  await expect(currentPhase(page)).toHaveText("Scope");
});

test("a route that's corrected in the review is scored again", async ({ page }) => {
  await startInterview(page);
  await goToPhase(page, "Design");
  await quickAdd(page, "Browsers -> lb -> api -> dynamodb, cassandra");
  await confirmRoutes(page);
  await quickAdd(page, "api -> link cache: on write");
  await finishInterview(page);

  const diagram = page.getByRole("group", { name: "Diagram" });
  await diagram.locator("summary").press("Enter");
  await pressButton(diagram, /^Not .*served from a cache/);
  await pressButton(diagram, "Correct a route or role");
  const route = page.getByRole("group", { name: "Route of “Follow a link”" });
  await route.getByRole("checkbox", { name: "API → Link cache" }).press("Space");
  await route.getByRole("checkbox", { name: "API → Cassandra" }).uncheck();
  await route.getByRole("checkbox", { name: "API → DynamoDB" }).check();
  await page.getByLabel("Where do the links live?").selectOption({ label: "DynamoDB" });
  await pressButton(page, "Save and score again");
  await expect(button(diagram, /^Met: .*served from a cache/)).toBeVisible({ timeout: 30_000 });
  await expect(diagram).toContainText("only some requests reach DynamoDB");
  await expect(button(diagram, "Correct a route or role")).toBeFocused();
  await page.reload();
  await expect(region(page, "Results")).toContainText(
    /corrected the route of “Follow a link”.*Link cache.*"link[^"]*": DynamoDB/,
    { timeout: 30_000 },
  );
});
