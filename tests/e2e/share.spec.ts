import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { pathToFileURL } from "node:url";
import type { Locator, Page } from "@playwright/test";
import { readPdf, stripWhitespace } from "../slow/read-pdf.ts";
import { findFreePort } from "../support/free-port.mjs";
import { expectAccessible } from "./support/accessibility.ts";
import { openSection } from "./support/analysis-pane.ts";
import {
  captureDownload,
  componentNode,
  designName,
  dropFile,
  loadSlider,
  openTemplate,
  runCommand,
  runCommandWhenAnalyzed,
  storedDesigns,
  utilization,
} from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { openQuestion } from "./support/what-if.ts";

const title = "Primary with read replicas";
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const readClipboard = (page: Page) => page.evaluate(() => navigator.clipboard.readText());

/** Returns the report's text without diagrams and screen-only controls. */
const reportText = (main: Locator) =>
  main.evaluate((element) => {
    const clone = element.cloneNode(true) as Element;
    for (const excluded of clone.querySelectorAll("figure, style, .choice")) excluded.remove();
    return clone.textContent;
  });

async function openShareTab(page: Page, tab: string): Promise<void> {
  await openTemplate(page, title);
  await expect(componentNode(page, "Read balancer")).toHaveAccessibleName(/per second/);
  await press(page, "Share");
  await expect(page.getByRole("dialog").getByRole("tab", { selected: true })).toHaveText(/^Image/);
  await page.getByRole("tab", { name: new RegExp(`^${tab}`) }).click();
}

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

test("a share link opens an interactive design and stores nothing until the user saves a copy", async ({ page }) => {
  await openShareTab(page, "Link");
  await expectAccessible(page, "the share link tab", "dialog");
  await press(page, "Copy link");
  const link = await readClipboard(page);
  await press(page, "Copy embed code");
  const embedCode = await readClipboard(page);
  await page.getByLabel("Your team's Plimsoll URL").fill("tools.example/plimsoll");
  await expect(page.getByLabel("Share link")).toHaveValue(/^https:\/\/tools\.example\/plimsoll\/#\/shared\/d1\./);

  await page.goto(link.slice(0, -200));
  await expect(page.getByText("This link is truncated")).toBeVisible();
  const before = await storedDesigns(page);
  // Mail filters encode everything after the origin, including the "#".
  const { origin, hash } = new URL(link);
  await page.goto(`${origin}/${encodeURIComponent(hash).replaceAll("_", "%5F").replaceAll("-", "%2D")}`);
  await page.reload();
  await expect(componentNode(page, "Read balancer")).toHaveAccessibleName(/per second/);
  const initialUtilization = await utilization(page, "Read balancer");
  await loadSlider(page).press("PageUp");
  await expect.poll(() => utilization(page, "Read balancer")).toBeGreaterThan(initialUtilization);
  await componentNode(page, "Read balancer").click();
  await page.keyboard.press("Delete");
  const question = await openQuestion(page, "Traffic spikes");
  await expect(question.getByRole("list", { name: "Fixes" })).toBeVisible({ timeout: 30_000 });
  await expect(question.getByRole("button", { name: /^(Apply|Save)/ })).toHaveCount(0);
  expect(await storedDesigns(page)).toEqual(before);
  await press(page, "Save a copy");
  await expect(page).toHaveURL(/#\/design\//);
  await expect(componentNode(page, "Read balancer")).toBeVisible();
  expect(await storedDesigns(page)).toHaveLength(2);

  const port = await findFreePort();
  const wiki = createServer((_, response) => response.setHeader("Content-Type", "text/html").end(embedCode)).listen(
    port,
    "127.0.0.1",
  );
  try {
    await page.goto(`http://127.0.0.1:${port}/`);
    const embedded = page.frameLocator("iframe");
    await expect(embedded.getByRole("img")).toHaveAccessibleName(/Bottleneck/);
    await expect(embedded.getByRole("status")).toContainText("is the first limit");
    await expect(embedded.getByRole("link")).toHaveJSProperty("href", link);
  } finally {
    wiki.close();
  }
});

test("the print view matches the HTML report and prints as text", async ({ page }) => {
  test.slow();
  await page.addInitScript(() =>
    Object.assign(window, { print: () => document.body.setAttribute("data-printed", document.title) }),
  );
  await openShareTab(page, "Report");
  await expect(page.getByRole("button", { name: "Download HTML" })).toBeInViewport();
  await expect(page.getByRole("dialog").getByRole("textbox")).toHaveCount(0);
  await press(page, "Status, authors, and goals");
  await page.getByLabel("Authors").fill("Ada,Grace");
  await page.getByLabel("Goals", { exact: true }).fill("Fast <b>reads</b>\n\nNo lost writes");
  await press(page, "Print or save as PDF");
  await expect(page.locator("body")).toHaveAttribute("data-printed", title, { timeout: 40_000 });
  const printView = page.getByRole("dialog", { name: `Print ${title}` }).getByRole("main");
  const print = async (source: Page) => {
    const { pdf, pages } = await readPdf(await source.pdf({ preferCSSPageSize: true }));
    return { width: Math.round((await pdf.getPage(1)).view[2] ?? 0), pages: pages.map(stripWhitespace) };
  };
  await test.step("the default report has at most four A4 pages", async () => {
    const { width, pages } = await print(page);
    expect(width).toBe(595);
    expect(pages.length).toBeLessThanOrEqual(4);
    expect(pages[0]).toMatch(/PASS.*Maxthroughput.*Topactions/);
    expect(pages[0]).not.toContain("Share");
    expect(pages.join("")).toMatch(
      /Risks.*What-ifscenarios.*For1min,\d+%ofrequestsfail.*Peakbacklog.*Databystore.*Cost.*Fast<b>reads<\/b>/,
    );
    expect(pages.join("")).not.toContain("Scalingplan");
  });
  await page
    .getByRole("dialog", { name: `Print ${title}` })
    .getByRole("radio", { name: "Letter" })
    .check({ force: true });
  await page
    .getByRole("dialog", { name: `Print ${title}` })
    .getByRole("switch", { name: "Full report" })
    .check();
  await expect(printView.getByRole("heading", { name: /^Failure of / })).toBeVisible({ timeout: 40_000 });
  const printText = await reportText(printView);
  expect(printText).toMatch(/Ada, Grace.*Fast <b>reads<\/b>No lost writes.*Failure details/s);
  const { width, pages } = await print(page);
  expect(width).toBe(612);
  expect(pages.at(-1)).toContain(`Page${pages.length}of${pages.length}`);
  expect(pages.join("")).toMatch(/Latencyversusload.*ScalingplanReaches.*Methodology/);
  await page.keyboard.press("Escape");
  const { bytes } = await captureDownload(page, () => press(page, "Download HTML"));
  const file = await page.context().newPage();
  await file.setContent(bytes.toString());
  expect(stripWhitespace(printText)).toBe(stripWhitespace(await reportText(file.getByRole("main"))));
  const { pages: filePages } = await print(file);
  expect(filePages[0]).toMatch(/PASS.*Topactions/);
  // The appendices are collapsed on screen, but they print with their content.
  expect(filePages.join("")).toMatch(/Riskdetails.*Detection:/);
  await file.close();
  // Go through about:blank to force a full page load. Otherwise, the app would revert the URL change.
  const url = `${page.url()}/report`;
  await page.goto("about:blank");
  await page.goto(url);
  await expect(page.getByRole("heading", { name: "Top actions" })).toBeVisible({ timeout: 40_000 });
});

test("the HTML report opens from disk, makes no network requests, and works by keyboard", async ({
  page,
  browser,
}, info) => {
  await openShareTab(page, "Report");
  await page.getByRole("switch", { name: "Full report" }).check();
  await expect(page.getByText("The report is ready.")).toBeVisible({
    timeout: 40_000,
  });
  const { bytes } = await captureDownload(page, () => press(page, "Download HTML"));
  expect(bytes.length).toBeLessThan(300_000);
  const path = info.outputPath("report.html");
  writeFileSync(path, bytes);
  const context = await browser.newContext({ offline: true });
  const file = await context.newPage();
  const faults: string[] = [];
  file.on(
    "request",
    (request) => request.isNavigationRequest() || /^data:/.test(request.url()) || faults.push(request.url()),
  );
  file.on("console", (message) => faults.push(message.text()));
  await file.goto(pathToFileURL(path).href);

  await expect(file.getByRole("figure").first()).toHaveAccessibleName(/Bottleneck/);
  await expect(file.getByRole("figure").last()).toHaveAccessibleName(/^At max throughput.* Limited by the latency SLO/);
  await file.getByRole("radio", { checked: true }).press("ArrowRight");
  await expect(file.getByRole("figure").last()).toHaveAccessibleName(/^Failure of /);
  await file
    .getByRole("link", { name: /^Read balancer/ })
    .first()
    .press("Enter");
  await expect(file.locator("tr:has(:target)")).toContainText("Read balancer");
  await expect(file.locator("tr:has(:target)")).toBeInViewport();
  await file.getByText("A. Assumption details").press("Enter");
  await expect(file.getByRole("columnheader", { name: "Defaults" })).toBeVisible();
  expect(faults).toEqual([]);
  await expectAccessible(file, "the HTML report");
  await context.close();
});

test("a design exports to Mermaid, draw.io, plain text, and spreadsheet tables", async ({ page }) => {
  await openShareTab(page, "Other tools");
  await press(page, "Copy for GitHub");
  expect(await readClipboard(page)).toMatch(/^```mermaid\nflowchart LR\n.*6 × c7g.* ==>.*\n```\n$/s);
  await page.getByRole("radio", { name: "draw.io" }).check({ force: true });
  await page.getByRole("switch", { name: "Include editable design" }).click();
  await expect(page.getByLabel("Export preview")).toHaveValue(/plimsoll=/);
  const { name, bytes } = await captureDownload(page, () => press(page, "Download .drawio"));
  await page.keyboard.press("Escape");
  await dropFile(page, name, bytes.toString().replace('label="Read balancer', 'label="Spreader'));
  await expect(componentNode(page, "Spreader")).toHaveAccessibleName(/per second/);
  await expect(designName(page)).toHaveValue(title);
  await runCommandWhenAnalyzed(page, "Copy description");
  await expect.poll(() => readClipboard(page)).toMatch(/meets all 4\sSLOs.*\nSpreader: .* utilization → /s);
  const section = await openSection(page, "Utilization by component");
  await section.getByRole("button", { name: /^Show \d+ more/ }).click();
  await runCommand(page, "Copy visible tables");
  await expect.poll(() => readClipboard(page)).toMatch(/\nSpreader.*\t[\d.]+%\t/);
});

test("a sketch can be compared with another, and exported as an animation", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: "Blank canvas" })).toBeVisible();

  await test.step("version history compares the design with another design", async () => {
    for (const [name, source] of Object.entries({
      Plain: "web 300/s -> api x1 -> pg",
      Cached: "web 300/s -> api x2 -> redis, pg",
    })) {
      await dropFile(page, `${name}.line.txt`, source);
      await expect(designName(page)).toHaveValue(name);
    }
    await runCommand(page, "Version history");
    await page.getByLabel("Compare with").selectOption({ label: "Plain" });
    await expect(page.getByText(/^Compared with “Plain”\./)).toBeVisible();
    await expect(page.getByRole("row", { name: /^Max throughput 2,000 req\/s.*4,000 req\/s/ })).toBeVisible();
    await expect(page.getByText("1 added")).toBeVisible();
    await expect(page.getByRole("button", { name: /^Restore/ })).toHaveCount(0);
  });

  await test.step("a simulation exports as an animated GIF of at most 10 s and 5 MB", async () => {
    await runCommand(page, "Close version history");
    await press(page, "Simulate");
    await expect(page.getByText(/^(?:[3-9]|\d\d)\ss\sof\s60\ss$/)).toBeVisible({ timeout: 40_000 });
    const { bytes } = await captureDownload(page, () => runCommand(page, "Export simulation as GIF"));
    const animation = await page.evaluate(async (base64) => {
      const decoder = new ImageDecoder({
        type: "image/gif",
        data: Uint8Array.from(atob(base64), (char) => char.charCodeAt(0)),
      });
      await decoder.tracks.ready;
      const frames = decoder.tracks.selectedTrack?.frameCount ?? 0;
      const images = new Set<string>();
      let seconds = 0;
      for (const frameIndex of [0, frames >> 1, frames - 1]) {
        const { image } = await decoder.decode({ frameIndex });
        // Crops the caption, because its clock changes in every frame.
        const canvas = Object.assign(document.createElement("canvas"), {
          width: image.displayWidth,
          height: image.displayHeight - 40,
        });
        canvas.getContext("2d")?.drawImage(image, 0, 0);
        images.add(canvas.toDataURL());
        seconds = (frames * (image.duration ?? Number.NaN)) / 1e6;
        image.close();
      }
      return { seconds, different: images.size };
    }, bytes.toString("base64"));
    expect(animation.different).toBe(3);
    expect(animation.seconds).toBeLessThanOrEqual(10);
    expect(bytes.length).toBeLessThan(5_000_000);
  });
});
