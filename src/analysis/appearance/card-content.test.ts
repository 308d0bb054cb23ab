import { expect, test } from "vitest";
import { containsBox, overlaps } from "#src/core/design/geometry/box.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { cardHeightFor, layoutCard } from "./card-content.ts";
import { cardScales, detailLevels } from "./card-layout.ts";

const description = "Auth\nRate limits for each tenant\nTLS";
const card = { name: "API gateway", subtitle: "3 instances", description };
const sketch = { level: "whole", isSketch: true } as const;
const names = ["API", "Application Load Balancer", "Customer notification preferences service eu-west-1"];

test("stacks a tall card's content in its center", () => {
  const { tile, text } = layoutCard(card, { width: 130, height: 330 }, sketch);
  expect(tile).toMatchObject({ x: 48, y: 330 - text.y - text.height });
  expect(text.x + text.width / 2).toBe(65);
});

test("shrinks a description if a file's card is too small for it", () => {
  const { lines, fontSize } = layoutCard(card, { width: 194, height: 76 }, { ...sketch, isSketch: false }).description;
  expect([lines.join("\n"), fontSize]).toEqual([description, 8.5]);
});

test.each([
  { name: "Orders DB", data: "Order · about 2 s behind" },
  { name: "Customer notification preferences", data: "Order, OrderItem, Payment, by customer_id; Refund" },
  { name: "Orders DB", data: "Order, by user_id", description: "Never drops a paid order" },
])("fits all of $data on a card of the default size, and a sketch keeps its caption", (store) => {
  for (const isSketch of [true, false]) {
    const text = { ...store, subtitle: "8 shards" };
    const content = layoutCard(text, { width: 194, height: 76 }, { level: "whole", isSketch });
    expect(content.data.lines.join(" ")).toBe(store.data);
    expect(content.caption).toBe(isSketch ? "8 shards" : "");
    expect(containsBox({ x: 0, y: 0, width: 194, height: isSketch ? 76 : 53 }, content.text)).toBe(true);
  }
});

test.each(detailLevels)("keeps the icon and the count inside the card and off the name at level %s", (level) => {
  const size = { width: 194, height: 76 };
  const options = { level, isSketch: false, keepsIcon: true };
  for (const name of [...names, "Recommendation service"]) {
    const content = layoutCard({ name, subtitle: "", count: "×160" }, size, options);
    const { lines, fontSize, lineHeight } = content.name;
    for (const box of [content.tile, content.count].filter((box) => box !== null)) {
      expect(containsBox({ x: 0, y: 0, ...size }, box), name).toBe(true);
      lines.forEach((line, index) => {
        const y = content.text.y + index * lineHeight;
        const lineBox = { x: content.text.x, y, width: textWidth(line, fontSize, 600), height: lineHeight };
        expect(overlaps(box, lineBox), name).toBe(false);
      });
    }
  }
});

test("moves the count below a name that fills its line", () => {
  const layOut = (name: string) =>
    layoutCard({ name, subtitle: "", count: "×160" }, { width: 194, height: 76 }, { level: "medium", isSketch: false });
  expect(layOut("API")).toMatchObject({ caption: "", count: { x: expect.any(Number) } });
  expect(layOut("Checkout service")).toMatchObject({ caption: "×160", count: null });
});

const sizes = [120, 194, 400].flatMap((width) =>
  [0, 40, 300].map((extra) => ({ width, height: cardHeightFor(description, width) + extra })),
);
const variants = detailLevels.flatMap((level) => [true, false].map((isSketch) => ({ level, isSketch })));

test.each(sizes)("keeps the content inside a card of $width × $height, above its bar", (size) => {
  for (const options of variants) {
    for (const name of names) {
      const content = layoutCard({ ...card, name }, size, options);
      const area = { x: 0, y: 0, ...size, height: size.height - (options.isSketch ? 0 : 12) };
      expect(containsBox(area, content.text)).toBe(true);
      expect(content.tile !== null && overlaps(content.tile, content.text)).toBe(false);
      expect(content.description.lines.join(" ")).toBe(description.replaceAll("\n", " "));
    }
  }
});

test.each(detailLevels)("shows a store's data only at a legible size at level %s", (level) => {
  const [size, options] = [
    { width: 194, height: 76 },
    { level, isSketch: false },
  ];
  for (const name of ["Lot search", "Invoice archive store"]) {
    const { data, text } = layoutCard({ name, subtitle: "", data: "Lot · about 1 s behind" }, size, options);
    expect(data.lines.join(" ")).toBe(level === "least" || level === "tiny" ? "" : "Lot · about 1 s behind");
    expect(data.fontSize).toBeGreaterThanOrEqual(11);
    expect(text.height).toBeLessThanOrEqual(cardScales[level].headerHeight);
  }
});
