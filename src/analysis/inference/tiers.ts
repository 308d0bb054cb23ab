import { catalog } from "#library/catalog.ts";
import { applicationKinds, backgroundKinds } from "#library/families.ts";
import { splitWords } from "#src/core/component-api/names/name-table.ts";

/** The position of a component on a request path, which decides the calls that make sense for it. */
export type Tier = "client" | "router" | "frontend" | "app" | "worker" | "broker" | "store" | "platform" | "telemetry";

const kindsByTier: readonly (readonly [Tier, ReadonlySet<string>])[] = [
  ["client", new Set(["client"])],
  ["telemetry", new Set(["monitoring", "log-pipeline"])],
  ["router", new Set(["reverse-proxy", "load-balancer", "api-gateway", "cdn", "firewall"])],
  ["worker", backgroundKinds],
  ["app", applicationKinds],
];

export const frontendNames =
  /^(?:ui|frontend) (?!.*(?:proxy|gateway|api|db|cache|redis))|(?:^| )(?:front ?(?:end)?|storefront|ui|webui|www|website|dashboard|client|spa|web ?app)(?: (?:app|web|v?\d+|service|server|dev|prod|react|vue|nginx|depl\w*))*$/;

/** @param name tells a frontend from other applications */
export function tierOfKind(kind: string, name = ""): Tier {
  const tier = kindsByTier.find(([, kinds]) => kinds.has(kind))?.[0];
  if (tier === "app" && frontendNames.test(splitWords(name.slice(0, 200)).join(" "))) return "frontend";
  const { role, category } = catalog.get(kind) ?? {};
  if (tier !== undefined || role === "broker") return tier ?? "broker";
  return category === "data" || kind === "cache" ? "store" : "platform";
}

export const hasTier = ({ tier }: { readonly tier: Tier }, ...tiers: readonly Tier[]): boolean => tiers.includes(tier);

/** Returns true for the team's own code, which can call anything. */
export const isApplication = (node: { readonly tier: Tier }): boolean => hasTier(node, "frontend", "app", "worker");

export const isBackingService = (node: { readonly tier: Tier }): boolean => hasTier(node, "store", "broker");
