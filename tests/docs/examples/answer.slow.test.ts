import { expect, test } from "vitest";
import { analyze, readDesign } from "#src/api/api.ts";
import { required } from "#src/core/util/required.ts";
import { readText } from "../pages.ts";

test("auto-sizing gives the two limits that docs/reference/results.md describes", () => {
  const text = /In `(users .*?)`, Plimsoll chooses/.exec(readText("docs/reference/results.md"))?.[1];
  const { loadLimit, withScaling } = analyze(readDesign(required(text, "the example")));
  expect([withScaling?.loadLimit?.node, loadLimit?.node]).toEqual(["postgresql", "api"]);
});
