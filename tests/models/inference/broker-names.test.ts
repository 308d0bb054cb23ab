import { expect, test } from "vitest";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";

test.each([
  ["gateway -> events -> redis, mysql", "service"],
  ["gateway -> events -> mysql", "service"],
  ["gateway -> events -> s3, snowflake", "pub-sub"],
  ["gateway -> events -> worker, mysql", "pub-sub"],
  ["api -> events -> redis, mysql", "pub-sub"],
])("lets the connections decide the type of a broker's name in %j", (chain, kind) => {
  expect(applyTextSyntax(`fans 4k/s -> ${chain}`).design.nodes.get("events")?.kind).toBe(kind);
});
