import { expect, test } from "vitest";
import { formatEvidenceLabel, formatEvidenceValue } from "./format-evidence.ts";

test.each([
  ["demandPerSecond", 1200, "Demand", "1,200/s"],
  ["failedPerSecond", 20, "Additional failed requests", "20/s"],
  ["waitMsP99", 12, "Wait p99", "12 ms"],
  ["utilization", 0.78, "Utilization", "78%"],
  ["availability", 0.9995, "Availability (outages only)", "99.95%"],
  ["headroom", 1.28, "Headroom", "1.2×"],
  ["journeysLost", 2, "Journeys lost", "2"],
  ["copies", 1, "Replicas, including the primary", "1"],
  ["policy", "hash", "Policy", "hash"],
  ["capacityPerSecond", null, "Capacity", "–"],
  ["capacityLost", 0.125, "Capacity lost", "12.5%"],
  ["memoryNeededBytes", 120_000, "Memory needed", "120 kB"],
  ["monthlyCost", 1480, "Monthly cost", "$1,480"],
])("formats the evidence %s = %s as %s %s", (name, value, label, text) => {
  expect(formatEvidenceLabel(name)).toBe(label);
  expect(formatEvidenceValue(name, value).replaceAll(/[\u00a0\u202f]/g, " ")).toBe(text);
});
