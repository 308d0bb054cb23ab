import * as v from "valibot";
import { outageSettings } from "#src/core/component-api/outage-settings.ts";
import { estimate } from "#src/core/design/setting-builders.ts";
export const settings = v.object({
  ...outageSettings({
    mtbfHours: 35_064,
    mttrMinutes: 120,
    groupLabel: "zone",
    source: estimate("A zone has one two-hour outage every four years."),
  }),
});
