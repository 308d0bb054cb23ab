import { expect, test } from "vitest";
import type { MetricsVisibility } from "#src/editor/session/metrics-visibility.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { isPeerOfSelection } from "./is-peer-of-selection.ts";

const design = sketchFrom("users 900/s -> api -> shard 1, shard 2, shard 3, cache 1, cache 2");

function peersOf(selected: readonly string[], metricsVisibility: MetricsVisibility = "auto"): readonly string[] {
  const state = { design, selectedNodes: new Set(selected), metricsVisibility, redaction: null };
  return [...design.nodes.keys()].filter((id) => isPeerOfSelection(state, id));
}

test("marks the other members of the selected component's set", () => {
  expect(peersOf(["shard-2"])).toEqual(["shard-1", "shard-3"]);
  expect(peersOf(["api"])).toEqual([]);
});

test("marks nothing if the analysis is off or several components are selected", () => {
  expect(peersOf(["shard-2"], "hidden")).toEqual([]);
  expect(peersOf(["shard-2", "api"])).toEqual([]);
});
