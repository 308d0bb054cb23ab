import { afterEach, expect, test, vi } from "vitest";
import { currentRoute, type Route } from "./route.ts";

afterEach(() => {
  vi.unstubAllGlobals();
});

test.each<[string, Route]>([
  ["#/on-call/design-1.a/482913", { screen: "design", id: "design-1.a" }],
  ["#/fidelity", { screen: "manual", page: "fidelity" }],
])("the released link %s opens the nearest page", (hash, route) => {
  vi.stubGlobal("location", { hash });
  expect(currentRoute()).toEqual(route);
});
