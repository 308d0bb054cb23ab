import { groupBy, joinNonEmpty } from "#src/core/util/collections.ts";
import { type Resource, textOf, withoutIndexes } from "./resource.ts";
import { findResourceType } from "./resource-types.ts";

/** Resource names that modules use for their only resource of a type. */
const placeholder =
  /^(?:this(?:_\w+)?|main|default|example|test|self|resource|instance|cluster|service|bucket|prod(?:uction)?|_)$/;
/** Resource names that make sense only after their type, as in `aws_lb.public`. */
const qualifier = /^(?:public|private|internal|external|primary|secondary|replica)$/;
const typeNames: ReadonlyMap<string, string> = new Map([
  ["aws_internet_gateway", "Internet gateway"],
  ["aws_nat_gateway", "NAT gateway"],
]);
const cloudNamePaths = `name function_name identifier cluster_identifier replication_group_id cluster_id bucket
  domain_name cluster_name tags.Name`.split(/\s+/);

/** Gives each resource the most readable name that no other resource has. */
export function nameResources(resources: readonly Resource[]): ReadonlyMap<Resource, string> {
  const names = new Map<Resource, string>();
  const taken = new Set<string>();
  const instances = groupBy(resources, ({ address }) => withoutIndexes(address));
  const isOnly = ({ address }: Resource): boolean => instances.get(withoutIndexes(address))?.length === 1;
  const candidates = new Map(resources.map((resource) => [resource, candidatesOf(resource, isOnly(resource))]));
  for (let round = 0; names.size < resources.length; round++) {
    const unnamed = resources.filter((resource) => !names.has(resource));
    const proposed = unnamed.map((resource) => candidates.get(resource)?.[round]);
    const rivals = groupBy(proposed, (name) => name);
    for (const [index, resource] of unnamed.entries()) {
      const name = proposed[index];
      const isFree = name !== undefined && name !== "" && rivals.get(name)?.length === 1 && !taken.has(name);
      if (name !== undefined && !isFree) continue;
      names.set(resource, name ?? resource.address);
      taken.add(name ?? resource.address);
    }
  }
  return names;
}

/** An empty candidate doesn't apply. */
function candidatesOf(resource: Resource, isOnlyInstance: boolean): readonly string[] {
  const { name, index, type, modulePrefix } = resource;
  const [, moduleName = "", moduleIndex = ""] =
    /module\.([\w-]+)(?:\["?([^"\]]*)"?\])?\.$/.exec(modulePrefix.slice(-300)) ?? [];
  const key = isOnlyInstance && !/\D/.test(index) ? "" : index || moduleIndex;
  const isPlaceholder = placeholder.test(name);
  const cloudName = textOf([resource], ...cloudNamePaths) ?? "";
  // Terraform generates a name from the time if the configuration sets none.
  const isReadable =
    cloudName.length <= 64 && /^[\p{L}\p{N}][\p{L}\p{N}_./ -]*$/u.test(cloudName) && !/\d{14}/.test(cloudName);
  const join = (...words: readonly string[]): string => joinNonEmpty(words, " ");
  const base = isPlaceholder ? (placeholder.test(moduleName) ? "" : moduleName) : name;
  const modules = withoutIndexes(modulePrefix)
    .split(".")
    .filter((word) => word !== "module");
  // A network's gateways usually have the same name as the network.
  const typeName = isPlaceholder ? typeNames.get(type) : undefined;
  const omitsNoun = isReadable && (qualifier.test(name) || name === /^(.+)[-_][a-z]+$/.exec(cloudName)?.[1]);
  return [
    typeName ?? (isPlaceholder || omitsNoun || key !== "" ? "" : name),
    isReadable ? cloudName : "",
    base === "" ? "" : join(base, key),
    key === "" && !placeholder.test(moduleName) ? moduleName : "",
    isPlaceholder || moduleName === "" ? "" : join(moduleName, name, key),
    join(isPlaceholder ? "" : name, describeType(type), key),
    join(`${type}.${name}`, key),
    modules.length < 2 ? "" : join(...modules, isPlaceholder ? "" : name, key),
  ];
}

/** Returns the product, or else the type in words, such as "ECS service". */
function describeType(type: string): string {
  const words = type.slice(type.indexOf("_") + 1).replaceAll("_", " ");
  return findResourceType(type)?.component?.product || words.replace(/^[a-z]{2,3}\b/, (word) => word.toUpperCase());
}
