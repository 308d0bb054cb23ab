import { expect, test } from "vitest";
import zone from "./definition.ts";

test("a zone is down 30 min/year (0.25 outages of 2 h), and two zones overlap for 0.1 s/year", () => {
  const { mtbfHours, mttrMinutes } = zone.reliability({});
  const availability = mtbfHours / (mtbfHours + mttrMinutes / 60);
  expect((1 - availability) * 365.25 * 24 * 60).toBeCloseTo(30, 2);
  expect(1 - (1 - availability) ** 2).toBeCloseTo(0.9999999967, 10);
});

test("a Tier III data center is down 1.6 h/year, and a Tier I data center 28.8 h/year", () => {
  const downtimeHours = (tier: string) => {
    const preset = zone.presets.find(({ title }) => title === `Data center, Tier ${tier}`);
    const { mtbfHours, mttrMinutes } = zone.reliability(preset?.settings ?? {});
    return (1 - mtbfHours / (mtbfHours + mttrMinutes / 60)) * 8760;
  };
  expect(downtimeHours("III")).toBeCloseTo(1.6, 1);
  expect(downtimeHours("I")).toBeCloseTo(28.8, 1);
});

test("is a group and serves no requests", () => {
  expect(zone.isContainer).toBe(true);
  expect(zone.serving({})).toBeNull();
});
