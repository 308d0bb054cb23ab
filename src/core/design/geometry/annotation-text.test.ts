import { expect, test } from "vitest";
import type { Annotation } from "../document.ts";
import { annotationSize, fitAnnotationText, wholeTextScale } from "./annotation-text.ts";

test.each([
  ["Add a standby", 24, 24],
  ["Internationalizationists", 13, 20],
  ["One\nTwo\nThree\nFour", 13, 20],
  ["Shard the orders by city. ".repeat(20).trim(), 12, 13],
])("enlarges a note only as far as its text stays whole: %#", (text, min, max) => {
  const note: Annotation = { id: "note", type: "note", text };
  const box = annotationSize(note);
  const { lines } = fitAnnotationText(note, box, wholeTextScale(note, box, 24));
  expect(lines.map(({ runs }) => runs[0]?.text).join(" ")).toBe(text.replaceAll("\n", " "));
  expect(lines[0]?.size).toBeGreaterThanOrEqual(min);
  expect(lines[0]?.size).toBeLessThanOrEqual(max);
});

const wideTable = [
  "| Environment | Notifications | Authentication | Recommendations | Infrastructure | Observability |",
  "|-|-|-|-|-|-|",
  "| Production | 3 | 4 | 12 | 2 | 1 |",
].join("\n");

function linesOf(annotation: Annotation): readonly string[] {
  const { lines } = fitAnnotationText(annotation, annotationSize(annotation), 1);
  return lines.map(({ runs }) => runs.map(({ text }) => text).join(""));
}

test.each<Partial<Annotation>>([
  { type: "note" },
  { type: "note", size: { width: 220, height: 110 } },
  { type: "text" },
  { type: "text", textSize: "medium" },
])("a %j at its default size fits its table, heading, and longest word", (fields) => {
  const withText = (text: string): Annotation => ({ id: "note", type: "note", text, ...fields });
  expect(linesOf(withText(wideTable)).slice(0, 6)).toEqual(wideTable.match(/[A-Z]\w+/g)?.slice(0, 6));
  expect(linesOf(withText("# Checkout failover runbook"))).toEqual(["Checkout failover runbook"]);
  const word = "OrderFulfillmentNotificationDispatcher.retryQueue";
  expect(linesOf(withText(`See ${word}`)).join(" ")).toBe(`See ${word}`);
});

test.each([
  ["prose", { text: "Shard the orders by city. ".repeat(9) }, 220],
  ["text without spaces", { text: "按城市对订单进行分片".repeat(3) }, 220],
  ["a word that no width fits", { text: "x".repeat(300) }, 220],
  ["a size that the user set", { text: wideTable, size: { width: 200, height: 110 } }, 200],
])("a note keeps its width with %s", (_, fields, width) => {
  expect(annotationSize({ id: "note", type: "note", ...fields }).width).toBe(width);
});
