import { expect, test } from "vitest";
import { edgeRatesOf } from "#tests/support/io/edge-rates.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";

const cached = "users 1k/s 10% writes -> api -> cache 90% hit rate";
const supplier = "supplier (external): on miss";

test.each([
  [`${cached}; api -> ${supplier}`, { "api>supplier": 100 }],
  [`${cached} -> ${supplier}`, { "cache>supplier": 100 }],
  [`${cached}, pricing service: on miss`, { "api>pricing service": 100 }],
  [`${cached}, mysql, ${supplier}`, { "api>supplier": 100, "api>mysql": 190 }],
  [`${cached}, mysql: on miss, ${supplier}`, { "api>supplier": 90, "api>mysql": 190 }],
  [`${cached}, user service: on miss; user service -> mysql`, { "user service>mysql": 190 }],
  [`journey Buy: writes 1k/s { app -> api -> cache 90%, ${supplier} }`, { "api>supplier": 100 }],
])("sends every write to a data store, but only misses to other origins: %s", (text, rates) => {
  expect(edgeRatesOf(applyTextSyntax(text).design)).toMatchObject(rates);
});

const scanner = "api -> scanner (lambda) 400ms";

test.each([
  [`users 10/s -> ${scanner}: x50 in parallel`, 50, []],
  [`users 10/s -> ${scanner}: scan, parallel, x50`, 50, []],
  [`users 10/s -> ${scanner}: 50 calls in parallel`, 50, []],
  [`users 10/s -> ${scanner}: x50 in parallel, concurrent calls: 5`, 5, []],
  [`users 1/s -> ${scanner}: x500 in parallel`, 100, [expect.stringContaining("100 at a time")]],
  [`journey Scan: reads 10/s { users -> ${scanner}: x50 in parallel }`, 50, []],
])("makes the calls at once: %s", (text, concurrentCalls, expectedWarnings) => {
  const { design, warnings } = applyTextSyntax(text);
  expect([...design.edges.values()].at(-1)?.settings).toMatchObject({ concurrentCalls });
  expect(edgeRatesOf(design)).toMatchObject({ "api>scanner": 500 });
  expect(warnings).toEqual(expectedWarnings);
});
