import { joinNonEmpty, onlyItem } from "#src/core/util/collections.ts";
import { moduleOf, type Resource, textOf, withoutIndexes } from "./resource.ts";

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
  domain_name cluster_name tags.Name`;

/** Labels each resource with the most readable name that no other has. Without one, its label stays its address. */
export function nameResources(resources: readonly Resource[]): void {
  const taken = new Set([""]);
  const unnamed = new Map<Resource, string[]>();
  for (const instances of Map.groupBy(resources, ({ address }) => withoutIndexes(address)).values())
    for (const resource of instances) unnamed.set(resource, candidatesOf(resource, instances.length === 1));
  while (unnamed.size > 0)
    for (const [name, rivals] of Map.groupBy(unnamed.keys(), (resource) => unnamed.get(resource)?.shift())) {
      // All resources run out of candidates in the same round.
      if (name === undefined) return;
      const resource = onlyItem(rivals);
      if (resource === undefined || taken.has(name)) continue;
      resource.label = name;
      taken.add(name);
      unnamed.delete(resource);
    }
}

/** An empty candidate doesn't apply. */
function candidatesOf(resource: Resource, isOnlyInstance: boolean): string[] {
  const { name, index, type, modulePrefix } = resource;
  const { name: moduleName, index: moduleIndex } = moduleOf(resource);
  const key = isOnlyInstance && !/\D/.test(index) ? "" : index || moduleIndex;
  const cloudName = textOf(resource, cloudNamePaths);
  // Terraform generates a name from the time if the configuration sets none.
  const isReadable =
    cloudName.length <= 64 && /^[\p{L}\p{N}][\p{L}\p{N}_./ -]*$/u.test(cloudName) && !/\d{14}/.test(cloudName);
  const join = (...words: readonly string[]): string => joinNonEmpty(words, " ");
  const [ownName = "", ownModule = ""] = [name, moduleName].map((each) => each.replace(placeholder, ""));
  const base = ownName || ownModule;
  const modules = withoutIndexes(modulePrefix)
    .split(".")
    .filter((word) => word !== "module");
  // A network's gateways usually have the same name as the network.
  const typeName = ownName ? undefined : typeNames.get(type);
  const omitsNoun = isReadable && (qualifier.test(name) || name === /^(.+)[-_][a-z]+$/.exec(cloudName)?.[1]);
  return [
    typeName ?? (omitsNoun || key ? "" : ownName),
    isReadable ? cloudName : "",
    base && join(base, key),
    key ? "" : ownModule,
    ownName && moduleName && join(moduleName, name, key),
    join(ownName, describeType(resource), key),
    join(`${type}.${name}`, key),
    modules.length < 2 ? "" : join(...modules, ownName, key),
  ];
}

/** Returns the product, or else the type in words, such as "ECS service". */
function describeType({ type, product }: Resource): string {
  const words = type.replace(/^[^_]*_/, "").replaceAll("_", " ");
  return product || words.replace(/^[a-z]{2,3}\b/, (word) => word.toUpperCase());
}
