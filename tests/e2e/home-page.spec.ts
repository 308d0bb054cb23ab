import type { Locator } from "@playwright/test";
import {
  captureDownload,
  componentNode,
  designName,
  openHome,
  openTemplate,
  renameDesign,
  runCommand,
  runCommandWhenAnalyzed,
  savedIndicator,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

/** Clicks where an element is drawn, as a user does, even if another element receives the click. */
function clickOver(target: Locator, button: "left" | "middle" = "left"): Promise<void> {
  return target.click({ force: true, button });
}

test("the home page reopens the last design, shows its max throughput, and starts a new design from quick add", async ({
  page,
}) => {
  await openTemplate(page);
  await page.getByRole("button", { name: "All designs" }).click();
  const card = page.getByRole("listitem").filter({ has: page.getByRole("link", { name: "Open URL shortener" }) });
  await expect(card).toContainText(/Max throughput:? [\d,]+\sreq\/s/u, { timeout: 30_000 });
  await expect(card.getByRole("link")).toHaveCount(1);
  await clickOver(card.getByText(/^Saved /), "middle");
  // Playwright sometimes misses a background tab or its first navigation, so ask the browser.
  const cdp = await page.context().newCDPSession(page);
  const { browserContextId } = (await cdp.send("Target.getTargetInfo")).targetInfo;
  const findNewTab = async () =>
    (await cdp.send("Target.getTargets")).targetInfos.find(
      (target) => target.browserContextId === browserContextId && target.url.includes("#/design/"),
    );
  await expect.poll(findNewTab).toBeDefined();
  await cdp.send("Target.closeTarget", { targetId: (await findNewTab())?.targetId ?? "" });
  await expect(card).toBeVisible();
  await card.getByRole("button", { name: /^More actions/ }).click();
  await page.getByRole("menuitem", { name: "Rename" }).click();
  await expect(card.getByRole("textbox")).toBeFocused();
  await clickOver(card.getByText(/^Saved /));
  await clickOver(card.getByRole("heading", { name: "URL shortener" }));
  await expect(designName(page)).toHaveValue("URL shortener");

  await page.getByRole("button", { name: "All designs" }).click();
  await page.getByRole("textbox", { name: /^Type components/ }).fill("fans 1k/s -> api -> redis");
  await page.keyboard.press("Enter");
  await expect(componentNode(page, "Fans")).toBeVisible();
  await expect(componentNode(page, "Redis")).toBeVisible();
  await expect(savedIndicator(page)).toBeVisible();
  await page.getByRole("button", { name: "All designs" }).click();
  await expect(page.getByRole("link", { name: /^Open / })).toHaveCount(2);
});

test("an unnamed design has the name of its contents in the editor, in exports, and on the home page", async ({
  page,
}) => {
  const name = "Shop API and Redis";
  const goHome = () => page.getByRole("button", { name: "All designs" }).click();
  await openHome(page);
  await page.getByRole("textbox", { name: /^Type components/ }).fill("users 1k/s -> shop api -> redis");
  await page.keyboard.press("Enter");
  await expect(designName(page)).toHaveValue(name);
  await designName(page).click();
  await page.keyboard.type("Shop\n");
  await expect(page).toHaveTitle("Shop – Plimsoll");
  await renameDesign(page, "");
  await expect(page).toHaveTitle(`${name} – Plimsoll`);
  await expect(componentNode(page, "Redis")).toHaveAccessibleName(/per second/);
  const svg = await captureDownload(page, () => runCommand(page, "Export as SVG"));
  expect(svg.name).toBe(`${name}.svg`);
  expect(svg.bytes.toString()).toContain(`>${name}<`);
  const report = await captureDownload(page, () => runCommandWhenAnalyzed(page, "Export report as Markdown"));
  expect(report.name).toBe(`${name}.md`);
  expect(report.bytes.toString()).not.toContain("Untitled");

  await goHome();
  await page.getByRole("button", { name: /^Blank canvas/ }).click();
  await expect(designName(page)).toHaveValue("Untitled design");
  await goHome();
  await expect(page.getByRole("link", { name: "All 2 designs" })).toBeVisible();
  await expect(page.getByRole("link", { name: /^Open / })).toHaveAccessibleName(`Open ${name}`);
});

test("the home page opens templates from the command palette, sorts designs, and opens a question", async ({
  page,
}) => {
  const names = page.getByRole("link", { name: /^Open / });
  const open = async (query: string, name: string) => {
    await page.keyboard.press(query === "chat" ? "/" : "Control+k");
    await page.keyboard.type(query);
    await page.keyboard.press("Enter");
    await expect(designName(page)).toHaveValue(name);
    await expect(savedIndicator(page)).toBeVisible();
    await page.getByRole("button", { name: "All designs" }).click();
    await expect(page.getByRole("heading", { name: "Recent designs" })).toBeAttached();
  };
  await page.goto("/");
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  await expect(page.getByRole("main").getByRole("button")).toHaveCount(7);
  await open("retry storm", "Lesson: retry storm");
  await open("cache stampede", "Lesson: cache stampede");
  await open("chat", "Chat application");
  await open("url short", "URL shortener");
  await open("notification", "Notification system");
  const listedNames = () =>
    names.evaluateAll((links) => links.map((link) => link.getAttribute("aria-label")?.slice(5)));
  expect(await listedNames()).toEqual([
    "Notification system",
    "URL shortener",
    "Chat application",
    "Lesson: cache stampede",
  ]);
  await page.getByRole("link", { name: "All 5 designs" }).click();
  await expect(page.getByRole("heading", { name: "Your designs" })).toBeFocused();
  await page.getByRole("button", { name: "Sorted by: Last modified" }).click();
  await page.getByRole("menuitemcheckbox", { name: "Name" }).click();
  expect(await listedNames()).toEqual([
    "Chat application",
    "Lesson: cache stampede",
    "Lesson: retry storm",
    "Notification system",
    "URL shortener",
  ]);
  await page.getByRole("searchbox", { name: "Search designs" }).fill("storm");
  await expect(names).toHaveCount(1);
  await page.getByRole("link", { name: "Home" }).click();
  await page.getByRole("link", { name: "Practice" }).click();

  const question = page.getByRole("listitem").filter({ has: page.getByRole("link", { name: /^Options for/ }) });
  await clickOver(question.first().locator("strong"));
  await expect(page.getByRole("dialog")).toBeVisible();
});

test("the Practice page starts a failure drill or a goal on the user's own design", async ({ page }) => {
  await openTemplate(page);
  async function start(name: string): Promise<void> {
    await page.goto("/#/practice");
    await page.getByRole("tab", { name: "Five-minute practice" }).click();
    await page.getByRole("button", { name }).click();
  }
  await start("Start failure drill");
  const question = page.getByRole("dialog", { name: "Failure drill" }).getByRole("heading", { level: 3 });
  // This includes starting the workers and solving every outage.
  await expect(question).toBeVisible({ timeout: 45_000 });
  await start("Set a goal");
  await expect(page.getByRole("region", { name: "Goal" }).getByLabel("Condition", { exact: true })).toBeVisible();
});
