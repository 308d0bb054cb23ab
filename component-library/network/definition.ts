import * as v from "valibot";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { groupReliability, optionalOutageSettings } from "#src/core/component-api/outage-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { choice, defined } from "#src/core/design/setting-builders.ts";

const settings = v.object({
  access: choice({
    title: "Access",
    default: "private",
    choices: [
      { value: "private", title: "Private" },
      { value: "public", title: "Public" },
    ],
    help: "A public network is reachable from the internet. A private network is reachable only from within the design.",
    group: "Network",
  }),
  ...optionalOutageSettings("network"),
});

export default defineKind({
  id: "network",
  title: "Network",
  category: "zones",
  role: "container",
  wash: 1,
  summary: "A network or subnet that controls where its components are reachable from.",
  keywords: ["vpc", "subnet", "virtual network", "vnet", "public", "private", "dmz", "lan", "vlan"],
  settings,
  cost: () => noCost("Networks are free. Data transfer is billed on connections."),
  reliability: groupReliability,
  caption: ({ access }) => `${access} network`,
  // biome-ignore format: a table
  presets: [
    preset("vpc", "VPC", {}, defined("Sets network access only.")),
    preset("public-subnet", "Public subnet", { access: "public" }, defined("Sets network access only.")),
    preset("private-subnet", "Private subnet", { access: "private" }, defined("Sets network access only.")),
    preset("dmz", "DMZ", { access: "public" }, defined("Sets network access only.")),
    preset("on-premises-network", "On-premises network", { access: "private" }, defined("Sets network access only.")),
  ],
});
