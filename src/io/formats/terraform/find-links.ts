import { roleOf } from "#src/analysis/inference/sketch.ts";
import { ascending } from "#src/core/util/collections.ts";
import { ReadError } from "../../import/read-error.ts";
import { callPath } from "./find-references.ts";
import { addFirewallLinks, type FirewallRule } from "./firewall-rules.ts";
import { isComponent, isGrant, isIncidental, isPermission } from "./fold-resources.ts";
import {
  type Connect,
  evidenceKinds,
  type Link,
  ownersOf,
  type Reference,
  type Resource,
  targetsAt,
} from "./resource.ts";
import { tiers } from "./resource-types.ts";

const evidenceOrder = Object.keys(evidenceKinds);

/** Resources that only connect others, each with the attribute that names where the traffic comes from. */
const pipeSources: ReadonlyMap<string, RegExp> = new Map([
  ["aws_lambda_event_source_mapping", /^event_source_arn/],
  ["aws_lambda_permission", /^source_arn/],
  ["aws_lambda_function_event_invoke_config", /^function_name/],
  ["aws_sns_topic_subscription", /^topic_arn/],
  ["aws_sqs_queue_redrive_policy", /^queue_url/],
  ["aws_s3_bucket_notification", /^bucket/],
  ["aws_s3_bucket_replication_configuration", /^bucket/],
  ["aws_dynamodb_kinesis_streaming_destination", /^table_name/],
  ["aws_cloudwatch_event_target", /^(?:rule|event_bus_name)/],
  ["aws_pipes_pipe", /^source$/],
  ["google_pubsub_subscription", /^topic/],
  ["google_storage_notification", /^bucket/],
  ["google_eventarc_trigger", /^(?:transport|matching_criteria)/],
  ["azurerm_servicebus_subscription", /^topic_/],
  ["azurerm_eventgrid_event_subscription", /^scope/],
  ["azurerm_eventgrid_system_topic_event_subscription", /^system_topic/],
]);
/** A component's attributes that name where its traffic comes from. */
const triggerPath = /^(?:event_trigger|event_pattern|(?:kinesis|msk)_source_configuration|source_arm_resource_id)/;
const primaryPath =
  /^(?:replicate_source_db|replication_source_identifier|master_instance_name|(?:creation_)?source_(?:server|database)_id)$/;
const deadLetterPath = /redrive_policy|dead_letter|on_failure|^error_action/;
/** A bound on the connections before duplicates merge, for shared resources that link many components to many others. */
const maxLinks = 200_000;

/** Returns the best evidence for each pair, and gives the components their links. */
export function findLinks(resources: readonly Resource[], rules: readonly FirewallRule[]): readonly Link[] {
  const links: Link[] = [];
  const connect: Connect = (sources, targets, fields) => {
    for (const source of sources) {
      if (links.length >= maxLinks)
        throw new ReadError("The files have too many connections, so import one module at a time.");
      for (const target of targets) if (source !== target) links.push({ source, target, ...fields });
    }
  };
  for (const from of resources) {
    const sourcePath = pipeSources.get(from.type);
    const relevant = from.references.filter((reference) => !isIncidental(reference));
    if (sourcePath) addPipe(from, sourcePath, relevant, connect);
    else
      for (const reference of relevant)
        for (const target of followAliases(from, reference)) addReference(from, { ...reference, target }, connect);
  }
  for (const rule of rules) addFirewallLinks(rule, connect);
  return selectLinks(links);
}

/** Resources that store the address of another. */
const aliasType = /^(?!data\.).*_(?:ssm_parameter|secret(?:_version)?|record(?:_set)?|service_discovery_service)$/;
const aliasPath = /^(?:value|insecure_value|secret_string|secret_data|alias\.name|records?|rrdatas)$/;

/** Returns the reference's target, and the resources whose addresses a caller looks up there. */
function followAliases(from: Resource, reference: Reference): ReadonlySet<Resource> {
  const found = new Set([reference.target]);
  if (!callPath.test(reference.path) && !/^origin|uri$/.test(reference.path) && !isGrant(from, reference)) return found;
  for (const alias of found) {
    if (!aliasType.test(alias.type) || found.size > 50) continue;
    // Code usually has a CDN's address only to allow its origin or to build links.
    for (const target of targetsAt(alias, aliasPath)) if (target.tier !== tiers.cdn) found.add(target);
    const memberType = alias.type.endsWith("_service") ? "aws_ecs_service" : `${alias.type}_version`;
    for (const member of alias.neighbors) if (member.type === memberType) found.add(member);
  }
  return found;
}

function addPipe(via: Resource, sourcePath: RegExp, references: readonly Reference[], connect: Connect): void {
  const ends = references.filter(({ target }) => !isPermission(target));
  const isSource = ({ path, target }: Reference): boolean =>
    path ? sourcePath.test(path) : target.tier !== tiers.compute;
  const explicit = ends.filter(({ path }) => path);
  const known = explicit.some(isSource) && !explicit.every(isSource) ? explicit : ends;
  const sources = known.filter(isSource).flatMap(({ target }) => target.owners);
  const evidence = sources.every(({ tier }) => tier === tiers.data) ? "event sources" : "references";
  for (const { target, path } of known.filter((each) => !isSource(each)))
    connect(sources, target.owners, { evidence, via, ...(deadLetterPath.test(path) && { role: "dead letters" }) });
}

/** A reference can run against the traffic, as a service's to its balancer. */
function addReference(via: Resource, reference: Reference, connect: Connect): void {
  const { target, path } = reference;
  const [{ owners: own, tier: from }, { owners: other, tier: to }] = [via, target];
  const declared = { evidence: "references", via } as const;
  // Code that names a subscription consumes its topic.
  if (target.type === "google_pubsub_subscription" && from === tiers.compute && !isPermission(via))
    connect(ownersOf(targetsAt(target, /^topic$/)), own, { evidence: "event sources", via });
  if (from === undefined || to === undefined || isPermission(target) || target.type.startsWith("data.")) return;
  const [callers, callees, upper, lower] = from < to ? [own, other, from, to] : [other, own, to, from];
  if (isPermission(via)) {
    if (isGrant(via, reference) && to >= tiers.compute)
      connect(own, other, { evidence: "permissions", via, isShared: own.length > 1 });
  } else if (path === "") {
    // A balancer depends on a bucket only for its logs, and a machine on a NAT gateway only to start after it.
    const isOrigin = upper === tiers.cdn && callees.every(({ kind }) => kind === "object-storage");
    const isPlausible = lower === tiers.data ? upper === tiers.compute || isOrigin : lower <= tiers.compute;
    if (from !== to && isPlausible) connect(callers, callees, { evidence: "dependencies", via });
  } else if (primaryPath.test(path)) connect(other, own, { ...declared, role: "replication" });
  else if (triggerPath.test(path)) connect(other, own, { evidence: "event sources", via });
  else if (deadLetterPath.test(path)) connect(own, other, { ...declared, role: "dead letters" });
  else if (callPath.test(path)) {
    const isVariable = from === tiers.compute && !/^(?:definition|source_contents)/.test(path);
    if (to !== tiers.dns) connect(own, other, isVariable ? { evidence: "variables", via } : declared);
  } else if (from === tiers.data && isComponent(via)) {
    // A resource policy names the callers that it allows, and a storage queue names the account that contains it.
    if (!/policy|policies|^storage_account/.test(path) && target.depth === 0) connect(own, other, declared);
  } else if (from !== to && !callees.some(({ kind }) => kind.endsWith("t-gateway")))
    connect(callers, callees, declared);
}

export const linkKey = (source: string, target: string): string => `${source} -> ${target}`;

/** Marks the links that better evidence contradicts as skipped. */
function selectLinks(links: readonly Link[]): readonly Link[] {
  const strengthOrder = ({ evidence, skipped, isShared }: Link): number =>
    skipped
      ? evidenceOrder.length
      : isShared
        ? evidenceOrder.indexOf("permissions") + 0.5
        : evidenceOrder.indexOf(evidence);
  const kept = new Map<string, Link>();
  const balanced = new Set(links.flatMap(({ source, target }) => (source.tier === tiers.balancer ? target : [])));
  for (const link of links.toSorted(ascending(strengthOrder))) {
    const { source, target, evidence } = link;
    if (kept.getOrInsertComputed(linkKey(source.address, target.address), () => link) !== link) continue;
    const opposite = kept.get(linkKey(target.address, source.address));
    const isStoreLookup = evidence === "variables" && target.tier === tiers.data && roleOf(target.kind) !== "broker";
    // A consumer also has its queue's URL and permissions, and a service often has its own public URL.
    if (opposite && !opposite.skipped && evidenceKinds[evidence] !== "declared" && !isStoreLookup)
      link.skipped ??= "Other evidence shows that the traffic goes the opposite way";
    if (
      evidence === "security groups" &&
      source.tier === tiers.balancer &&
      source.outgoing[0]?.evidence === "references"
    )
      link.skipped ??= "A security group allows it, but the balancer has no route to it";
    if (evidence === "dependencies" && source.tier === tiers.cdn && balanced.has(target))
      link.skipped ??= "The dependency only sets the creation order";
    if (link.skipped) continue;
    source.outgoing.push(link);
    target.incoming.push(link);
  }
  return [...kept.values()];
}
