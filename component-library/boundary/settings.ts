import * as v from "valibot";
import { optionalOutageSettings } from "#src/core/component-api/outage-settings.ts";
import { byDefinition, optionalQuantity, text } from "#src/core/design/setting-builders.ts";

export const settings = v.object({
  purpose: text({
    title: "Purpose",
    default: "",
    help: "The reason that these components are grouped.",
    source: byDefinition,
    group: "Boundary",
  }),
  cores: optionalQuantity({
    title: "Shared CPU cores",
    unit: "count",
    minimum: 1,
    maximum: 10_000,
    integer: true,
    help: "Models the boundary as one machine: all instances inside compete for these cores, based on their vCPUs. If empty, each instance has a dedicated machine.",
    source: byDefinition,
    group: "Boundary",
  }),
  ...optionalOutageSettings("boundary"),
});
