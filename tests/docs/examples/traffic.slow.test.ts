import { expect, test } from "vitest";
import { required } from "#src/core/util/required.ts";
import { ratesByConnection, runExample } from "../example-tables.ts";
import { readCodeBlocks } from "../pages.ts";

test("the frontend in docs/reference/inference.md sends each request to one of its services", () => {
  const text = readCodeBlocks("docs/reference/inference.md", "text").find((sketch) => sketch.includes("web app"));
  expect(ratesByConnection(runExample(required(text, "the example")))).toMatchObject({
    "Web app → Cart service": expect.closeTo(300),
    "Web app → Order service": expect.closeTo(300),
    "Web app → Menu service": expect.closeTo(300),
  });
});
