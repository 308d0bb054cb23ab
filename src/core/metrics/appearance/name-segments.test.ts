import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { type NameSegment, type NodeDetailLevel, segmentNameWithMetrics, segmentPlainName } from "./name-segments.ts";
import { areaNextToMetric, nameAreas } from "./node-name-layout.ts";

const metricText = "54%";
const sizes = ["whole", "medium", "small", "least"] as const;

/** Returns the lines that a node shows at a detail level. */
function visibleLines(pieces: readonly NameSegment[], size: NodeDetailLevel): readonly string[] {
  const lines = [""];
  let isInGap = false;
  for (const { text, breakAfterAt, hiddenAt } of pieces) {
    const isHidden = hiddenAt.includes(size);
    lines.push(`${lines.pop()}${isHidden ? (isInGap ? "" : "…") : text}`);
    isInGap = isHidden;
    if (breakAfterAt.includes(size)) lines.push("");
  }
  return lines.map((line) => line.trim());
}

const withoutSpaces = (lines: readonly string[]) => lines.join("").replaceAll(" ", "");

const variants = [
  ["with metrics", (name: string) => segmentNameWithMetrics(name, metricText).pieces],
  ["without metrics", segmentPlainName],
] as const;

describe.each(variants)("a node %s", (variant, segmentsOf) => {
  const nameAreaAt = (name: string, size: NodeDetailLevel) => {
    if (size === "small") return nameAreas.alone;
    if (size === "least") return nameAreas.aloneLarge;
    if (variant === "without metrics") return nameAreas.sketched;
    return size === "medium"
      ? nameAreas.besideIcon
      : areaNextToMetric(metricText, segmentNameWithMetrics(name, metricText).figureLine);
  };

  test("shows every component type's title in full at every detail level", () => {
    for (const { title } of catalog.values())
      for (const size of sizes)
        expect(withoutSpaces(visibleLines(segmentsOf(title), size))).toBe(withoutSpaces([title]));
  });

  test.each([
    "Recommendation API",
    "Payment reconciliation",
    "Customer order history",
    "Notification dispatcher",
    "session-store-eu-west-1a",
    "PaymentGatewayConnector",
  ])("shows %s (up to 24 characters) in full at every detail level", (name) => {
    for (const size of sizes) expect(withoutSpaces(visibleLines(segmentsOf(name), size))).toBe(withoutSpaces([name]));
  });

  test("truncates the middle of a long name so that different endings stay visible", () => {
    for (const size of sizes) {
      const [eu, us] = ["eu-west-1", "us-east-1"].map((region) =>
        visibleLines(segmentsOf(`Customer notification preferences service ${region}`), size).join(""),
      );
      expect(eu).toMatch(/^Customer?.*….*west-1$/);
      expect(us).toMatch(/^Customer?.*….*east-1$/);
    }
  });

  test("fits any name in two lines of the available width", () => {
    fc.assert(
      fc.property(fc.string({ unit: "grapheme", minLength: 1, maxLength: 80 }), (name) => {
        const pieces = segmentsOf(name);
        expect(pieces.map(({ text }) => text).join("")).toBe(name);
        for (const size of sizes) {
          const { font, widthOf } = nameAreaAt(name, size);
          const lines = visibleLines(pieces, size);
          expect(lines.length).toBeLessThanOrEqual(2);
          for (const [index, line] of lines.entries())
            expect(textWidth(line, font.size, font.weight)).toBeLessThanOrEqual(widthOf(index) + 0.01);
        }
      }),
      { seed: 20_261_222, numRuns: 400 },
    );
  });
});
