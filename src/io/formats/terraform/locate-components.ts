import { callPath } from "./find-references.ts";
import { type Component, type FoldedResources, isPermission } from "./fold-resources.ts";
import { type Resource, valuesOf } from "./resource.ts";

export interface Location {
  readonly network: Resource | undefined;
  /** Set only if all instances are in one zone. */
  readonly zone: string | undefined;
}

const networkType = /^(?:aws_(?:default_)?vpc|google_compute_network|azurerm_virtual_network)$/;
/** Resources that lead from a component to its network. */
const networkLinkType = /_(?:subnet|subnetwork|subnet_group|security_group|compute_router)$/;
const zonePaths = ["availability_zone", "availability_zones", "zone", "zones", "location_id"];

/** Returns the network and the zone that a component runs in. */
export function locateComponent(
  { resources }: Component,
  { references }: FoldedResources,
  isReplicated: boolean,
): Location {
  const own = resources.filter((resource) => !isPermission(resource));
  const reached = new Set(own);
  const networks = new Set<Resource>();
  for (const resource of reached)
    for (const { target, path } of references.get(resource) ?? []) {
      // A firewall rule can name a peer's network, and a variable can name any subnet.
      if (path !== null && (callPath.test(path) || /^(?:in|e)gress|network_rules|ip_restriction/.test(path))) continue;
      if (networkType.test(target.type)) networks.add(target);
      else if (networkLinkType.test(target.type)) reached.add(target);
    }
  // A network module refers to its own network through a local value, which a plan omits.
  const [{ modulePrefix = "", type = "" } = {}] = resources;
  if (networks.size === 0 && /_(?:nat|internet)_gateway$/.test(type))
    for (const other of references.keys())
      if (networkType.test(other.type) && other.modulePrefix === modulePrefix) networks.add(other);
  const zonesOf = (list: readonly Resource[]): ReadonlySet<string> =>
    new Set(list.flatMap((resource) => zonePaths.flatMap((path) => valuesOf(resource, path))));
  const explicit = zonesOf(own);
  const subnets = [...reached].filter((each) => each.type.endsWith("_subnet"));
  const isKnown = subnets.every((subnet) => zonesOf([subnet]).size > 0);
  const zones = [...(explicit.size > 0 ? explicit : isKnown ? zonesOf(subnets) : [])];
  const [zone = ""] = zones;
  return {
    network: networks.size === 1 ? [...networks][0] : undefined,
    zone: zones.length === 1 && !isReplicated && /^[\w-]{1,40}$/.test(zone) ? zone : undefined,
  };
}
