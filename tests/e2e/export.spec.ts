import type { Page } from "@playwright/test";
import { readPdf } from "../slow/read-pdf.ts";
import { journeyRow, openJourney } from "./support/analysis-pane.ts";
import { captureDownload, componentNode, type Download, openTemplate, runCommand } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";

const title = "Primary with read replicas";

const exportFile = (page: Page, entry: string): Promise<Download> =>
  captureDownload(page, () => runCommand(page, entry));

/** Decodes a PNG in the browser, and returns its size and the color of a corner pixel. */
function inspectPng(page: Page, base64: string) {
  return page.evaluate(async (text) => {
    const image = new Image();
    image.src = `data:image/png;base64,${text}`;
    await image.decode();
    const canvas = document.createElement("canvas");
    canvas.width = image.naturalWidth;
    canvas.height = image.naturalHeight;
    const context = canvas.getContext("2d");
    context?.drawImage(image, 0, 0);
    const corner = [...(context?.getImageData(1, 1, 1, 1).data ?? [])];
    return { width: image.naturalWidth, height: image.naturalHeight, corner };
  }, base64);
}

test("PNG export offers sizes, themes, backgrounds, a title, and a legend", async ({ page }) => {
  const exporterRequests: string[] = [];
  page.on("request", (request) => {
    if (request.url().includes("export-files")) exporterRequests.push(request.url());
  });
  await openTemplate(page, title);
  await openJourney(page, "Read a record");
  expect(exporterRequests).toEqual([]);
  const png1x = await exportFile(page, "Export as PNG");
  expect(exporterRequests).toHaveLength(1);
  const png2x = await captureDownload(page, () => runCommand(page, "Export as PNG (2×)"));
  await runCommand(page, "Export image");
  await page.getByRole("radio", { name: "Dark" }).check({ force: true });
  await page.keyboard.press("Escape");
  const dark = await exportFile(page, "Export as PNG");
  const [small, large, darkImage] = [
    await inspectPng(page, png1x.bytes.toString("base64")),
    await inspectPng(page, png2x.bytes.toString("base64")),
    await inspectPng(page, dark.bytes.toString("base64")),
  ];
  expect(large.width).toBe(2 * small.width);
  expect(large.height).toBe(2 * small.height);
  expect(small.corner).toEqual([0xff, 0xff, 0xff, 0xff]);
  expect(darkImage.corner).toEqual([0x0d, 0x13, 0x1a, 0xff]);
  expect(png1x.name).toBe(`${title}.png`);
  expect(png1x.bytes.includes("plimsoll-design")).toBe(false);

  await page.getByRole("button", { name: "Share", exact: true }).click();
  const download = (name: string) => captureDownload(page, () => page.getByRole("button", { name }).click());
  await page.getByRole("radio", { name: "White" }).check({ force: true });
  const white = await inspectPng(page, (await download("Download PNG")).bytes.toString("base64"));
  expect(white.corner).toEqual([0xff, 0xff, 0xff, 0xff]);
  await page.getByRole("radio", { name: "Transparent" }).check({ force: true });
  await page.getByRole("switch", { name: "Title" }).click();
  await page.getByRole("switch", { name: "Legend" }).click();
  const transparent = await inspectPng(page, (await download("Download PNG")).bytes.toString("base64"));
  expect(transparent.corner[3]).toBe(0);
  expect((await download("Download SVG")).bytes.toString()).toMatch(
    new RegExp(`>${title}</text>.*>Replication</text>.*latency at each step`, "s"),
  );
});

test("exported images can be copied, and use the bundled font and logos", async ({ page, context }) => {
  await openTemplate(page, title);

  await test.step("a PNG and an SVG render text in the same font", async () => {
    await expect(componentNode(page, "Read balancer")).toHaveAccessibleName(/per second/);
    const exportSvg = async () => (await exportFile(page, "Export as SVG")).bytes.toString("utf8");
    // Risk icons arrive after the metrics, so repeat until the diagram is the same before and after the PNG.
    let [svgText, image] = [await exportSvg(), await exportFile(page, "Export as PNG")];
    for (let latest = await exportSvg(); latest !== svgText; latest = await exportSvg()) {
      [svgText, image] = [latest, await exportFile(page, "Export as PNG")];
    }
    const svgWithoutFont = svgText.replace(/@font-face\{[^}]*\}/g, "");
    expect(svgWithoutFont.length).toBeLessThan(svgText.length);
    const differing = await page.evaluate(
      async ([png, ...svgTexts]) => {
        const pixelsOf = async (url: string) => {
          const image = new Image();
          image.src = url;
          await image.decode();
          const canvas = document.createElement("canvas");
          canvas.width = image.naturalWidth;
          canvas.height = image.naturalHeight;
          const context = canvas.getContext("2d");
          context?.drawImage(image, 0, 0);
          return context?.getImageData(0, 0, canvas.width, canvas.height).data ?? new Uint8ClampedArray();
        };
        const pngPixels = await pixelsOf(`data:image/png;base64,${png}`);
        const svgPixels = await Promise.all(
          svgTexts.map((svg) => pixelsOf(`data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`)),
        );
        return svgPixels.map((other) =>
          pngPixels.reduce((count, value, index) => count + (Math.abs(value - (other[index] ?? 0)) > 40 ? 1 : 0), 0),
        );
      },
      [image.bytes.toString("base64"), svgText, svgWithoutFont] as const,
    );
    expect(differing[0]).toBeLessThan(100);
    expect(differing[1]).toBeGreaterThan(1000);
  });

  await test.step("a PNG and an SVG go to the clipboard", async () => {
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    await runCommand(page, "Copy as PNG");
    await expect(page.getByText("Copied the image.")).toBeVisible();
    const types = await page.evaluate(async () =>
      (await navigator.clipboard.read()).flatMap((item) => [...item.types]),
    );
    expect(types).toEqual(["image/png"]);
    await runCommand(page, "Copy as SVG");
    await expect(page.getByText("Copied the diagram as SVG.")).toBeVisible();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    expect(copied).toMatch(/^<svg [\s\S]*Read balancer[\s\S]*<\/svg>\s*$/);
  });

  await test.step("a product's logo is on its card and in exports until logos are turned off", async () => {
    await componentNode(page, "Read balancer").dblclick();
    await page.getByRole("textbox", { name: "Name of Read balancer" }).fill("HAProxy");
    await page.keyboard.press("Enter");
    const logo = componentNode(page, "HAProxy").locator("image");
    await expect(logo).toBeVisible();
    expect((await exportFile(page, "Export as SVG")).bytes.toString()).toContain('id="logo-haproxy"');
    await runCommand(page, "Show logos");
    await expect(logo).toHaveCount(0);
    expect((await exportFile(page, "Export as SVG")).bytes.toString()).not.toContain("logo-haproxy");
  });
});

test("an export can be limited to a sequence or to the selection", async ({ page }) => {
  await openTemplate(page, title);

  await test.step("Share exports the open sequence as an image and as Mermaid", async () => {
    await openJourney(page, "Read a record");
    await page.getByRole("radio", { name: "Sequence" }).check({ force: true });
    await page.getByRole("button", { name: "Share", exact: true }).click();
    const dialog = page.getByRole("dialog", { name: "Share" });
    await expect(dialog.getByRole("img", { name: "Sequence preview" })).toBeVisible();
    const save = async (name: string) =>
      (await captureDownload(page, () => dialog.getByRole("button", { name }).click())).bytes.toString();
    expect(await save("Download SVG")).toContain(">Mean latency<");
    expect(await save("Download .mmd")).toContain("sequenceDiagram");
    await dialog.getByRole("radio", { name: "Diagram" }).check({ force: true });
    expect(await save("Download SVG")).not.toContain(">Mean latency<");
    await page.keyboard.press("Escape");
    const file = await captureDownload(page, () => runCommand(page, "Export sequence as Mermaid"));
    expect(file.bytes.toString()).toContain("sequenceDiagram");
  });

  await test.step("Selection only limits a PNG, an SVG, and a PDF to the selected items", async () => {
    await page.getByRole("radio", { name: "Diagram" }).check({ force: true });
    await journeyRow(page, "Read a record").click();
    await expect(page.getByRole("region", { name: "Selected journey" })).toBeHidden();
    await page.evaluate(() => void Object.assign(window, { print: () => undefined }));
    await componentNode(page, "Read balancer").click();
    await runCommand(page, "Export image");
    await page.getByRole("switch", { name: "Include editable design" }).click();
    await page.getByRole("switch", { name: "Selection only" }).click();
    const download = (name: string) => captureDownload(page, () => page.getByRole("button", { name }).click());
    const { bytes } = await download("Download PNG");
    expect(bytes.includes("plimsoll-design")).toBe(false);
    expect((await inspectPng(page, bytes.toString("base64"))).width).toBeLessThan(600);
    expect((await download("Download SVG")).bytes.toString()).not.toMatch(/<metadata|>Primary</);

    await page.getByRole("button", { name: "Save as PDF" }).click();
    await expect(page.locator("#printed-image")).toBeAttached();
    const { pages } = await readPdf(await page.pdf({ preferCSSPageSize: true }));
    expect(pages).toEqual([expect.stringMatching(/^Read balancer.{0,40}$/s)]);
    await expect(page.locator("#printed-image")).toHaveCount(0);
  });
});
