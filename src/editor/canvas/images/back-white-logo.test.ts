import { expect, test } from "vitest";
import { hasWhiteOutline } from "./back-white-logo.ts";

const colors: Readonly<Record<string, readonly number[]>> = {
  ".": [0, 0, 0, 0],
  w: [255, 255, 255, 255],
  b: [0, 0, 0, 255],
  r: [220, 0, 0, 255],
};

test.each([
  ["a white shape", true, ".... .ww. .ww. ...."],
  ["a colored mark beside a longer white name", true, "...... rr.www rr.www ......"],
  ["a black shape", false, ".... .bb. .bb. ...."],
  ["a white letter in a colored shape", false, ".rrrr. rwwwwr rwwwwr .rrrr."],
  ["an opaque white image", false, "www wbw www"],
  ["an empty image", false, ".. .."],
])("%s needs a dark background: %s", (_, expected, rowsText) => {
  const rows = rowsText.split(" ");
  const data = Uint8ClampedArray.from([...rows.join("")].flatMap((pixel) => colors[pixel] ?? []));
  expect(hasWhiteOutline({ data, width: rows[0]?.length ?? 0, height: rows.length })).toBe(expected);
});
