import type { Locator, Page } from "@playwright/test";
import { jpegBytes, pngBytes } from "#tests/support/design/sample-images.ts";
import { boxOf, copySelection, openEmptyDesign, pasteText } from "./support/canvas.ts";
import { captureDownload, dropFile, runCommand, savedIndicator, storedDesigns } from "./support/editor.ts";
import { expect, test } from "./support/test.ts";
import { clearDesign } from "./support/undo.ts";

// Reduced motion makes viewport changes instant.
test.use({ contextOptions: { reducedMotion: "reduce" } });

interface ImageInput {
  readonly name: string;
  readonly type: string;
  readonly bytes: string;
  readonly text?: string;
  /** The drop position. If omitted, the file is pasted. */
  readonly at?: { readonly x: number; readonly y: number };
}

const screenshot = (): ImageInput => ({ name: "map.png", type: "image/png", bytes: base64(pngBytes(800, 500)) });
const base64 = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64");

async function insertImage(page: Page, image: ImageInput): Promise<void> {
  await page.evaluate(({ name, type, bytes, text, at }) => {
    const data = new DataTransfer();
    if (text !== undefined) data.setData("text/plain", text);
    data.items.add(new File([Uint8Array.from(atob(bytes), (char) => char.charCodeAt(0))], name, { type }));
    const eventInit = { bubbles: true, cancelable: true };
    if (at === undefined) {
      document.body.dispatchEvent(new ClipboardEvent("paste", { ...eventInit, clipboardData: data }));
      return;
    }
    const dragInit = { clientX: at.x, clientY: at.y, dataTransfer: data };
    for (const event of ["dragenter", "dragover", "drop"]) {
      document.body.dispatchEvent(new DragEvent(event, { ...eventInit, ...dragInit }));
    }
  }, image);
}

const canvasImages = (page: Page): Locator => page.locator(".react-flow__node-annotation img");

/** Returns the image's intrinsic width and height, which are 0 if it hasn't loaded. */
const naturalSizeOf = (image: Locator) =>
  image.evaluate((element) => {
    if (!(element instanceof HTMLImageElement)) throw new Error("The element is not an image");
    return [element.naturalWidth, element.naturalHeight];
  });

async function expectCenteredAt(locator: Locator, x: number, y: number): Promise<void> {
  const box = await boxOf(locator);
  expect(Math.abs(box.x + box.width / 2 - x)).toBeLessThan(10);
  expect(Math.abs(box.y + box.height / 2 - y)).toBeLessThan(10);
}

test("pasted and dropped images survive a resize and a reload", async ({ page }) => {
  const requested: string[] = [];
  page.on("request", (request) => requested.push(new URL(request.url()).pathname));
  await openEmptyDesign(page);
  await expect(page.getByText("paste Mermaid or an image")).toBeVisible();
  const countImageChunks = () =>
    requested.filter((path) => /\/(?:add-images|canvas-image)-[\w-]{8}\.js$/.test(path)).length;
  expect(countImageChunks()).toBe(0);

  await page.mouse.move(640, 260);
  await insertImage(page, screenshot());
  const map = page.getByRole("group", { name: "Image" });
  await expect(map).toBeFocused();
  expect(countImageChunks()).toBeGreaterThan(0);
  await expectCenteredAt(map, 640, 260);
  expect(await naturalSizeOf(canvasImages(page))).toEqual([800, 500]);
  await expect(page.getByRole("button", { name: "Add alt text" })).toBeVisible();

  // A portrait phone photo has rotated pixels, an EXIF orientation, and location metadata.
  const photo = jpegBytes(320, 160, 6);
  await insertImage(page, { name: "photo.jpg", type: "image/jpeg", bytes: base64(photo), at: { x: 300, y: 460 } });
  await expect(canvasImages(page)).toHaveCount(2);
  const upright = map.last();
  await expectCenteredAt(upright, 300, 460);
  expect(await naturalSizeOf(canvasImages(page).last())).toEqual([160, 320]);

  await map.first().click({ position: { x: 200, y: 20 } });
  const before = await boxOf(map.first());
  const corner = await boxOf(map.first().locator(".react-flow__resize-control.handle.bottom.right"));
  await page.mouse.move(corner.x + corner.width / 2, corner.y + corner.height / 2);
  await page.mouse.down();
  await page.mouse.move(corner.x - 120, corner.y - 20, { steps: 10 });
  await page.mouse.up();
  await expect(page.getByRole("button", { name: "Undo: Resize image" })).toBeEnabled();
  const after = await boxOf(map.first());
  expect(after.width).toBeLessThan(before.width - 20);
  expect(after.width / after.height).toBeCloseTo(before.width / before.height, 1);

  await expect(savedIndicator(page)).toBeVisible();
  await page.reload();
  await expect(canvasImages(page)).toHaveCount(2);
  await expect.poll(() => naturalSizeOf(canvasImages(page).first())).toEqual([800, 500]);
  const [stored] = await storedDesigns(page);
  expect(stored?.text).not.toContain("iVBORw0KGgo");

  const file = await captureDownload(page, () => page.keyboard.press("Control+Shift+S"));
  const { images } = JSON.parse(file.bytes.toString("utf8"));
  expect(images).toMatchObject([{ type: "image/png" }, { width: 160, height: 320 }]);
  const savedPhoto = Buffer.from(images[1].data, "base64").toString("latin1");
  expect(Buffer.from(photo).toString("latin1")).toContain("Taken at 51.4779 N");
  expect(savedPhoto).not.toMatch(/Taken at|Exif/);
});

test("images can be added with alt text, as SVG, and from a file", async ({ page }) => {
  await openEmptyDesign(page);

  await test.step("an image and its alt text are exported, and form one undo step", async () => {
    await insertImage(page, screenshot());
    await page.getByRole("button", { name: "Add alt text" }).click();
    await page.keyboard.type("Seat map");
    await page.keyboard.press("Escape");
    const described = page.getByRole("group", { name: "Image: Seat map" });
    await expect(described).toBeFocused();
    const svgSource = await captureDownload(page, () => runCommand(page, "Export as SVG"));
    const svg = svgSource.bytes.toString("utf8");
    expect(svg.match(/<image /g)).toHaveLength(1);
    expect(svg).toContain("<title>Seat map</title>");

    await page.getByRole("button", { name: "Undo: Add image" }).click();
    await expect(canvasImages(page)).toHaveCount(0);
    await expect(savedIndicator(page)).toBeVisible();
    // Only the undo history references the image now.
    await page.reload();
    await page.getByRole("button", { name: "Redo: Add image" }).click();
    await expect(described).toBeVisible();
    await expect.poll(() => naturalSizeOf(canvasImages(page))).toEqual([800, 500]);
  });

  await test.step("an SVG is rasterized, and its scripts don't run", async () => {
    await clearDesign(page);
    const svgSource = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 300 100" onload="document.title='breached'">
    <script>document.title = "breached"</script><rect width="300" height="100" fill="teal"/></svg>`;
    await dropFile(page, "drawing.svg", svgSource);
    await expect(canvasImages(page)).toHaveCount(1);
    expect(await naturalSizeOf(canvasImages(page))).toEqual([600, 200]);
    await expect(page).not.toHaveTitle(/breached/);
    await expect(savedIndicator(page)).toBeVisible();
    const file = await captureDownload(page, () => page.keyboard.press("Control+Shift+S"));
    expect(file.bytes.toString("utf8")).not.toContain("svg");
  });

  await test.step("the 9 key adds an image file, offers to resize a large one, and rejects an unsupported format", async () => {
    await clearDesign(page);
    // Random noise doesn't compress in any format.
    const noise = await page.evaluate(async () => {
      const canvas = new OffscreenCanvas(1800, 1500);
      const context = canvas.getContext("2d");
      const pixels = new ImageData(canvas.width, canvas.height);
      let seed = 1;
      for (let at = 0; at < pixels.data.length; at += 1) {
        seed = (seed * 48_271) % 2_147_483_647;
        pixels.data[at] = at % 4 === 3 ? 255 : seed & 255;
      }
      context?.putImageData(pixels, 0, 0);
      const file = new Uint8Array(
        await (await canvas.convertToBlob({ type: "image/jpeg", quality: 0.9 })).arrayBuffer(),
      );
      return Array.from({ length: Math.ceil(file.length / 30_000) }, (_, chunk) =>
        btoa(String.fromCharCode(...file.subarray(chunk * 30_000, (chunk + 1) * 30_000))),
      );
    });
    const buffer = Buffer.concat(noise.map((chunk) => Buffer.from(chunk, "base64")));
    const fileChooser = page.waitForEvent("filechooser");
    await page.keyboard.press("9");
    await (await fileChooser).setFiles({ name: "noise.jpg", mimeType: "image/jpeg", buffer });
    await expect(page.getByText(/This image is .* at 1600 × 1333 pixels.* limit per image is 300 kB/)).toBeVisible();
    await page.getByRole("button", { name: "Resize and add" }).click();
    await expect(canvasImages(page)).toHaveCount(1);
    const [width = 0, height = 0] = await naturalSizeOf(canvasImages(page));
    expect(width).toBeGreaterThan(200);
    expect(width / height).toBeCloseTo(1.2, 1);

    await insertImage(page, { name: "IMG_1.HEIC", type: "image/heic", bytes: base64(Buffer.from("ftypheic")) });
    await expect(page.getByText("This browser can't display the HEIC photo")).toBeVisible();
    await expect(canvasImages(page)).toHaveCount(1);
    // Copied spreadsheet cells include both text and an image. The text takes precedence.
    await insertImage(page, { ...screenshot(), text: "a table" });
    await expect(page.getByRole("group", { name: "Text: a table" })).toBeVisible();
    await expect(canvasImages(page)).toHaveCount(1);
  });
});

test("images survive a copy to another design and the loss of the database", async ({ page }) => {
  await openEmptyDesign(page);
  await insertImage(page, screenshot());
  await expect(canvasImages(page)).toHaveCount(1);
  const { plain, html } = await copySelection(page);
  await openEmptyDesign(page);
  await pasteText(page, plain, html);
  await expect.poll(() => naturalSizeOf(canvasImages(page))).toEqual([800, 500]);
  await expect(savedIndicator(page)).toBeVisible();
  const url = page.url();
  await page.goto("about:blank");
  await page.goto("/plimsoll.json");
  await page.evaluate(
    () =>
      new Promise((resolve, reject) => {
        const deleteRequest = indexedDB.deleteDatabase("plimsoll");
        deleteRequest.onsuccess = resolve;
        deleteRequest.onerror = reject;
      }),
  );
  await page.goto(url);
  await expect.poll(() => naturalSizeOf(canvasImages(page))).toEqual([800, 500]);
  await expect(page.getByText(/Restored (?:a|\d+) lost designs?/)).toBeVisible();
});
