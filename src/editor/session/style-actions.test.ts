import { expect, test } from "vitest";
import type { Annotation, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { styleChoiceOf } from "./style-actions.ts";

const service: DesignNode = { id: "api", kind: "service", highlight: "red" };
const edge: DesignEdge = { id: "call", source: "api", target: "db", color: "red" };
const arrow: Annotation = { id: "arrow", type: "arrow", ends: [{ at: "api" }, { at: "db" }] };

test("a property ignores the items that it doesn't apply to", () => {
  expect(styleChoiceOf([service], "line")).toBeNull();
  expect(styleChoiceOf([service, edge], "line")?.current).toBe("elbow");
});

test("a property has a current value only if the items look the same", () => {
  expect(styleChoiceOf([service, edge], "color")?.current).toBe("red");
  expect(styleChoiceOf([edge, arrow], "line")).toHaveProperty("current", undefined);
  expect(styleChoiceOf([{ ...edge, line: "straight" }, arrow], "line")?.current).toBe("straight");
});

test("a connection's dash can be automatic, but an arrow's can't", () => {
  expect(styleChoiceOf([edge], "dash")).toEqual({ current: null, options: [null, "solid", "dashed", "dotted"] });
  expect(styleChoiceOf([arrow], "dash")).toEqual({ current: "dotted", options: ["solid", "dashed", "dotted"] });
});
