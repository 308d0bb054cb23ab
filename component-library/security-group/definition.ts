import * as v from "valibot";
import { noCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { groupReliability, optionalOutageSettings } from "#src/core/component-api/outage-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { defined, text } from "#src/core/design/setting-builders.ts";

const settings = v.object({
  allows: text({
    title: "Allowed traffic",
    default: "",
    help: "A free-text description of the allowed sources and ports.",
    group: "Security group",
  }),
  ...optionalOutageSettings("security group"),
});

export default defineKind({
  id: "security-group",
  title: "Security group",
  category: "zones",
  role: "container",
  wash: 1,
  summary: "Firewall rules that control who can call a group of components.",
  keywords: [
    "firewall rules",
    "network policy",
    "acl",
    "nsg",
    "ports",
    "micro-segmentation",
    "zero trust",
    "iptables",
    "nacl",
    "network acl",
  ],
  settings,
  cost: () => noCost("Security groups are free."),
  reliability: groupReliability,
  caption: ({ allows }) => (allows.trim() === "" ? "security group" : `allows ${allows}`),
  // biome-ignore format: a table
  presets: [
    preset("web-tier", "Web tier: HTTPS from everywhere", { allows: "HTTPS from everywhere" },
      defined("Documents access rules only.")),
    preset("data-tier", "Data tier: from the application only", { allows: "the database port from the application" },
      defined("Documents access rules only.")),
    preset("kubernetes-network-policy", "Kubernetes network policy", { allows: "what its policy names" },
      defined("Documents access rules only.")),
  ],
});
