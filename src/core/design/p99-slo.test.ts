import { expect, test } from "vitest";
import { p99SloOf, withP99Slo } from "./slo-targets.ts";

test("setting and removing the p99 SLO keeps the other percentiles", () => {
  const p50 = { percentile: 50, ms: 20 };
  const journey = { id: "j", source: "client", latencyTargets: [p50] };
  const changed = withP99Slo(withP99Slo(journey, 200), 300);
  expect(changed.latencyTargets).toEqual([p50, { percentile: 99, ms: 300 }]);
  expect([p99SloOf(journey), p99SloOf(changed)]).toEqual([null, 300]);
  expect(withP99Slo(changed, null)).toEqual(journey);
  expect(withP99Slo(withP99Slo({ id: "j", source: "client" }, 200), null)).toEqual({ id: "j", source: "client" });
});
