import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Settings } from "#src/core/design/document.ts";
import { required } from "#src/core/util/required.ts";
import { knownSettingTest } from "./default-inputs.ts";

test.each([
  ["external-api", "map-service", "latencyMs", true],
  ["external-api", "google-maps", "latencyMs", false],
  ["cdn", "cloudfront", "hitRatio", false],
])("only two numbers can equal a preset's by coincidence: %s/%s", (kind, id, setting, isSet) => {
  const preset = required(
    catalog.get(kind)?.presets.find((each) => each.id === `${kind}/${id}`),
    "preset",
  );
  expect(knownSettingTest({ id, kind, settings: preset.settings as Settings }, preset)(setting)).toBe(isSet);
});
