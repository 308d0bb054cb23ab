import { expect, test } from "vitest";
import { addJourney, setRate } from "#src/core/design/commands/journey-commands.ts";
import { designWith, openSession } from "#tests/support/editor/session.ts";
import { shouldShowMetrics } from "./metrics-visibility.ts";

test("metrics are shown only if a journey has a rate above 0 and the user hasn't hidden them", () => {
  const { session, state } = openSession(designWith("web", "api"));
  expect(shouldShowMetrics(state())).toBe(false);
  session.run("Add", addJourney, { journey: { id: "j", source: "web", ratePerSecond: 0 } });
  expect(shouldShowMetrics(state())).toBe(false);
  session.run("Rate", setRate, { source: "web", ratePerSecond: 1000 });
  expect(shouldShowMetrics(state())).toBe(true);
  expect([...state().design.journeys.values()]).toEqual([{ id: "j", source: "web", ratePerSecond: 1000 }]);
  session.setMetricsVisibility("hidden");
  expect(shouldShowMetrics(state())).toBe(false);
  session.setMetricsVisibility("shown");
  expect(shouldShowMetrics(state())).toBe(true);
  session.undo();
  expect(shouldShowMetrics(state())).toBe(false);
});

test("setRate updates the journey with the same source and operation, or adds one", () => {
  const { session, state } = openSession(designWith("web"));
  session.run("Rate", setRate, { source: "web", ratePerSecond: 900 });
  session.run("Rate", setRate, { source: "web", ratePerSecond: 100, operation: "write" });
  session.run("Rate", setRate, { source: "web", ratePerSecond: 800 });
  const journeys = [...state().design.journeys.values()].map(({ operation, ratePerSecond }) => [
    operation,
    ratePerSecond,
  ]);
  expect(journeys).toEqual([
    [undefined, 800],
    ["write", 100],
  ]);
});
