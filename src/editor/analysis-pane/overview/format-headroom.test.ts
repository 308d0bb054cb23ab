import { expect, test } from "vitest";
import { analyzeFile, clientApiStore } from "#tests/support/editor/report.ts";
import { formatHeadroom } from "./format-headroom.ts";

function headroomOf(file: Readonly<Record<string, unknown>>, load = 1): ReturnType<typeof formatHeadroom> {
  const { design, report } = analyzeFile(file, load);
  return formatHeadroom(design, report);
}

test("rounds headroom and the load limit down", () => {
  expect(headroomOf(clientApiStore(399.9, 100, null))).toEqual({
    title: "Headroom: 299/s",
    detail: "Current load: 100/s. Load limit: 399/s, set by saturation of Orders API.",
    isWarning: false,
  });
});

test("shows the excess above the load limit", () => {
  expect(headroomOf(clientApiStore(80, 100, null))).toMatchObject({
    title: "Over the load limit by 20/s",
    isWarning: true,
  });
});

test("names the journey if its latency SLO is missed before saturation", () => {
  const file = clientApiStore(400, 100, 60);
  expect(headroomOf(file)?.detail).toMatch(/set by the latency SLO of order\.$/);
  expect(headroomOf(file)?.isWarning).toBe(false);
  expect(headroomOf(file, 3.9)?.isWarning).toBe(true);
});

test("returns null if nothing limits the load", () => {
  expect(headroomOf({ ...clientApiStore(400, 100), edges: [] })).toBeNull();
});
