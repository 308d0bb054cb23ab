import { expect, test } from "vitest";
import { looksLikeDesign } from "#src/editor/shared/import-request.ts";
import { annotationFromText } from "./pasted-text.ts";

test("annotationFromText trims whitespace and creates text for one line, or a note for several", () => {
  expect(annotationFromText("  No seat is sold twice\n")).toMatchObject({
    type: "text",
    text: "No seat is sold twice",
  });
  expect(annotationFromText("web\r\napi\r\npg")).toMatchObject({ type: "note", text: "web\napi\npg" });
});

test("annotationFromText wraps long text at a readable width", () => {
  const short = annotationFromText("Redis").size;
  const long = annotationFromText("Seats are held for ten minutes while people pay. ".repeat(20)).size;
  expect(short.height).toBe(22);
  expect(long.width).toBeLessThan(500);
  expect(long.height).toBeGreaterThan(10 * short.height);
});

test("looksLikeDesign accepts only objects with a design key such as nodes", () => {
  expect(looksLikeDesign("```json\n{ “nodes”: [] }\n```")).toBe(true);
  expect(looksLikeDesign("{ nodes: [] }")).toBe(true);
  expect(looksLikeDesign("{ three nodes }")).toBe(false);
  expect(looksLikeDesign("{".repeat(100_000))).toBe(false);
  expect(looksLikeDesign('he said "nodes"')).toBe(false);
});
