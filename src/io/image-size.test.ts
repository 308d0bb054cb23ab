import * as fc from "fast-check";
import { expect, test } from "vitest";
import { computeImageSize, maxImagePixels, maxImageSide } from "./image-size.ts";

test("computeImageSize uses the requested scale for a typical diagram", () => {
  expect(computeImageSize(1400, 900, 2)).toEqual({ width: 2800, height: 1800, scale: 2 });
});

test("computeImageSize scales a wide diagram down to the browser's max side length", () => {
  expect(computeImageSize(20_000, 100, 2).width).toBe(maxImageSide);
});

test("computeImageSize stays within browser limits and preserves the aspect ratio", async () => {
  const side = fc.integer({ min: 100, max: 200_000 });
  await fc.assert(
    fc.property(side, side, fc.constantFrom(1, 2), (width, height, requestedScale) => {
      const size = computeImageSize(width, height, requestedScale);
      expect(Math.max(size.width, size.height)).toBeLessThanOrEqual(maxImageSide);
      expect(size.width * size.height).toBeLessThanOrEqual(maxImagePixels);
      expect(size.scale).toBeLessThanOrEqual(requestedScale);
      expect(Math.abs(size.width - width * size.scale)).toBeLessThanOrEqual(1);
      expect(Math.abs(size.height - height * size.scale)).toBeLessThanOrEqual(1);
    }),
  );
});
