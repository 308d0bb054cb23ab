import * as v from "valibot";
import { optionalOutageSettings } from "#src/core/component-api/outage-settings.ts";
import { byDefinition, text } from "#src/core/design/setting-builders.ts";

export const settings = v.object({
  allows: text({
    title: "Allowed traffic",
    default: "",
    help: "A free-text description of the allowed sources and ports.",
    source: byDefinition,
    group: "Security group",
  }),
  ...optionalOutageSettings("security group"),
});
