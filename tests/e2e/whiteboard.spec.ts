import { writeFileSync } from "node:fs";
import type { Locator, Page } from "@playwright/test";
import { readPdf } from "../slow/read-pdf.ts";
import { analysisButton, boxOf, connections, openEmptyDesign, settledBoxOf } from "./support/canvas.ts";
import { pointOn } from "./support/connections.ts";
import { captureDownload, componentNode, openTemplate, runCommand, savedIndicator } from "./support/editor.ts";
import { chooseTool, dragBetween, drawBox, setStyle } from "./support/style.ts";
import { expect, test } from "./support/test.ts";

test.use({ viewport: { width: 1440, height: 900 }, storageState: { cookies: [], origins: [] }, actionTimeout: 20_000 });

const at = (x: number, y: number) => ({ x, y });

async function centerOf(locator: Locator) {
  const { x, y, width, height } = await boxOf(locator);
  return at(x + width / 2, y + height / 2);
}

/** Exports the diagram in three formats, checks that each has the words, and leaves the files in the test's output. */
async function expectExports(page: Page, words: readonly string[]): Promise<string> {
  await page.screenshot({ path: test.info().outputPath("canvas.png") });
  await page.getByRole("button", { name: "Share", exact: true }).click();
  const download = async (format: string) => {
    const button = page.getByRole("button", { name: `Download ${format}` });
    const { bytes } = await captureDownload(page, () => button.click());
    writeFileSync(test.info().outputPath(`diagram.${format.toLowerCase()}`), bytes);
    return bytes;
  };
  const [png, svg] = [await download("PNG"), String(await download("SVG"))];
  const [, width, height] = /viewBox="\S+ \S+ (\S+) (\S+)"/.exec(svg) ?? [];
  expect(png.readUInt32BE(16) / png.readUInt32BE(20)).toBeCloseTo(Number(width) / Number(height), 2);
  await page.evaluate(() => void Object.assign(window, { print: () => undefined }));
  await page.getByRole("button", { name: "Save as PDF" }).click();
  await expect(page.locator("#printed-image")).toBeAttached();
  const path = test.info().outputPath("diagram.pdf");
  const { pages } = await readPdf(await page.pdf({ path, preferCSSPageSize: true }));
  expect(pages).toHaveLength(1);
  for (const word of words) {
    expect(svg.includes(`>${word}<`), word).toBe(true);
    expect(pages[0]).toContain(word);
  }
  return svg;
}

test("a whiteboard with text, colored groups, steps, and a table can be drawn by mouse and exported", async ({
  page,
}) => {
  test.slow();
  await openEmptyDesign(page);
  const card = (name: string) => componentNode(page, name);
  const annotation = (text: string) => page.locator(".react-flow__node-annotation", { hasText: text });
  const deselect = () => page.mouse.click(300, 780);
  const runOn = async (name: string, command: string) => {
    await deselect();
    await card(name).click();
    await runCommand(page, command);
  };
  const type = async (text: string, end: string) => {
    await expect(page.locator("input:focus, textarea:focus")).toBeVisible();
    await page.keyboard.insertText(text);
    await page.keyboard.press(end);
  };

  await test.step("components and groups", async () => {
    for (const [kind, name, x, y] of [
      ["client", "Fans", 210, 490],
      ["service", "Booking", 830, 490],
      ["cache", "Seat lock", 1205, 375],
      ["relational-database", "Orders DB", 1205, 595],
    ] as const) {
      await dragBetween(page, await centerOf(page.locator(`[data-palette-kind=${kind}]`)), at(x, y));
      await type(name, "Enter");
    }
    await drawBox(page, "Component", at(733, 740), at(927, 816), "Stripe");
    await drawBox(page, "Component", at(512, 326), at(640, 654), "API gateway");
    await runOn("API gateway", "Edit description");
    await type("Auth\nRate limits", "Control+Enter");
    expect(await boxOf(card("API gateway"))).toMatchObject({ width: 128, height: 328 });
    await drawBox(page, "Network", at(1070, 290), at(1340, 660), "Data subnet");
    await setStyle(page, "Color", "Blue");
    await drawBox(page, "Network", at(470, 245), at(1370, 690), "VPC");
    await setStyle(page, "Color", "Green");
    await setStyle(page, "Dash", "Solid");
  });

  await test.step("connections start just inside a border", async () => {
    const calls = [
      ["Fans", "API gateway", "Buy"],
      ["API gateway", "Booking"],
      ["Booking", "Seat lock", "Hold seat"],
      ["Booking", "Stripe", "Charge"],
      ["Booking", "Orders DB", "Save order"],
    ] as const;
    for (const [index, [source, target, label]] of calls.entries()) {
      await deselect();
      await card(source).hover();
      const { x, y, width, height } = await boxOf(card(source));
      await dragBetween(page, at(x + width - 2, y + height / 4), await centerOf(card(target)));
      await expect(connections(page)).toHaveCount(index + 1);
      if (label === undefined) continue;
      await deselect();
      const point = await pointOn(page.getByRole("group", { name: new RegExp(`^${source} to ${target}`) }), 0.8);
      await page.mouse.dblclick(point.x, point.y);
      await type(label, "Enter");
    }
    await runOn("Fans", "Copy step numbers from journey");
  });

  await test.step("text and a curved arrow", async () => {
    const write = async (x: number, y: number, text: string) => {
      await deselect();
      await page.mouse.dblclick(x, y);
      await type(text, "Control+Enter");
    };
    await write(
      112,
      190,
      "**Requirements**\n- No seat is sold twice\n- 10M fans for one event\n- `POST /bookings` under **2 s**",
    );
    await write(112, 140, "**Buying a ticket**");
    await setStyle(page, "Text size", "Large");
    await write(1150, 160, "**Expires after 10 min,\nso carts can't hoard seats**");
    await setStyle(page, "Color", "Orange");
    await chooseTool(page, "Arrow");
    await dragBetween(page, await centerOf(annotation("Expires")), await centerOf(card("Seat lock")));
    await setStyle(page, "Color", "Orange");
    await setStyle(page, "Line shape", "Curved");
    await page.screenshot({ path: test.info().outputPath("style-bar.png") });
  });

  await test.step("an entity as a table", async () => {
    await card("Orders DB").click();
    await runCommand(page, "Show entities");
    await type("Ticket: id uuid, eventId uuid", "Enter");
    await page.getByRole("button", { name: "Details of Ticket" }).click();
    await page.getByRole("button", { name: /on canvas/ }).click();
    await analysisButton(page).click();
    const store = await settledBoxOf(card("Orders DB"));
    expect((await centerOf(annotation("eventId"))).x).toBeCloseTo(store.x + store.width / 2, -1);
    await expect(page.locator(".react-flow__node-arrow")).toHaveCount(2);
    await annotation("eventId").dblclick();
    await expect(page.getByRole("textbox", { name: "Fields" })).toBeFocused();
    await analysisButton(page).click();
  });

  await expect(savedIndicator(page)).toBeVisible();
  await page.reload();
  await settledBoxOf(card("Fans"));
  const words = ["Buying a ticket", "POST /bookings", "Rate limits", "VPC", "Data subnet", "eventId", "uuid"];
  const svg = await expectExports(page, words);
  const texts = [...svg.matchAll(/>([^<>\n]+)<\/t/g)].map(([, text]) => text).join(" ");
  expect(texts).toContain("Buy 1 Hold seat 2 Charge 3 Save order 4");
});

test("the AWS template exports with its zones, steps, and legend", async ({ page }) => {
  await openTemplate(page, "AWS web application in two zones");
  await expectExports(page, ["Zone A", "Zone B", "Public subnets", "View a product", "5"]);
});
