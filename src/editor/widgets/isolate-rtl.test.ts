import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { isolateRtl } from "./isolate-rtl.tsx";

const render = (text: string) => renderToStaticMarkup(isolateRtl(text));

test("isolateRtl wraps each right-to-left name in <bdi> and leaves other text unchanged", () => {
  expect(isolateRtl("Search API: 2 instances")).toBe("Search API: 2 instances");
  expect(render("מסד נתונים: 2 instances")).toBe("<bdi>מסד נתונים</bdi>: 2 instances");
  expect(render("Without مخزن, بحث and Redis")).toBe("Without <bdi>مخزن</bdi>, <bdi>بحث</bdi> and Redis");
  expect(render("א (3)")).toBe("<bdi>א</bdi> (3)");
});
