import { appendTo, ascending, lookUpAll, unique } from "#src/core/util/collections.ts";
import { callPath } from "./find-references.ts";
import type { Reference, References, Resource } from "./resource.ts";
import { type ComponentType, findResourceType, type ResourceType } from "./resource-types.ts";

/** A resource that is a component, with the supporting resources that serve it. */
export interface Component {
  readonly resource: Resource;
  readonly type: ComponentType;
  readonly tier: number;
  /** Starts with the component's own resource. */
  readonly resources: Resource[];
}

export interface FoldedResources {
  readonly components: readonly Component[];
  readonly references: References;
  typeOf(resource: Resource): ResourceType | undefined;
  /** Returns the components that a resource is or serves. */
  ownersOf(resource: Resource): readonly Component[];
  /** Returns the resources that a resource's attributes name, and those that name it. */
  neighborsOf(resource: Resource): readonly Resource[];
}

/** Attributes that refer to a resource for some reason other than traffic, such as logs, code, or encryption. */
const incidentalPath =
  /^(?:tags|tags_all|labels|description|comment|triggers|availability_zone|zone|location|region|s3_(?:bucket|key|object_version)|script_location|command|source_archive_\w+|build_config|\w+\.data_format_conversion_configuration|code|storage_account_(?:name|access_key)|secret_string|secret_data|value|assume_role_policy|redrive_allow_policy|storage_container_endpoint|storage_access_key|mutual_tls_\w+|condition\.host_header|(?:callback|logout)_urls|cors_\w+|aliases|(?:\w+_)?(?:password|username))(?:\.|$)|(?:^|[._])(?:logs?|logging|kms|encryption|diagnostics|monitoring)(?:[._]|$)/;

export function isIncidental({ path }: Reference): boolean {
  return path !== null && !callPath.test(path) && incidentalPath.test(path);
}

export function isPermission({ type }: Resource): boolean {
  return /_iam_|role_assignment|service_account|assigned_identity/.test(type);
}

/** Whether the reference names something that a policy allows its role to use. */
export function isGrant(from: Resource, { path, target }: Reference): boolean {
  return (
    isPermission(from) &&
    !isPermission(target) &&
    /^(?:policy|inline_policy|statement\.resources|scope|bucket|topic|secret_id|dataset_id)(?:\.|$)/.test(path ?? "")
  );
}

/** Limits the work for a supporting resource that a very large number of components share. */
const maxOwners = 200;

/** Folds each supporting resource, such as a listener or a task definition, into the components that it serves. */
export function foldResources(resources: readonly Resource[], references: References): FoldedResources {
  const types = new Map(unique(resources.map(({ type }) => type)).map((type) => [type, findResourceType(type)]));
  const typeOf = ({ type }: Resource): ResourceType | undefined => types.get(type);
  const [byAttribute, byDependency] = [new Map<Resource, Resource[]>(), new Map<Resource, Resource[]>()];
  const adjacent = new Map<Resource, Resource[]>();
  for (const [from, list] of references)
    for (const reference of list) {
      const { target, path } = reference;
      if (path !== null && !callPath.test(path)) {
        appendTo(adjacent, from, target);
        appendTo(adjacent, target, from);
      }
      const [a, b] = [typeOf(from), typeOf(target)];
      if (a === undefined || b === undefined || a.tier !== b.tier || a.depth === b.depth) continue;
      const isCall = path !== null && callPath.test(path) && !target.type.startsWith("data.");
      const isUnclear = path === null && (isPermission(from) || isPermission(target));
      if (isCall || isUnclear || isIncidental(reference) || isGrant(from, reference)) continue;
      const [part, owner] = a.depth > b.depth ? [from, target] : [target, from];
      appendTo(path === null ? byDependency : byAttribute, part, owner);
    }

  const owners = new Map<Resource, readonly Component[]>();
  const byModule = new Map<string, Resource[]>();
  // A plan omits references through local values. In a module with one component, the rest can only serve it.
  const neighborsInModule = ({ modulePrefix }: Resource, { tier, depth }: ResourceType): readonly Resource[] => {
    const others =
      modulePrefix === "" || depth === 0 ? [] : (byModule.get(`${modulePrefix} ${tier}`) ?? []).slice(0, maxOwners);
    return new Set(lookUpAll(owners, others)).size === 1 ? others : [];
  };
  for (const resource of resources.toSorted(ascending((item) => typeOf(item)?.depth ?? 0))) {
    const type = typeOf(resource);
    if (type === undefined) continue;
    const { component, foldsInto, tier } = type;
    const neighbors = byAttribute.get(resource) ?? byDependency.get(resource) ?? neighborsInModule(resource, type);
    const users = neighbors.filter((neighbor) => foldsInto?.test(neighbor.type) ?? true);
    const served = unique(lookUpAll(owners, users)).slice(0, maxOwners);
    for (const { resources: parts } of served) parts.push(resource);
    appendTo(byModule, `${resource.modulePrefix} ${tier}`, resource);
    const isComponent = component !== undefined && served.length === 0;
    owners.set(resource, isComponent ? [{ resource, type: component, tier, resources: [resource] }] : served);
  }
  const ownersOf = (resource: Resource): readonly Component[] => owners.get(resource) ?? [];
  const components = resources.flatMap((resource) => ownersOf(resource).filter((owner) => owner.resource === resource));
  return { components, references, typeOf, ownersOf, neighborsOf: (resource) => adjacent.get(resource) ?? [] };
}
