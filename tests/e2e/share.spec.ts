import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { pathToFileURL } from "node:url";
import type { Locator, Page } from "@playwright/test";
import { readPdf, squeezed } from "../slow/read-pdf.ts";
import { findFreePort } from "../support/free-port.mjs";
import { expectNoBarriers } from "./support/barriers.ts";
import {
  designName,
  downloaded,
  dropFile,
  findOrDo,
  loadDial,
  openTemplate,
  part,
  storedDesigns,
  utilization,
} from "./support/editor.ts";
import { openPage } from "./support/pages.ts";
import { expect, test } from "./support/test.ts";

const title = "Primary with read replicas";
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();
const copied = (page: Page) => page.evaluate(() => navigator.clipboard.readText());

/** Returns the report's text without diagrams and screen-only controls. */
const wordsOf = (main: Locator) =>
  main.evaluate((element) => {
    const copy = element.cloneNode(true) as Element;
    for (const part of copy.querySelectorAll("figure, style, .choice, .how")) part.remove();
    return copy.textContent;
  });

async function share(page: Page, way: string): Promise<void> {
  await openTemplate(page, title);
  await expect(part(page, "Read balancer")).toHaveAccessibleName(/p99/);
  await press(page, "Share");
  await page.getByRole("tab", { name: new RegExp(`^${way}`) }).click();
}

test.use({ permissions: ["clipboard-read", "clipboard-write"] });

test("a share link opens an interactive design and stores nothing until the user saves a copy", async ({ page }) => {
  await share(page, "Link");
  await expectNoBarriers(page, "the share link tab", "dialog");
  await press(page, "Copy link");
  const link = await copied(page);
  await press(page, "Copy embed code");
  const frame = await copied(page);
  await page.getByLabel("Your team's Plimsoll URL").fill("tools.example/plimsoll");
  await expect(page.getByLabel("Share link")).toHaveValue(/^https:\/\/tools\.example\/plimsoll\/#\/shared\/d1\./);

  await page.goto(link.slice(0, -200));
  await expect(page.getByText("This link is truncated")).toBeVisible();
  const before = await storedDesigns(page);
  await page.goto(link);
  await page.reload();
  await expect(part(page, "Read balancer")).toHaveAccessibleName(/p99/);
  const used = await utilization(page, "Read balancer");
  await loadDial(page).press("PageUp");
  await expect.poll(() => utilization(page, "Read balancer")).toBeGreaterThan(used);
  await part(page, "Read balancer").click();
  await page.keyboard.press("Delete");
  expect(await storedDesigns(page)).toEqual(before);
  await press(page, "Save a copy");
  await expect(page).toHaveURL(/#\/design\//);
  await expect(part(page, "Read balancer")).toBeVisible();
  expect(await storedDesigns(page)).toHaveLength(2);

  const port = await findFreePort();
  const wiki = createServer((_, answer) => answer.setHeader("Content-Type", "text/html").end(frame)).listen(
    port,
    "127.0.0.1",
  );
  try {
    await page.goto(`http://127.0.0.1:${port}/`);
    const embedded = page.frameLocator("iframe");
    await expect(embedded.getByRole("img")).toHaveAccessibleName(/Bottleneck/);
    await expect(embedded.getByRole("status")).toContainText("peak load");
    await expect(embedded.getByRole("link")).toHaveJSProperty("href", link);
  } finally {
    wiki.close();
  }
});

test("the print view matches the HTML report and prints as text", { tag: "@prove" }, async ({ page }) => {
  test.slow();
  await page.addInitScript(() =>
    Object.assign(window, { print: () => document.body.setAttribute("data-printed", document.title) }),
  );
  await share(page, "Report");
  await page.getByLabel("Authors").fill("Ada,Grace");
  await page.getByLabel("Goals", { exact: true }).fill("Fast <b>reads</b>\n\nNo lost writes");
  await press(page, "Print or save as PDF");
  await expect(page.locator("body")).toHaveAttribute("data-printed", title, { timeout: 40_000 });
  const paper = page.getByRole("dialog", { name: `Print ${title}` }).getByRole("main");
  await expect(paper.locator("figcaption")).toHaveText([/^At load limit/, /^Failure of /]);
  const words = await wordsOf(paper);
  expect(words).toMatch(/Ada, Grace.*Fast <b>reads<\/b>No lost writes.*Failure details/s);
  const pages = (await readPdf(await page.pdf({ preferCSSPageSize: true }))).pages.map(squeezed);
  expect(pages[0]).toContain("Readbalancer");
  expect(pages[0]).not.toMatch(/Share|Context/);
  expect(pages[1]).toContain("1.Context");
  expect(pages.at(-1)).toContain(`Page${pages.length}of${pages.length}`);
  expect(pages.join("")).toContain("Methodology");
  await page.keyboard.press("Escape");
  const { bytes } = await downloaded(page, () => press(page, "Download HTML"));
  const file = await page.context().newPage();
  await file.setContent(bytes.toString());
  expect(squeezed(words)).toBe(squeezed(await wordsOf(file.getByRole("main"))));
  await file.close();
  // Without a full page load, the app would revert the URL before the reload.
  const address = `${page.url()}/report`;
  await page.goto("about:blank");
  await page.goto(address);
  await expect(page.getByRole("heading", { name: "1. Context" })).toBeVisible({ timeout: 40_000 });
});

test("the HTML report opens from disk, makes no network requests, and works by keyboard", async ({
  page,
  browser,
}, info) => {
  await share(page, "Report");
  await expect(page.getByText("All fields are optional and are saved with the design.")).toBeVisible({
    timeout: 40_000,
  });
  const { bytes } = await downloaded(page, () => press(page, "Download HTML"));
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

  await file.keyboard.press("Tab");
  await expect(file.getByRole("figure")).toHaveAccessibleName(/Bottleneck/);
  await file.keyboard.press("ArrowRight");
  await expect(file.getByRole("figure")).toHaveAccessibleName(/^At load limit.* Limited by the latency SLO/);
  await file.keyboard.press("ArrowRight");
  await expect(file.getByRole("figure")).toHaveAccessibleName(/^Failure of /);
  await file.getByRole("link", { name: /^Read balancer/ }).press("Enter");
  await expect(file.locator("tr:has(:target)")).toContainText("Read balancer");
  await expect(file.locator("tr:has(:target)")).toBeInViewport();
  await file.locator("summary", { hasText: "Formula" }).last().press("Enter");
  await expect(file.locator(".how[open]")).toContainText(/for capacity \+ .* for usage/);
  await file.getByText("A. Assumptions").press("Enter");
  await expect(file.getByRole("columnheader", { name: "Defaults" })).toBeVisible();
  expect(faults).toEqual([]);
  await expectNoBarriers(file, "the HTML report");
  await context.close();
});

test("the shortcuts dialog links to the manual, and manual pages link to each other", async ({ page }) => {
  await openTemplate(page, title);
  await findOrDo(page, "Keyboard shortcuts");
  await page.goto(
    await page.getByRole("link", { name: "The manual" }).evaluate((link: HTMLAnchorElement) => link.href),
  );
  await page.getByRole("link", { name: "Export, import, and share" }).click();
  await expect(page.getByRole("cell", { name: "Excalidraw", exact: true })).toBeVisible();
  await expect(page.getByRole("main")).not.toContainText(/<!--|\]\(/);
  await page.getByRole("link", { name: "Plimsoll at the link's URL" }).click();
  await expect(page).toHaveTitle("Deployment – Plimsoll");
  await expectNoBarriers(page, "a manual page");
  await page.goto("/#/manual/nothing");
  await expect(page.getByRole("heading", { name: "Page not found" })).toBeVisible();
});

test("a design exports to draw.io, plain text, and spreadsheet tables", async ({ page }) => {
  await share(page, "Other tools");
  await page.getByRole("radio", { name: "draw.io" }).check({ force: true });
  const { name, bytes } = await downloaded(page, () => press(page, "Download .drawio"));
  await page.keyboard.press("Escape");
  await dropFile(page, name, bytes.toString().replace('label="Read balancer"', 'label="Spreader"'));
  await expect(part(page, "Spreader")).toHaveAccessibleName(/p99/);
  await expect(designName(page)).toHaveValue(title);
  await findOrDo(page, "Copy as text");
  await expect.poll(() => copied(page)).toMatch(/peak load.*\nSpreader: .* utilization → /s);
  await openPage(page, "Capacity");
  await findOrDo(page, "Copy visible tables");
  await expect.poll(() => copied(page)).toMatch(/\nSpreader.*\t\d/);
});

test("a simulation exports as an animated GIF of at most 10 s and 5 MB", { tag: "@prove" }, async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: "New design" })).toBeVisible();
  await dropFile(page, "shop.line.txt", "web 300/s -> api -> redis, pg");
  await openPage(page, "Simulation");
  await press(page, "Watch");
  await page.waitForTimeout(4000);
  await press(page, "Export");
  const { bytes } = await downloaded(page, () => page.getByRole("menuitem", { name: /GIF/ }).click());
  const film = await page.evaluate(async (base64) => {
    const decoder = new ImageDecoder({
      type: "image/gif",
      data: Uint8Array.from(atob(base64), (sign) => sign.charCodeAt(0)),
    });
    await decoder.tracks.ready;
    const frames = decoder.tracks.selectedTrack?.frameCount ?? 0;
    const pictures = new Set<string>();
    let seconds = 0;
    for (const frameIndex of [0, frames >> 1, frames - 1]) {
      const { image } = await decoder.decode({ frameIndex });
      // Crops the caption, because its clock changes in every frame.
      const canvas = Object.assign(document.createElement("canvas"), {
        width: image.displayWidth,
        height: image.displayHeight - 40,
      });
      canvas.getContext("2d")?.drawImage(image, 0, 0);
      pictures.add(canvas.toDataURL());
      seconds = (frames * (image.duration ?? Number.NaN)) / 1e6;
      image.close();
    }
    return { seconds, different: pictures.size };
  }, bytes.toString("base64"));
  expect(film.different).toBe(3);
  expect(film.seconds).toBeLessThanOrEqual(10);
  expect(bytes.length).toBeLessThan(5_000_000);
});

test("version history compares the design with another design", async ({ page }) => {
  await page.goto("/");
  await expect(page.getByRole("button", { name: "New design" })).toBeVisible();
  for (const [name, line] of Object.entries({
    Plain: "web 300/s -> api x1 -> pg",
    Cached: "web 300/s -> api x2 -> redis, pg",
  })) {
    await dropFile(page, `${name}.line.txt`, line);
    await expect(designName(page)).toHaveValue(name);
  }
  await findOrDo(page, "Version history");
  await page.getByLabel("Compare with").selectOption({ label: "Plain" });
  await expect(page.getByText(/^Compared with “Plain”\./)).toBeVisible();
  await expect(page.getByText("twice as much").first()).toBeVisible();
  await expect(page.getByText("1 added")).toBeVisible();
  await expect(page.getByRole("button", { name: /^Restore/ })).toHaveCount(0);
});
