import { readFileSync } from "node:fs";
import type { Page } from "@playwright/test";
import { expectNoBarriers } from "./support/barriers.ts";
import { designName, downloaded, dropFile, part, storedDesigns, utilization } from "./support/editor.ts";
import { beginInterview, button, clock, drawLine, finish, goToPhase, press, region } from "./support/interview.ts";
import { judged, openRecording, recordingText, timeline } from "./support/review.ts";
import { expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 120_000 });
const parts = (page: Page) => page.locator(".react-flow__node-component");

test("an interview replays by keyboard with the metrics of each moment", async ({ page }) => {
  await beginInterview(page);
  await goToPhase(page, "Estimate");
  await goToPhase(page, "Design");
  await page.keyboard.press("Shift+R");
  await drawLine(page, "Browsers -> api x40");
  await expect.poll(() => utilization(page, "API")).toBeGreaterThan(0);
  const then = await utilization(page, "API");
  await drawLine(page, "api x80 -> postgres");
  await expect.poll(() => utilization(page, "API")).toBeLessThan(then);
  await finish(page);
  await judged(page);
  await expect(timeline(page)).toBeFocused();
  await expect(parts(page)).toHaveCount(3);

  await page.keyboard.press("Home");
  await page.keyboard.press("]");
  await page.keyboard.press("]");
  await expect(timeline(page)).toHaveAttribute("aria-valuetext", /^Design, minute 0\. Design phase started/);
  await expect(parts(page)).toHaveCount(1);
  while (!(await timeline(page).getAttribute("aria-valuetext"))?.includes("Added API"))
    await page.keyboard.press("ArrowRight");
  await expect.poll(() => utilization(page, "API")).toBe(then);
  await page.keyboard.press("n");
  await page.keyboard.insertText("? Why forty");
  await page.keyboard.press("Enter");
  await press(page, /^Communication no suggested score/);
  await page.getByRole("radio", { name: /^2\. Follows/ }).press("Space");
  await expectNoBarriers(page, "the review");

  await press(page, "Open snapshot as new design");
  await expect(designName(page)).toHaveValue("URL shortener, minute 0");
  await expect(parts(page)).toHaveCount(2);
  await press(page, "All designs");
  await region(page, "Your interviews").getByRole("link").press("Enter");
  await expect(button(page, /^Communication scored 2 of 4/)).toBeVisible();
  await expect(parts(page)).toHaveCount(3);
  await press(page, /Why forty/);
  await expect(parts(page)).toHaveCount(2);
  await timeline(page).press("Space");
  await expect(parts(page)).toHaveCount(3);
});

test("the reference solution meets its last condition after its shards are scaled up", { tag: "@prove" }, async ({
  page,
}) => {
  // The recording is a version 1 fixture, so its question keeps the original wording.
  await openRecording(page, recordingText.replace('"level":"senior"', '"level":"staff"'));
  await press(page, "Menu");
  await page.getByRole("menuitem", { name: "Start from reference solution" }).press("Enter");
  await page.getByText(/^Conditions met/).press("Enter");
  await expect(button(page, /^Not met/)).toHaveText([/The whole cache is lost/]);
  await press(page, /^Not met: The whole cache is lost/);
  await press(page, "Show on canvas");
  await expect.poll(() => utilization(page, "Links 1 of 4")).toBeGreaterThan(100);
  await drawLine(page, [1, 2, 3, 4].map((shard) => `"Links ${shard} of 4" x4`).join(", "));
  await expect(button(page, /^Met: The whole cache is lost/)).toBeVisible();
});

test("the report has diagrams but no private notes, and reopens as a design", async ({ page }) => {
  await openRecording(page);
  await press(page, "Export");
  await expectNoBarriers(page, "the export dialog", "dialog");
  const textOf = async (name: string) => (await downloaded(page, () => press(page, name))).bytes.toString();
  const [html, markdown] = [await textOf("HTML"), await textOf("Markdown")];
  expect([html.match(/<figure/g)?.length, markdown.match(/```mermaid/g)?.length]).toEqual([7, 7]);
  for (const text of [html, markdown]) expect(text).toMatch(/Load limit: 1\.\d+× peak/);
  expect(html + markdown + (await textOf("Download recording"))).not.toContain("Guessed at the cache");
  await page.keyboard.press("Escape");
  await dropFile(page, "Short links.html", html);
  await expect(designName(page)).toHaveValue("Short links");
  await expect(part(page, "Click counter")).toBeVisible();
});

test("importing a backup restores an interview in another browser, and a second import adds nothing", async ({
  page,
  browser,
  baseURL,
}) => {
  await beginInterview(page);
  await drawLine(page, "Browsers -> api");
  await finish(page);
  await press(page, "All designs");
  const { name, bytes } = await downloaded(page, () => press(page, "Back up all designs"));
  await expect(page.getByText("Saved a backup of 1 design and 1 interview.").first()).toBeVisible();
  const other = await browser.newPage({ baseURL: baseURL ?? "" });
  await other.goto("/");
  await expect(button(other, "New design")).toBeVisible();
  await dropFile(other, name, bytes);
  await expect(other.getByText("Added 1 design and 1 interview.").first()).toBeVisible();
  await dropFile(other, name, bytes);
  await expect(other.getByText(/^Added nothing/).first()).toBeVisible();
  await region(other, "Your interviews").getByRole("link").click();
  await expect(part(other, "API")).toBeVisible();
  await expect(other.getByLabel(/^Add a note/)).toBeVisible();
  await other.close();
});

test("a custom question opens from a file, and a corrupt recording reports the path of its error", async ({ page }) => {
  await page.goto("/");
  await expect(button(page, "New design")).toBeVisible();
  await dropFile(page, "broken.json", recordingText.replace('"topic":"load"', '"topic":"lode"'));
  await expect(page.getByRole("dialog")).toContainText("$.events[2].topic");
  await page.keyboard.press("Escape");
  const chat = readFileSync(
    new URL("../../src/features/interview/model/questions/chat.question.json", import.meta.url),
    "utf8",
  );
  await dropFile(page, "ours.question.json", JSON.stringify({ ...JSON.parse(chat), title: "Our own chat" }));
  await press(page.getByRole("dialog"), "Start");
  await expect(designName(page)).toHaveValue("Our own chat");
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
  await beginInterview(page);
  await drawLine(page, "Browsers -> api");
  const bar = region(page, "Interview");
  await expect(bar).toContainText("The recording isn't saved");
  expect((await downloaded(page, () => press(bar, "Download recording"))).bytes.toString()).toContain("Added API");
  await session.send("Storage.overrideQuotaForOrigin", { origin });
  await expect(bar).not.toContainText("The recording isn't saved");
});

test.describe(() => {
  test.use({ expectedFaults: /crash/i });
  test("an interview resumes at the same minute with its saved design after a crash", async ({ page, context }) => {
    await page.clock.install();
    await beginInterview(page);
    await goToPhase(page, "Design");
    await page.clock.fastForward("06:10");
    await drawLine(page, "Browsers -> api -> postgres");
    await expect.poll(async () => (await storedDesigns(page))[0]?.nodeCount).toBe(3);
    const [address, crashed] = [page.url(), page.waitForEvent("crash")];
    void (await context.newCDPSession(page)).send("Page.crash").catch(() => {});
    await crashed;
    const again = await context.newPage();
    await again.goto(address);
    await expect(clock(again)).toHaveText("Design · 6 of 13 min");
    await finish(again);
    await timeline(again).press("ArrowLeft");
    await expect(timeline(again)).toHaveAttribute("aria-valuetext", /^Design, minute 6\./);
    await expect(parts(again)).toHaveCount(3);
  });
});
