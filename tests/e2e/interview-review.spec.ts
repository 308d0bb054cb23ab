import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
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
  button,
  confirmRoutes,
  currentPhase,
  finishInterview,
  goToPhase,
  pressButton,
  quickAdd,
  region,
  revealMetrics,
  startInterview,
} from "./support/interview.ts";
import { openRecording, recordingText, showView, timeline, waitForScores } from "./support/interview-review.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 120_000 });
const components = (page: Page) => page.locator(".react-flow__node-component");

test("a review shows the level, next steps, and reference, and replays by keyboard", async ({ page }) => {
  await startInterview(page);
  await goToPhase(page, "Design");
  await revealMetrics(page);
  await quickAdd(page, "Browsers -> api x40");
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(0);
  const earlierUtilization = await utilization(page, "API");
  await quickAdd(page, "api x80 -> postgres");
  await expect.poll(() => utilization(page, "API")).toBeLessThan(earlierUtilization);
  await finishInterview(page);
  await expect(region(page, "Level reached").getByRole("heading", { level: 2 })).toHaveText(/Junior$/);
  const nextSteps = region(page, "Next steps").getByRole("listitem").getByRole("button");
  await nextSteps.first().press("Enter");
  await expect(region(page, "Final design").locator("[data-outlined]").first()).toBeVisible();
  await page.getByRole("group", { name: "Deep dives" }).getByRole("button").first().press("Enter");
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
  await page.goto("/#/interviews/first,second");
  await expect(region(page, "Your interviews")).toContainText("Reached junior");
  await expect(region(page, "Next question")).toContainText(/Work on \w+ next/);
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

  await test.step("the report has diagrams but no private notes, and reopens as a design", async () => {
    await pressButton(page, "Export");
    await expectAccessible(page, "the export dialog", "dialog");
    const exportText = async (name: string) =>
      (await captureDownload(page, () => pressButton(page, name))).bytes.toString();
    const [html, markdown] = [await exportText("HTML"), await exportText("Markdown")];
    expect([html.match(/<figure/g)?.length, markdown.match(/```mermaid/g)?.length]).toEqual([4, 4]);
    for (const text of [html, markdown]) expect(text).toMatch(/Level reached: Mid.*Next steps.*Reference design/s);
    for (const text of [html.replace(/<\/?span[^>]*>/g, ""), markdown])
      expect(text).toMatch(/Handles 38,200\sreq\/s .* is the first limit, at about 70,000/);
    expect(html + markdown + (await exportText("Download recording"))).not.toContain("Guessed at the cache");
    await page.keyboard.press("Escape");
    await dropFile(page, "Short links.html", html);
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
  await other.getByRole("link", { name: "Open Untitled design" }).click();
  await expect(region(other, "Goal")).toContainText("The design handles 10× peak load");
  await pressButton(other, "All designs");
  await other.getByRole("link", { name: "Practice" }).click();
  await region(other, "Your interviews").getByRole("link", { name: "Resume" }).click();
  await expect(currentPhase(other)).toHaveText("Design");
  await expect(other.getByTitle("Pause timer")).toHaveText(/^38:/);
  await finishInterview(other);
  await expect(region(other, "Level reached")).toBeVisible();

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

test("a second attempt shows what changed, and leads to the next question", async ({ page }) => {
  async function attempt(sketch: string): Promise<void> {
    await goToPhase(page, "Design");
    await quickAdd(page, sketch);
    await finishInterview(page);
  }
  await startInterview(page);
  await attempt("Browsers -> lb -> api -> dynamodb");
  await pressButton(page, "Practice again");
  await attempt("Browsers -> lb -> api -> redis, dynamodb");
  await expect(region(page, "Since your last attempt")).toContainText(/Improved.*cache/, { timeout: 30_000 });
  await page.goto("./#/practice");
  await pressButton(region(page, "Your interviews"), /^Start “/);
  await expect(currentPhase(page)).toHaveText("Scope");
});

test("a route that's corrected in the review is scored again", async ({ page }) => {
  await startInterview(page);
  await goToPhase(page, "Design");
  await quickAdd(page, "Browsers -> lb -> api -> dynamodb, cassandra");
  await confirmRoutes(page);
  await quickAdd(page, "api -> redis");
  await finishInterview(page);

  const diagram = page.getByRole("group", { name: "Diagram" });
  await diagram.locator("summary").press("Enter");
  await pressButton(diagram, /^Not .*served from a cache/);
  await pressButton(diagram, "Correct a route or role");
  const route = page.getByRole("group", { name: "Route of Follow a link" });
  await route.getByRole("checkbox", { name: "API → Redis" }).press("Space");
  await route.getByRole("checkbox", { name: "API → Cassandra" }).uncheck();
  await route.getByRole("checkbox", { name: "API → DynamoDB" }).check();
  await page.getByLabel("Which component is your link store?").selectOption({ label: "DynamoDB" });
  await pressButton(page, "Save and score again");
  await expect(button(diagram, /^Met: .*served from a cache/)).toBeVisible({ timeout: 30_000 });
  await expect(diagram).toContainText("only some requests reach DynamoDB");
  await expect(button(diagram, "Correct a route or role")).toBeFocused();
  await page.reload();
  await expect(region(page, "Level reached")).toContainText(
    /corrected the route of "Follow a link".*Redis.*"link store": DynamoDB/,
    { timeout: 30_000 },
  );
});
