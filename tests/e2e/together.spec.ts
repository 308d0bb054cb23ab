import type { Page } from "@playwright/test";
import { expectNoBarriers } from "./support/barriers.ts";
import { designName, openTemplate, part, renameDesign, savedSign, storedDesigns } from "./support/editor.ts";
import { beginInterview, button, chooseQuestion, drawLine, press } from "./support/interview.ts";
import { collectFaults, expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 180_000 });
// These tests drop the network connection on purpose.
test.use({ expectedFaults: /Failed to load resource.*\/rooms\//, reducedMotion: "reduce" });

const patient = { timeout: 40_000 };
const people = (page: Page) => page.getByRole("dialog", { name: "Participants" });

async function allow(page: Page, name: string, right: string): Promise<void> {
  await press(page, "Participants");
  await people(page).getByLabel(`Access for ${name}`).selectOption(right);
  await page.keyboard.press("Escape");
}

const viewOf = (page: Page) => page.locator(".react-flow__viewport").getAttribute("style");

test("two users edit one design from separate browsers", async ({ page: firstTab, context, browser, faults }) => {
  let ada = firstTab;
  const other = await browser.newContext({ reducedMotion: "reduce" });
  await collectFaults(other, faults);
  const ben = await other.newPage();
  await openTemplate(ada);
  await press(ada, "Share");
  await ada.getByRole("tab", { name: /^Collaborate/ }).click();
  await ada.getByLabel("Your name").fill("Ada");
  await button(ada, "Open room").click();
  const link = await ada.getByLabel("Room link").inputValue();
  await ada.keyboard.press("Escape");

  await test.step("the link opens an invitation, and the key is removed from the URL", async () => {
    await ben.goto(link);
    await expect(ben.getByRole("heading", { name: "Ada invited you to a design" })).toBeVisible(patient);
    await expect(ben).toHaveURL(/#\/together\/[\w-]{22}$/);
    await expectNoBarriers(ben, "the invitation");
    await ben.getByLabel("Your name").fill("Ben");
    await ben.keyboard.press("Enter");
    await expect(designName(ben)).toHaveValue("URL shortener", patient);
  });

  await test.step("participants see each other's pointer, selection, and viewport", async () => {
    await part(ben, "Redirect API").click();
    // A pointer move right after joining can be missed, and only the next move sends a position.
    await expect(async () => {
      await part(ben, "Redirect API").hover();
      await expect(ada.locator("[data-pointer]")).toHaveText("Ben", { timeout: 2000 });
    }).toPass(patient);
    await expect(ada.locator("[data-outline]")).toHaveText("Ben");
    await ben.keyboard.press("Escape");
    await press(ada, "Participants");
    await expectNoBarriers(ada, "the participant list", '[role="dialog"]');
    await press(ada, "Follow Ben");
    await ada.keyboard.press("Escape");
    const before = await viewOf(ada);
    await ben.keyboard.press("Control+-");
    await expect.poll(() => viewOf(ada)).not.toBe(before);
    await press(ada, "Stop following Ben");
  });

  await test.step("both users edit, and undo reverts only the user's own change", async () => {
    await drawLine(ben, "Thumbnails: service");
    await expect(part(ada, "Thumbnails")).toBeAttached();
    await renameDesign(ada, "Short links");
    await expect(designName(ben)).toHaveValue("Short links");
    await ben.getByRole("button", { name: /^Undo/ }).first().click();
    await expect(part(ada, "Thumbnails")).toHaveCount(0);
    await expect(designName(ada)).toHaveValue("Short links");
  });

  await test.step("edits made while the host is offline sync when the host returns", async () => {
    await expect(savedSign(ada)).toBeVisible();
    const address = ada.url();
    await ada.close();
    await expect(ben.getByText("Ada is offline.")).toBeVisible(patient);
    await renameDesign(ben, "Links of Ben");
    await expect(ben.getByText(/waiting to be sent/)).toBeVisible();
    await ben.evaluate(() => location.assign("#/"));
    await expect(ben.getByRole("alertdialog", { name: "Leave with 1 unsent change?" })).toBeVisible();
    await press(ben, "Stay");
    ada = await context.newPage();
    await ada.goto(address);
    await expect(designName(ada)).toHaveValue("Links of Ben", patient);
    await expect(ben.getByText("Ada is offline.")).toHaveCount(0);
  });

  await test.step("the room's key stays out of the stored design", async () => {
    const key = await ada.evaluate(() => {
      const name = Object.keys(localStorage).find((each) => each.startsWith("plimsoll.room ")) ?? "";
      return JSON.parse(localStorage.getItem(name) ?? "").ticket.key;
    });
    expect(link).toContain(key);
    expect(JSON.stringify(await storedDesigns(ada))).not.toContain(key);
  });

  await test.step("revoking access applies immediately, and a guest can save a copy after the room closes", async () => {
    await allow(ada, "Ben", "Can view");
    await expect(ben.getByRole("toolbar", { name: "Tools" })).toHaveCount(0);
    await press(ada, "Participants");
    await press(people(ada), "Manage room");
    await press(ada, "Close room");
    await expect(ben.getByText(/^The room is closed\. /)).toBeVisible();
    await press(ben, "Save a copy");
    await expect(button(ben, "Open")).toBeVisible();
    const texts = async (page: Page) => (await storedDesigns(page)).map(({ text }) => text);
    await expect(async () => expect(await texts(ben)).toEqual(await texts(ada))).toPass();
  });
  await other.close();
});

async function inTwoWindows(page: Page): Promise<readonly [Page, Page]> {
  await beginInterview(page);
  await press(page, "Invite");
  const opening = page.context().waitForEvent("page");
  await press(page, "Open interviewer console");
  const desk = await opening;
  await page.keyboard.press("Escape");
  return [page, desk];
}

async function inARoom(desk: Page, page: Page): Promise<readonly [Page, Page]> {
  await chooseQuestion(desk);
  await press(desk, "Interview someone");
  await button(desk, "Start and invite by link").click();
  await desk.getByLabel("Your name").fill("Kim");
  await button(desk, "Open room").click();
  await page.goto(await desk.getByLabel("Candidate link").inputValue());
  await desk.keyboard.press("Escape");
  await page.getByLabel("Your name").fill("Noor", patient);
  await page.keyboard.press("Enter");
  return [page, desk];
}

for (const [where, name] of [
  ["in a second window", "Interviewer"],
  ["in a room", "Kim"],
] as const) {
  test(`an interviewer ${where} can point, and can edit only with permission`, async ({
    page: first,
    browser,
    faults,
  }) => {
    const other = await browser.newContext();
    await collectFaults(other, faults);
    const [page, desk] = await (name === "Kim" ? inARoom(first, await other.newPage()) : inTwoWindows(first));
    await expect(button(page, "Participants")).toBeVisible(patient);
    await drawLine(page, "Browsers -> api");
    await part(desk, "API").click();
    await desk.keyboard.press("Delete");
    await expect(desk.getByText("This design is read-only.")).toBeVisible();
    await expect(page.locator("[data-outline], [data-pointer]")).toHaveCount(0);
    await press(desk, "Show my pointer and selection");
    await expect(page.locator("[data-outline]")).toHaveText(name);

    await allow(page, name, "Can edit");
    await expect(desk.getByRole("toolbar", { name: "Tools" })).toBeVisible();
    await drawLine(desk, "API -> Ledger");
    // The new component may be outside the candidate's viewport.
    await expect(page.getByRole("link", { name: /^Ledger, / })).toBeAttached(patient);
    await allow(page, name, "Can point");
    await expect(desk.getByRole("toolbar", { name: "Tools" })).toHaveCount(0);
    await expect(part(desk, "Ledger")).toBeAttached();
    await other.close();
  });
}
