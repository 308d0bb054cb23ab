import { fromBase64 } from "#src/core/util/base64.ts";
import { appendTo, groupBy, mapValues } from "#src/core/util/collections.ts";
import { singular } from "#src/core/util/words.ts";
import { ConfigReferences } from "./config-references.ts";
import { type Attribute, type Reference, type References, type Resource, textOf, withoutIndexes } from "./resource.ts";

/** Attributes whose value names what a component calls: variables, startup scripts, definitions, and policies. */
export const callPath =
  /^(?:environment(?:_variables)?|app_settings|connection_string|setting|container_definitions|definition|source_contents|user_data(?:_base64)?|custom_data|metadata(?:_startup_script)?|vars|part|default_arguments|body)(?:\.|$)|(?:^|\.)(?:env|env_variables|\w*environment_(?:variables|secrets)|secret)(?:\.|$)/;

/** Attributes by which other resources refer to this one. */
const identifierPath =
  /^(?:id|arn|self_link|url|uri|address|fqdn|host|hostname|email|instance_group|connection_name|bootstrap_brokers\w*|(?:invoke|execution|stream|qualified)_arn|(?:\w+_)?(?:endpoint|endpoint_address|domain_name|dns_name|hostname|host_name)|(?:invoke|function|service|https_trigger)_url|vault_uri|(?:private|public)_(?:ip|ip_address|dns)|ip_address(?:\.ip_address)?|(?:identity\.)?principal_id|cache_nodes\.address|status\.url|service_config\.uri|network_interface\.network_ip)$/;
const namePaths = new Set(["id", "name", "bucket", "function_name", "identifier", "cluster_identifier", "family"]);
/** Types that code addresses by name instead of by host. */
const namedType = /_(?:bucket|table|queue|topic|stream|secret|bus|storage_account|dataset|subscription|eventhub)$/;
const arnPattern = /^arn:[\w-]*:(\w+):[^:]*:[^:]*:(?:secret:|table\/|stream\/)?(.*?)[-/*]*$/;
const maxTextLength = 100_000;
const maxPrefixes = 8;
const maxSharers = 20;

/** Returns each resource's references, from its values, the plan's configuration, and its dependencies. */
export function findReferences(
  resources: readonly Resource[],
  configurations: readonly unknown[],
  fromSource?: References,
): References {
  const values = new ValueIndex(resources);
  const configs = configurations.map((configuration) => new ConfigReferences(configuration, resources));
  const dependenciesOf = indexDependencies(resources);
  return new Map(
    resources.map((resource) => {
      const found = [
        ...(fromSource?.get(resource) ?? []),
        ...resource.attributes.flatMap((attribute) =>
          values.find(attribute, resource).map((target) => ({ target, path: attribute.path, block: attribute.block })),
        ),
        ...configs.flatMap((config) => config.referencesOf(resource)),
        ...dependenciesOf(resource).map((target) => ({ target, path: null, block: "" })),
      ];
      const explained = new Set(found.flatMap(({ target, path }) => (path === null ? [] : target)));
      const unique = new Map<string, Reference>();
      for (const reference of found) {
        const { target, path, block } = reference;
        if (target !== resource && (path !== null || !explained.has(target)))
          unique.set(`${target.address} ${path} ${block}`, reference);
      }
      return [resource, [...unique.values()]];
    }),
  );
}

/** State lists indirect dependencies too, so this drops those that another dependency has. */
function indexDependencies(resources: readonly Resource[]): (resource: Resource) => readonly Resource[] {
  const byAddress = groupBy(resources, (resource) => withoutIndexes(resource.address));
  // Older versions of Terraform write addresses relative to the module.
  const addressesOf = ({ dependsOn, modulePrefix }: Resource): readonly string[] =>
    dependsOn.map((address) => {
      const relative = `${withoutIndexes(modulePrefix)}${address}`;
      return !address.startsWith("module.") && byAddress.has(relative) ? relative : address;
    });
  const all = mapValues(byAddress, ([first]) => (first ? addressesOf(first) : []));
  const direct = new Map<string, readonly string[]>();
  return (resource) => {
    const key = withoutIndexes(resource.address);
    if (!direct.has(key)) {
      const own = new Set(all.get(key));
      for (const address of (all.get(key) ?? []).slice(0, 200))
        for (const indirect of all.get(address) ?? []) own.delete(indirect);
      direct.set(key, [...own]);
    }
    // A dependency names a whole resource, so it can't tell which of several instances is meant.
    return (direct.get(key) ?? []).flatMap((address) => {
      const instances = byAddress.get(address) ?? [];
      return instances.length === 1 ? instances : [];
    });
  };
}

/** Finds the resources whose ID, ARN, host, or name appears in a value. */
class ValueIndex {
  private readonly byIdentifier = new Map<string, Resource[]>();
  private readonly byName = new Map<string, Resource[]>();

  constructor(resources: readonly Resource[]) {
    const add = (index: Map<string, Resource[]>, key: string, resource: Resource): void => {
      const sharers = index.get(key) ?? [];
      if (sharers.length < maxSharers && !sharers.includes(resource)) appendTo(index, key, resource);
    };
    for (const resource of resources) {
      const names = new Set(
        resource.attributes.flatMap(({ path, value }) => (path === "name" || path === "bucket" ? value : [])),
      );
      for (const { path, value } of resource.attributes) {
        if (value.length > 2000) continue;
        if (namePaths.has(path)) add(this.byName, value.toLowerCase(), resource);
        if (path === "name" && /_record(?:_set)?$/.test(resource.type))
          add(this.byIdentifier, normalize(value), resource);
        if (!identifierPath.test(path) || names.has(value)) continue;
        for (const identifier of value.split(",").map(normalize))
          if (isUnique(identifier)) add(this.byIdentifier, identifier, resource);
      }
    }
  }

  find({ path, value }: Attribute, from: Resource): readonly Resource[] {
    if (path === "id" || path === "name" || value.length < 2) return [];
    const isCall = callPath.test(path);
    const tokens = new Set(decode(path, value.slice(0, maxTextLength)).split(/[\s"'`,;=()[\]{}<>@?&\\]+/));
    const found = [...tokens].flatMap((token) => {
      const identified = this.findByIdentifier(token, from);
      // Source code and plans have no ARNs yet, but a policy can spell one out.
      const [, service, name = ""] = arnPattern.exec(token.slice(0, 300).toLowerCase()) ?? [];
      if (identified.length === 0 && service !== undefined)
        return (this.byName.get(name) ?? []).filter(
          (each) => each.type.includes(service) && namedType.test(each.type) && !textOf([each], "arn"),
        );
      if (identified.length > 0 || !isCall) return identified;
      const named = this.byName.get(token.toLowerCase().replace(/^(?:s3|gs):\/\/([^/]*).*/, "$1")) ?? [];
      // In a longer text, a short word that happens to be a resource's name is no reference.
      const isDistinct = tokens.size === 1 || /[-_\d]/.test(token);
      return named.filter(
        ({ type }) =>
          isDistinct &&
          (namedType.test(type) || (tokens.size === 1 && /function/i.test(path) && type.endsWith("_function"))),
      );
    });
    return found.length > 0 || isCall ? found : this.findByName(path, value, from);
  }

  /** Shortens the token until it matches, because a reference can add a port, a version, or a path. */
  private findByIdentifier(token: string, from: Resource): readonly Resource[] {
    let identifier = token.length > 2000 ? "" : normalize(token);
    for (let cuts = 0; cuts <= maxPrefixes && isUnique(identifier); cuts++) {
      const sharers = this.byIdentifier.get(identifier);
      if (sharers !== undefined) return mainOf(sharers, () => 0, from);
      identifier = identifier.slice(0, Math.max(0, identifier.lastIndexOf("/"), identifier.lastIndexOf(":")));
    }
    return [];
  }

  /** Many resources have one name, such as "web", so the attribute must also name the type, as `role` does. */
  private findByName(path: string, value: string, from: Resource): readonly Resource[] {
    // Application Auto Scaling names its target as "service/cluster/name".
    const [name, context] =
      path === "resource_id" ? [value.split("/").at(-1) ?? "", value.split("/")[0] ?? ""] : [value, path];
    const candidates = this.byName.get(name.toLowerCase().replace(/:\d{1,6}$/, ""));
    if (candidates === undefined || /^(?:tags|tags_all|labels)(?:\.|$)/.test(path)) return [];
    const typeName = context.replace("load_balancer", "elb").replace("artifact_store", "bucket");
    const words = new Set(typeName.split(/[._]/).map(singular));
    const scoreOf = ({ type }: Resource): number => type.split("_").filter((word) => words.has(singular(word))).length;
    return mainOf(
      candidates.filter((candidate) => scoreOf(candidate) > 0),
      scoreOf,
      from,
    );
  }
}

/** A resource such as a bucket policy repeats the ID of the one that it configures, and has a longer type. */
function mainOf(
  sharers: readonly Resource[],
  scoreOf: (resource: Resource) => number,
  from: Resource,
): readonly Resource[] {
  const isNear = ({ modulePrefix }: Resource): number => Number(modulePrefix === from.modulePrefix);
  const sorted = sharers.toSorted(
    (a, b) => scoreOf(b) - scoreOf(a) || a.type.length - b.type.length || isNear(b) - isNear(a),
  );
  return sorted.slice(0, 1);
}

/** Reduces the different forms of one identifier, such as a URL and a path, to their common text. */
function normalize(text: string): string {
  const lower = text.trim().toLowerCase();
  const start = Math.max(0, lower.lastIndexOf("arn:aws"), lower.indexOf("projects/"));
  return lower
    .slice(start)
    .replace(/^(?:[a-z+]+:){1,2}\/\/|^(?:tcp|serviceaccount):|^\/cloudsql\/|^dualstack\./, "")
    .replace(/[/.]$/, "");
}

function isUnique(identifier: string): boolean {
  return identifier.length >= 7 && /[:/.]|-[\da-f]{8}/.test(identifier);
}

/** Launch templates and Azure machines store their startup scripts as base64. */
function decode(path: string, value: string): string {
  if (!/^(?:user_data|custom_data)/.test(path) || !/^[\w+/]+={0,2}$/.test(value)) return value;
  const bytes = fromBase64(value);
  return bytes === null ? value : Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
}
