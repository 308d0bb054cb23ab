import { expect, test } from "vitest";
import { setCellRate } from "#src/analysis/editing/rates/set-cell-rate.ts";
import type { Design } from "#src/core/design/document.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { rateGuesses } from "./rate-guesses.ts";

test("the label has the actual mix if a route has its own rate", () => {
  const sketch =
    "fans 2000/s -> api gateway -> seat service -> redis, seats db\napi gateway -> event service -> events db";
  expect(rateGuesses(sketchFrom(sketch))[0]?.label).toBe("90% reads, 10% writes");
  const [routed] = rateGuesses(sketchFrom(`${sketch}\nfans writes 1200/s to seat service`));
  expect(routed?.effect).toMatch(/^7\d\d\sreads\/s and 1,2\d\d\swrites\/s$/);
  expect(routed?.label).toMatch(/^3\d(\.\d)?% reads, 6\d(\.\d)?% writes$/);
});

test("the mix is no guess once both of its rates are typed", () => {
  const sketch = "fans 2200/s -> seat service -> redis, seats db";
  const type = (design: Design, operation: "read" | "write", ratePerSecond: number) =>
    required(
      valueOrNull(setCellRate(design, { source: "fans", serviceId: "seat-service", operation, ratePerSecond })),
      "a design",
    );
  const withReads = type(sketchFrom(sketch), "read", 2000);
  expect(rateGuesses(withReads)).toHaveLength(1);
  expect(rateGuesses(type(withReads, "write", 200))).toEqual([]);
});
