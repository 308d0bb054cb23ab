import { inflateRawSync } from "node:zlib";
import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { captureDownload, componentNode, designName, openHome, savedIndicator } from "./support/editor.ts";
import { button, goToPhase, pressButton, startInterview } from "./support/interview.ts";
import { collectPageErrors, expect, test } from "./support/test.ts";

test.describe.configure({ timeout: 120_000 });
test.use({ reducedMotion: "reduce" });

const ticketing = `# Ticketing
fans 4k/s
fans -> cdn -> alb -> gateway
gateway -> events x6, booking
events -> redis 95% hit rate
events -> events db
booking -> orders db (multi-AZ)
booking -> stripe
booking -> seat lock (redis)

journey Buy: writes 60/s p99 < 2s {
  fans -> booking -> stripe: charge
  booking -> orders db: save order
}`;
const shop = "users 1k/s -> shop\nshop -> redis, postgres\n";

const editor = (page: Page): Locator => page.getByRole("textbox", { name: "Design text" });
const guesses = (page: Page): Locator => editor(page).getByRole("button", { name: /^Guess: / });
const cards = (page: Page): Locator => page.locator(".react-flow__node-component");

function readText(content: Element): string {
  const copy = content.cloneNode(true) as Element;
  for (const widget of copy.querySelectorAll("[contenteditable=false]")) widget.remove();
  return [...copy.children].map((line) => line.textContent).join("\n");
}

const expectText = (page: Page, text: string) => expect.poll(() => editor(page).evaluate(readText)).toBe(text);

async function openPane(page: Page): Promise<void> {
  await button(page, "Text").click();
  await expect(editor(page)).toBeFocused();
}

async function openBlank(page: Page): Promise<void> {
  await openHome(page);
  await page.getByRole("button", { name: "Blank canvas" }).click();
  await openPane(page);
}

async function openShop(page: Page): Promise<void> {
  await openBlank(page);
  await page.keyboard.insertText(shop);
  await expect(cards(page)).toHaveCount(4);
}

async function paste(page: Page, text: string): Promise<void> {
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press("Control+v");
}

async function renameOnCanvas(page: Page, name: string, newName: string): Promise<void> {
  await componentNode(page, name).click();
  await page.keyboard.press("F2");
  await page.keyboard.type(`${newName}\n`);
}

test("typed text and the canvas stay in step through a hint, a rename, undo, and a reload", async ({ page }) => {
  await openBlank(page);
  await page.keyboard.type(ticketing.replace(/^ +/gm, "").replace("(redis)", "(redsi)"));
  await button(page, "Use Redis").click();
  await expect(cards(page)).toHaveCount(11);
  await expect(designName(page)).toHaveValue("Ticketing");

  await button(page, "Guess: 90% reads").click();
  await page.keyboard.type("99");
  const accepted = ticketing.replace("4k/s", "4k/s 99% reads").replace("(redis)", "(Redis)");
  await expectText(page, accepted);
  // Two services share the 3,960 reads.
  await expect(page.getByRole("textbox", { name: "Rate of Reads to Booking (guessed)" })).toHaveValue("1,980");

  await renameOnCanvas(page, "Booking", "Checkout");
  const renamed = accepted.replaceAll("booking", "Checkout");
  await expectText(page, renamed);
  await expect(editor(page).locator(".selected")).toHaveCount(6);
  await editor(page).press("Control+z");
  await expectText(page, accepted);
  await expect(componentNode(page, "Booking")).toBeVisible();
  await page.keyboard.press("Control+Shift+Z");
  await expectText(page, renamed);

  await expect(savedIndicator(page)).toBeVisible();
  await page.keyboard.press("Control+End");
  await page.keyboard.insertText(" # just typed");
  await page.reload();
  await editor(page).waitFor();
  await expectText(page, `${renamed} # just typed`);

  await componentNode(page, "Seat lock").click();
  await page.keyboard.press("Delete");
  const file = String((await captureDownload(page, () => page.keyboard.press("Control+Shift+S"))).bytes);
  await button(page, "Share").click();
  await page.getByRole("tab", { name: /^Link/ }).click();
  const link = await page.getByRole("textbox", { name: "Share link" }).inputValue();
  const linked = String(inflateRawSync(Buffer.from(link.replace(/.*d1\./, ""), "base64url")));
  expect(file).toContain("# just typed");
  expect(linked).not.toContain("just typed");
  for (const sent of [file, linked]) expect(sent).not.toMatch(/seat.lock/i);
});

test("the pane works by keyboard, and its keys don't reach the canvas", async ({ page }) => {
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await openShop(page);
  await expect(componentNode(page, "Shop")).toHaveAccessibleName(/utilization/);
  await press("ArrowUp", "Control+i");
  await expect(componentNode(page, "Shop")).toHaveClass(/selected/);
  await expect(page.getByText(/^Shop: 1,000 req\/s, \d+% util/).first()).toBeVisible();
  await expect(page.getByRole("toolbar", { name: /^Actions for/ })).toHaveCount(0);
  await press("Control+/");
  await expect(cards(page)).toHaveCount(2);
  await press("Control+z");
  await expect(cards(page)).toHaveCount(4);
  // The text follows the canvas after its worker responds.
  await expectText(page, shop);
  await press("Control+x");
  await expect(cards(page)).toHaveCount(2);
  await press("Control+v");
  await expect(cards(page)).toHaveCount(4);
  await expectText(page, shop);

  await press("Control+a");
  await paste(page, "flowchart LR\nA[Browser] --> B[API]");
  await expectText(page, "Browser -> API");
  await expect(cards(page)).toHaveCount(2);
  await press("Control+z");
  await expectText(page, shop);
  await press("Control+a");
  await paste(page, "\u001b[32mweb\u001b[0m -> api\u200b");
  await expectText(page, "web -> api");
  await press("Control+z");
  await expectText(page, shop);
  await paste(page, "a -> b\n".repeat(60_000));
  await expect(page.getByText("Can't paste: The text is too long.").first()).toBeVisible();
  await paste(page, "services:\n  web:\n    image: nginx\n");
  await expect(page.getByRole("dialog")).toContainText("Compose");
  await press("Escape");
  await expect(editor(page)).toBeFocused();
  await expectText(page, shop);

  await press("Control+Home", "Control+.", "Enter");
  await expect.poll(() => editor(page).evaluate(readText)).toContain("90% reads -> shop");
  await press("Control+End");
  await page.keyboard.type("shop -> lock (redsi)");
  await expect(page.getByText(/^Line 3: /)).toBeVisible();
  await press("Control+Home");
  await expectAccessible(page, "the text pane", "aside[aria-label=Text]");
  await press("Tab");
  await expect(button(page, "Use Redis")).toBeFocused();
  await press("F6", "Shift+F6");
  await expect(editor(page)).toBeFocused();
  await press("Control+End");
  await page.keyboard.type(", mailer");
  await page.keyboard.type(" // todo\nA[Web]");
  await expect(page.getByText(/^Line 4: This looks like Mermaid/)).toBeVisible();
  await press("Control+z", "Control+e");
  await expect(page.getByRole("complementary", { name: "Component palette" })).toBeVisible();
  await expect(componentNode(page, "Mailer")).toBeInViewport();
  await renameOnCanvas(page, "PostgreSQL", "Aurora");
  await expect(componentNode(page, "Aurora")).toBeVisible();
});

test("composed text and a changed name apply to the design", async ({ page, context }) => {
  await openShop(page);

  await test.step("text from an input method applies only when it's confirmed", async () => {
    await page.keyboard.type("shop -> ");
    const input = await context.newCDPSession(page);
    await input.send("Input.imeSetComposition", { text: "ちゅうもん", selectionStart: 5, selectionEnd: 5 });
    // This is several times the pause after which typed text applies.
    await page.waitForTimeout(1000);
    await expect(cards(page)).toHaveCount(4);
    await input.send("Input.insertText", { text: "注文" });
    await expect(componentNode(page, "注文")).toBeVisible();
    await expectText(page, `${shop}shop -> 注文`);
  });

  await test.step("a changed name renames every line, or adds a component on request", async () => {
    await page.keyboard.press("Control+a");
    await page.keyboard.insertText(shop);
    await expect(cards(page)).toHaveCount(4);
    await page.keyboard.press("ArrowUp");
    await page.keyboard.type("web");
    await expectText(page, shop.replaceAll("shop", "webshop"));
    await button(page, "Add a new component instead").click();
    await expectText(page, shop.replace("\nshop", "\n+webshop"));
    await expect(cards(page)).toHaveCount(5);
  });
});

test("an interview hides the guesses", async ({ page }) => {
  await startInterview(page);
  await goToPhase(page, "Design");
  await pressButton(page, "Menu");
  await page.getByRole("menuitemcheckbox", { name: /text/i }).click();
  await expect(editor(page)).toBeFocused();
  await page.keyboard.press("Control+End");
  await page.keyboard.insertText(`\n${shop}`);
  await expect(componentNode(page, "Shop")).toBeVisible();
  await expect(guesses(page)).toHaveCount(0);
});

test("one user types while another edits the canvas", async ({ page: ada, browser, faults }) => {
  const other = await browser.newContext({ reducedMotion: "reduce" });
  await collectPageErrors(other, faults);
  const ben = await other.newPage();
  await openShop(ada);
  await pressButton(ada, "Share");
  await ada.getByRole("tab", { name: /^Collaborate/ }).click();
  await ada.getByLabel("Your name").fill("Ada");
  await button(ada, "Open room").click();
  await ben.goto(await ada.getByLabel("Room link").inputValue());
  await ada.keyboard.press("Escape");
  await ben.getByLabel("Your name").fill("Ben");
  await ben.keyboard.press("Enter");
  await openPane(ben);

  const line = "shop  ->  kafka  ->  mailer # receipts";
  await editor(ada).press("Control+End");
  await Promise.all([ada.keyboard.type(line, { delay: 200 }), renameOnCanvas(ben, "Users", "Buyers")]);
  const renamed = shop.replace("users", "Buyers");
  for (const page of [ada, ben]) {
    await expectText(page, renamed + line);
    // Only visible cards are in the DOM, and an edit by another user leaves the view alone.
    if (page === ben) await ben.keyboard.press("Shift+1");
    await expect(cards(page)).toHaveCount(6);
  }
  await ada.keyboard.press("Control+z");
  for (const page of [ada, ben]) await expectText(page, renamed);

  await pressButton(ada, "Participants");
  await ada.getByLabel("Access for Ben").selectOption("look");
  await expect(editor(ben)).toHaveAttribute("aria-readonly", "true");
  await guesses(ben).first().click();
  await editor(ben).press("x");
  await expectText(ben, renamed);
  await other.close();
});
