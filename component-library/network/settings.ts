import * as v from "valibot";
import { optionalOutageSettings } from "#src/core/component-api/outage-settings.ts";
import { byDefinition, choice } from "#src/core/design/setting-builders.ts";

export const settings = v.object({
  access: choice({
    title: "Access",
    default: "private",
    choices: [
      { value: "private", title: "Private" },
      { value: "public", title: "Public" },
    ],
    help: "A public network is reachable from the internet. A private network is reachable only from within the design.",
    source: byDefinition,
    group: "Network",
  }),
  ...optionalOutageSettings("network"),
});
