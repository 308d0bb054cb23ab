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
