import { fromBase64 } from "#src/core/util/base64.ts";
import { keyBy, lookUpAll, mapValues, maxOf, minBy, onlyItem, unique } from "#src/core/util/collections.ts";
import { singular } from "#src/core/util/words.ts";
import { indexBy } from "#src/io/import/collections.ts";
import { baseName } from "#src/io/import/paths.ts";
import { type Reference, type Resource, targetsAt, textOf, withoutIndexes } from "./resource.ts";

/** Attributes whose value names what a component calls: variables, startup scripts, definitions, and policies. */
export const callPath =
  /^(?:environment(?:_variables)?|app_settings|connection_string|setting|container_definitions|definition|source_contents|user_data(?:_base64)?|custom_data|metadata(?:_startup_script)?|vars|part|default_arguments|body)(?:\.|$)|(?:^|\.)(?:env|env_variables|\w*environment_(?:variables|secrets)|secret)(?:\.|$)/;

/** Attributes by which other resources refer to this one. */
const identifierPath =
  /^(?:id|arn|self_link|url|uri|address|fqdn|host|hostname|email|instance_group|connection_name|bootstrap_brokers\w*|(?:invoke|execution|stream|qualified)_arn|(?:\w+_)?(?:endpoint|endpoint_address|domain_name|dns_name|hostname|host_name)|(?:invoke|function|service|https_trigger)_url|vault_uri|(?:private|public)_(?:ip|ip_address|dns)|ip_address(?:\.ip_address)?|(?:identity\.)?principal_id|cache_nodes\.address|status\.url|service_config\.uri|network_interface\.network_ip)$/;
const namePath = /^(?:id|name|bucket|function_name|identifier|cluster_identifier|family)$/;
/** Types that code addresses by name instead of by host. */
const namedType = /_(?:bucket|table|queue|topic|stream|secret|bus|storage_account|dataset|subscription|eventhub)$/;
const arnPattern = /^arn:[\w-]*:(\w+):[^:]*:[^:]*:(?:secret:|table\/|stream\/)?(.*?)[-/*]*$/;
/** Text that's unlikely to match an identifier by chance. */
const uniqueText = /^(?=.{7}).*?(?:[:/.]|-[\da-f]{8})/;
const maxTextLength = 100_000;
const maxPrefixes = 8;
const maxSharers = 20;

type Index = ReadonlyMap<string, readonly Resource[]>;

/** Adds the dependencies that no attribute explains, and removes repeated references. */
export function addDependencies(resources: readonly Resource[]): void {
  const blocks = Map.groupBy(resources, ({ address }) => withoutIndexes(address));
  const dependencies = mapValues(blocks, ([first]) =>
    first?.dependsOn.map((address) => {
      // Older versions of Terraform write addresses relative to the module.
      const relative = withoutIndexes(first.modulePrefix) + address;
      return !address.startsWith("module.") && blocks.has(relative) ? relative : address;
    }),
  );
  for (const [block, instances] of blocks) {
    const listed = dependencies.get(block) ?? [];
    // State lists indirect dependencies too.
    const indirect = new Set(lookUpAll(dependencies, listed.slice(0, 200)));
    const direct = listed.flatMap((address): Reference[] => {
      // A dependency names a whole resource, so it can't tell which of several instances is meant.
      const target = onlyItem(blocks.get(address) ?? []);
      return target && !indirect.has(address) ? [{ target, path: "", block: "" }] : [];
    });
    for (const resource of instances) {
      const explained = new Set(targetsAt(resource, /./));
      const kept = [...resource.references, ...direct].filter(
        ({ target, path }) => target !== resource && (path || !explained.has(target)),
      );
      resource.references = [
        ...keyBy(kept, ({ target, path, block }) => `${target.address} ${path} ${block}`).values(),
      ];
    }
  }
}

/** Adds a reference wherever a value contains another resource's ID, ARN, host, or name. */
export function addValueReferences(resources: readonly Resource[]): void {
  const index = (keysOf: (resource: Resource) => string[]): Index =>
    mapValues(indexBy(resources, keysOf), (sharers) => sharers.slice(0, maxSharers));
  const byName = index((resource) => keysAt(resource, namePath).map((name) => name.toLowerCase()));
  const byIdentifier = index(identifiersOf);
  for (const from of resources)
    for (const { path, value, block } of from.attributes) {
      if (path === "id" || path === "name" || value.length < 2) continue;
      const tokens = unique(decode(path, value.slice(0, maxTextLength)).split(/[\s"'`,;=()[\]{}<>@?&\\]+/));
      const found = tokens.flatMap(
        (token) => findByIdentifier(byIdentifier, token, from) ?? findNamed(byName, token, path, tokens.length === 1),
      );
      for (const target of found.length > 0 || callPath.test(path) ? found : [findByType(byName, path, value, from)])
        if (target) from.references.push({ target, path, block });
    }
}

/** Includes sensitive values, because they're only compared. */
function keysAt({ attributes }: Resource, pattern: RegExp): string[] {
  return attributes.flatMap(({ path, value }) => (value.length <= 2000 && pattern.test(path) ? value : []));
}

function identifiersOf(resource: Resource): string[] {
  const names = new Set(keysAt(resource, /^(?:name|bucket)$/));
  const identifiers = keysAt(resource, identifierPath).flatMap((value) => (names.has(value) ? [] : value.split(",")));
  return (/_record(?:_set)?$/.test(resource.type) ? [...names, ...identifiers] : identifiers).map(normalize);
}

/** Shortens the token until it matches, because a reference can add a port, a version, or a path. */
function findByIdentifier(byIdentifier: Index, token: string, from: Resource): Resource | undefined {
  let identifier = token.length > 2000 ? "" : normalize(token);
  for (let cuts = 0; cuts <= maxPrefixes && uniqueText.test(identifier); cuts++) {
    const sharers = byIdentifier.get(identifier);
    if (sharers) return mainOf(sharers, from);
    identifier = identifier.replace(/(?:^|[/:])[^/:]*$/, "");
  }
  return undefined;
}

function findNamed(byName: Index, token: string, path: string, isWholeValue: boolean): readonly Resource[] {
  // Source code and plans have no ARNs yet, but a policy can spell one out.
  const [, service, name = token.replace(/^(?:s3|gs):\/\/([^/]*).*/i, "$1")] =
    arnPattern.exec(token.slice(0, 300).toLowerCase()) ?? [];
  return (byName.get(name.toLowerCase()) ?? []).filter((each) => {
    const isNamed = namedType.test(each.type);
    if (service) return isNamed && each.type.includes(service) && !textOf(each, "arn");
    const isFunction = /function/i.test(path) && each.type.endsWith("_function");
    // In a longer text, a short word that happens to be a resource's name is no reference.
    return callPath.test(path) && (isWholeValue ? isNamed || isFunction : isNamed && /[-_\d]/.test(token));
  });
}

/** Many resources have one name, such as "web", so the attribute must also name the type, as `role` does. */
function findByType(byName: Index, path: string, value: string, from: Resource): Resource | undefined {
  // Application Auto Scaling names its target as "service/cluster/name".
  const [name, context] = path === "resource_id" ? [baseName(value), value.replace(/\/.*/, "")] : [value, path];
  const candidates = byName.get(name.toLowerCase().replace(/:\d{1,6}$/, ""));
  if (candidates === undefined || /^(?:tags|tags_all|labels)(?:\.|$)/.test(path)) return undefined;
  const typeName = context.replace("load_balancer", "elb").replace("artifact_store", "bucket");
  const words = new Set(typeName.split(/[._]/).map(singular));
  const scoreOf = ({ type }: Resource): number => type.split("_").filter((word) => words.has(singular(word))).length;
  const best = maxOf(candidates, scoreOf, 1);
  return mainOf(
    candidates.filter((candidate) => scoreOf(candidate) === best),
    from,
  );
}

/** A bucket policy repeats the ID of its bucket, and has a longer type. The referrer's own module breaks ties. */
function mainOf(sharers: readonly Resource[], from: Resource): Resource | undefined {
  return minBy(sharers, ({ type, modulePrefix }) => type.length + (modulePrefix === from.modulePrefix ? 0 : 0.5));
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

/** Launch templates and Azure machines store their startup scripts as base64. */
function decode(path: string, value: string): string {
  const bytes = /^(?:user_data|custom_data)/.test(path) && fromBase64(value, { lastChunkHandling: "strict" });
  return bytes ? new TextDecoder().decode(bytes) : value;
}
