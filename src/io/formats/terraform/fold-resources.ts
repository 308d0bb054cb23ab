import { appendTo, ascending, onlyItem } from "#src/core/util/collections.ts";
import { callPath } from "./find-references.ts";
import { type Component, ofType, ownersOf, type Reference, type Resource } from "./resource.ts";

/** Attributes that refer to a resource for some reason other than traffic, such as logs, code, or encryption. */
const incidentalPath =
  /^(?:tags|tags_all|labels|description|comment|triggers|availability_zone|zone|location|region|s3_(?:bucket|key|object_version)|script_location|command|source_archive_\w+|build_config|\w+\.data_format_conversion_configuration|code|storage_account_(?:name|access_key)|secret_string|secret_data|value|assume_role_policy|redrive_allow_policy|storage_container_endpoint|storage_access_key|mutual_tls_\w+|condition\.host_header|(?:callback|logout)_urls|cors_\w+|aliases|(?:\w+_)?(?:password|username))(?:\.|$)|(?:^|[._])(?:logs?|logging|kms|encryption|diagnostics|monitoring)(?:[._]|$)/;

export function isIncidental({ path }: Reference): boolean {
  return !callPath.test(path) && incidentalPath.test(path);
}

export function isPermission({ type }: Resource): boolean {
  return /_iam_|role_assignment|service_account|assigned_identity/.test(type);
}

/** Whether the reference names something that a policy allows its role to use. */
export function isGrant(from: Resource, { path, target }: Reference): boolean {
  return (
    isPermission(from) &&
    !isPermission(target) &&
    /^(?:policy|inline_policy|statement\.resources|scope|bucket|topic|secret_id|dataset_id)(?:\.|$)/.test(path)
  );
}

/** Limits the work for a supporting resource that a very large number of components share. */
const maxOwners = 200;

/** Folds each supporting resource, such as a listener or a task definition, into the components that it serves. */
export function foldResources(resources: readonly Resource[]): readonly Component[] {
  const [byAttribute, byDependency] = [new Map<Resource, Resource[]>(), new Map<Resource, Resource[]>()];
  for (const from of resources)
    for (const reference of from.references) {
      const { target, path } = reference;
      if (path && !callPath.test(path)) {
        from.neighbors.push(target);
        target.neighbors.push(from);
      }
      if (from.tier !== target.tier || from.depth === target.depth) continue;
      const isCall = callPath.test(path) && !target.type.startsWith("data.");
      const isUnclear = !path && (isPermission(from) || isPermission(target));
      if (isCall || isUnclear || isIncidental(reference) || isGrant(from, reference)) continue;
      const [part, owner] = depthOf(from) > depthOf(target) ? [from, target] : [target, from];
      appendTo(path ? byAttribute : byDependency, part, owner);
    }

  const byModule = new Map<string, Resource[]>();
  for (const resource of resources.toSorted(ascending(depthOf))) {
    const { kind, foldsInto = /^/, tier, depth, modulePrefix } = resource;
    if (tier === undefined) continue;
    const peers = byModule.getOrInsertComputed(modulePrefix + tier, () => []);
    // A plan omits references through local values. In a module with one component, the rest can only serve it.
    const users =
      byAttribute.get(resource) ??
      byDependency.get(resource) ??
      (modulePrefix && depth && onlyItem(ownersOf(peers)) ? peers : []);
    resource.owners = ownersOf(ofType(users, foldsInto)).slice(0, maxOwners);
    if (kind && resource.owners.length === 0)
      resource.owners = [Object.assign(resource, { kind, tier, resources: [], incoming: [], outgoing: [] })];
    for (const owner of resource.owners) owner.resources.push(resource);
    if (peers.length < maxOwners) peers.push(resource);
  }
  return resources.filter(isComponent);
}

export const depthOf = ({ depth = 0 }: Resource): number => depth;
export const isComponent = (resource: Resource): resource is Component => resource.owners[0] === resource;
