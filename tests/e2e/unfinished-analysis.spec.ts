import type { Locator, Page } from "@playwright/test";
import { expectAccessible } from "./support/accessibility.ts";
import { answer, metricTile } from "./support/analysis-pane.ts";
import { captureDownload, componentNode, loadSlider, openTemplate, runCommand, utilization } from "./support/editor.ts";
import { pressButton } from "./support/interview.ts";
import { expect, test } from "./support/test.ts";

const timedOut = "The analysis timed out after 30 seconds.";

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

/** Makes the analysis as slow as a test needs: its worker gets no request while `sessionStorage` has the key. */
test.beforeEach(({ page }) =>
  page.addInitScript(() => {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (this: Worker, message: { readonly type?: string }, options?: object) {
      const post = (): void => postMessage.call(this, message, options);
      const isAnalysis = message.type === "analyse" || message.type === "change-load";
      if (isAnalysis && sessionStorage.getItem("stalled")) window.addEventListener("resume", post, { once: true });
      else post();
    };
  }),
);

const stallAnalysis = (page: Page): Promise<void> => page.evaluate(() => sessionStorage.setItem("stalled", "true"));

const resumeAnalysis = (page: Page): Promise<void> =>
  page.evaluate(() => {
    sessionStorage.removeItem("stalled");
    dispatchEvent(new Event("resume"));
  });

async function openAnalyzed(page: Page): Promise<void> {
  await openTemplate(page);
  await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(/utilization 54%/);
}

async function changeLoadWhileStalled(page: Page, key: string): Promise<void> {
  await stallAnalysis(page);
  await loadSlider(page).press(key);
}

/** Advances the clock until the message shows, because the page can still be about to send its request. */
function expectTimeout(page: Page, message: Locator): Promise<void> {
  return expect(async () => {
    await page.clock.fastForward(30_000);
    await expect(message).toContainText(timedOut, { timeout: 1000 });
  }).toPass();
}

test("an export waits for the analysis of the load on screen", async ({ page }) => {
  await openAnalyzed(page);
  const waiting = "The export starts when the analysis finishes";

  await test.step("a download from Share", async () => {
    await changeLoadWhileStalled(page, "PageUp");
    await pressButton(page, "Share");
    const dialog = page.getByRole("dialog");
    const { bytes } = await captureDownload(page, async () => {
      await pressButton(page, "Download SVG");
      await expect(dialog.getByRole("status")).toContainText(waiting);
      await expect(dialog.getByRole("progressbar")).toBeVisible();
      await expectAccessible(page, "a waiting export", "dialog");
      await resumeAnalysis(page);
    });
    await page.keyboard.press("Escape");
    const percent = await utilization(page, "Redirect API");
    expect(percent).toBeGreaterThan(54);
    expect(bytes.toString()).toContain(`${percent}%`);
  });

  await test.step("a copy from the command palette", async () => {
    await changeLoadWhileStalled(page, "PageDown");
    await runCommand(page, "Copy as SVG");
    const messages = page.getByRole("region", { name: "Messages" });
    await expect(messages).toContainText(waiting);
    // A key press allows a clipboard write for only 5 s.
    await page.waitForFunction(() => !navigator.userActivation.isActive);
    await resumeAnalysis(page);
    await expect(messages).toContainText("Copied the diagram as SVG.");
    expect(await page.evaluate(() => navigator.clipboard.readText())).toContain("54%");
  });
});

test("a timed-out analysis shows no old metrics, and has Retry", async ({ page }) => {
  await page.clock.install();
  await openAnalyzed(page);
  let link = "";

  await test.step("in the editor and in Share", async () => {
    await changeLoadWhileStalled(page, "PageUp");
    await expect(page.getByRole("progressbar", { name: "Computing" })).toBeVisible();
    await expectTimeout(page, page.getByRole("alert"));
    await expect(componentNode(page, "Redirect API")).not.toHaveAccessibleName(/utilization|per second/);
    await expect(page.locator('[data-region="canvas"]')).not.toContainText(/54%|34,700/);
    await expect(answer(page)).toContainText("Not computed");
    await expect(metricTile(page, "Max throughput")).toContainText("Not computed");
    await expectAccessible(page, "a timed-out analysis");

    await pressButton(page, "Share");
    const dialog = page.getByRole("dialog");
    await pressButton(page, "Download PNG");
    await expect(dialog.getByRole("status")).toHaveText(`Export failed. ${timedOut}`);
    await resumeAnalysis(page);
    await dialog.getByRole("button", { name: "Retry" }).click();
    await captureDownload(page, () => pressButton(page, "Download PNG"));
    await dialog.getByRole("tab", { name: /^Link/ }).click();
    link = await page.getByLabel("Share link").inputValue();
  });

  await test.step("in a shared link", async () => {
    await stallAnalysis(page);
    await page.goto(link);
    await expect(page.getByText("Save a copy to keep this design.")).toBeVisible();
    await expectTimeout(page, page.getByRole("alert"));
    await expect(page.getByRole("alert")).toHaveText(`${timedOut}Retry`);
    await resumeAnalysis(page);
    await page.getByRole("button", { name: "Retry" }).press("Enter");
    await expect(componentNode(page, "Redirect API")).toHaveAccessibleName(/per second/);
    await expect(page.getByRole("alert")).toHaveCount(0);
  });

  await test.step("in the embed page", async () => {
    await stallAnalysis(page);
    await page.goto(link.replace("#/shared/", "embed.html#"));
    await expectTimeout(page, page.getByRole("status"));
    await resumeAnalysis(page);
    await pressButton(page, "Retry");
    await expect(page.getByRole("img")).toBeVisible();
    await expect(page.getByRole("button", { name: "Retry" })).toHaveCount(0);
  });
});
