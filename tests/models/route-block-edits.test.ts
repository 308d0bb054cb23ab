import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { withoutMarks } from "#src/core/design/route.ts";
import { editText } from "#src/io/live-text/live-text.ts";
import { routesOf } from "../support/io/text-syntax.ts";

const textWith = (block: string): string => `app -> api -> redis, mysql, pricing, tax
journey Browse: reads 100/s ${block}`;
const blockWith = (calls: string): string => `{ app -> api -> redis; ${calls} }`;
const { design } = editText(emptyDesign(), textWith(blockWith("api -> mysql; api -> pricing")));

function callsAfter(block: string): string | undefined {
  const edited = editText(design, textWith(block));
  expect(edited.view.problems).toEqual([]);
  return routesOf(withoutMarks(edited.design))["Browse at api"];
}

test.each([
  ["adds", "api -> mysql; api -> pricing; api -> tax", "redis, mysql, pricing, tax"],
  ["removes", "api -> mysql", "redis, mysql"],
  ["reorders", "api -> pricing; api -> mysql", "redis, pricing, mysql"],
  ["labels", "api -> mysql; api -> pricing: quote", "redis, mysql, pricing label=quote"],
  ["groups", "api -> mysql; api -> pricing: in parallel", "redis, mysql & pricing"],
  ["repeats", "api -> mysql; api -> pricing: x3", "redis, mysql, pricing calls=3"],
  ["sets the operation of", "api -> mysql; api -> pricing: as write", "redis, mysql, pricing operation=write"],
  ["sets the condition of", "api -> mysql; api -> pricing: on miss", "redis, mysql, pricing condition=miss"],
])("an edit of a journey's block %s a call", (_, calls, expected) => {
  expect(callsAfter(blockWith(calls))).toBe(expected);
});
