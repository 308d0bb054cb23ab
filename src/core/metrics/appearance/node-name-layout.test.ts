import fc from "fast-check";
import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { layoutNodeName, nodeNameFont } from "./node-name-layout.ts";

const metricText = "54%";

test.each([
  ["Redirect API", ["Redirect API"], 0],
  ["Read replica 2", ["Read replica 2"], 1],
  ["Notification dispatcher", ["Notification", "dispatcher"], 0],
  // A long first word takes the whole first line, so the metric moves to the second.
  ["Authentication service", ["Authentication", "service"], 1],
  ["AuthenticationService", ["Authentication", "Service"], 1],
  ["注文管理サービス東京リージョン", ["注文管理サー", "ビス東京リージョン"], 0],
] as const)("wraps %s between words", (name, lines, expectedMetricLine) => {
  expect(layoutNodeName(name, metricText)).toEqual({ lines, metricLine: expectedMetricLine });
});

test("shows every component type's title in full", () => {
  for (const { title } of catalog.values()) {
    expect(layoutNodeName(title, metricText).lines.join(" ").replace(/\s/g, "")).toBe(title.replace(/\s/g, ""));
  }
});

test("shows a name of 24 average-width characters in full", () => {
  const char = fc.constantFrom(..."abcdefghiklnoprstuvxyz");
  const word = fc.string({ unit: char, minLength: 1, maxLength: 12 });
  fc.assert(
    fc.property(fc.array(word, { minLength: 1, maxLength: 6 }), (list) => {
      const name = list.join(" ").slice(0, 24).trim();
      expect(layoutNodeName(name, metricText).lines.join("").replace(/\s/g, "")).toBe(name.replace(/\s/g, ""));
    }),
    { seed: 17, numRuns: 2000 },
  );
});

test("truncates the middle of a long name so that different endings stay visible", () => {
  const [eu, us] = ["eu-west-1", "us-east-1"].map((region) =>
    layoutNodeName(`Customer notification preferences service ${region}`, metricText),
  );
  expect(eu?.lines.join("")).toMatch(/^Customer.*….*eu-west-1$/);
  expect(us?.lines.join("")).toMatch(/us-east-1$/);
});

test("fits any name in two lines of the available width", () => {
  fc.assert(
    fc.property(fc.string({ unit: "grapheme", maxLength: 80 }), (name) => {
      const { lines, metricLine } = layoutNodeName(name, metricText);
      expect(lines.length).toBeLessThanOrEqual(2);
      for (const [index, line] of lines.entries()) {
        const width = textWidth(line, nodeNameFont.size, nodeNameFont.weight);
        expect(width).toBeLessThanOrEqual(index === metricLine ? 100 : 136);
      }
    }),
    { seed: 18 },
  );
});
