import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { required } from "#src/core/util/required.ts";
import { knownSettingTest } from "./default-inputs.ts";

test("a latency and an SLA that happen to equal a preset's are stated, unless the component has its name", () => {
  const preset = required(
    catalog.get("external-api")?.presets.find(({ id }) => id === "external-api/map-service"),
    "preset",
  );
  const isStated = (name: string): boolean =>
    knownSettingTest({ id: "api", kind: "external-api", name, settings: preset.settings }, preset)("latencyMs");
  expect([isStated("Bookings"), isStated(preset.title)]).toEqual([true, false]);
});
