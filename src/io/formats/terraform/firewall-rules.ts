import { prefer } from "#src/analysis/inference/find-missing-calls.ts";
import { appendTo, lookUpAll, unique } from "#src/core/util/collections.ts";
import type { PatternTable } from "#src/io/import/collections.ts";
import { matchRow } from "#src/io/import/collections.ts";
import { asNumber } from "#src/io/import/json-source.ts";
import {
  type Attribute,
  type Component,
  type Connect,
  hasType,
  ofType,
  type Resource,
  targetsAt,
  textOf,
  valuesAt,
  valuesOf,
} from "./resource.ts";
import { tiers } from "./resource-types.ts";

/** A security group, or a Google Cloud network tag. */
type Group = Resource | string;

interface Declaration {
  readonly attributes: readonly Attribute[];
  /** The groups that the rule is attached to. */
  readonly own: readonly Group[];
  readonly peers: readonly Group[];
  readonly isEgress?: boolean;
}

export interface FirewallRule {
  readonly via: Resource;
  readonly sources: readonly Component[];
  readonly targets: readonly Component[];
  readonly isAdministration: boolean;
  /** True if it allows web traffic from any address. */
  readonly isOpen: boolean;
  allows(port: number): boolean;
}

const administrationPorts: readonly number[] = [22, 3389];
const webPorts: readonly number[] = [80, 443, 3000, 8000, 8080, 8443];
const enginePorts: PatternTable<number> = [
  [/postgres/, 5432],
  [/mysql|mariadb/, 3306],
  [/redis|valkey/, 6379],
  [/memcached/, 11_211],
];
const groupType = /^(?!azurerm).*_(?:security_group|secgroup_v2)$/;
const ruleType = /_(?:security_group|secgroup)_(?:(?:in|e)gress_)?rule(?:_v2)?$/;

export function readFirewallRules(resources: readonly Resource[], components: readonly Component[]): FirewallRule[] {
  const members = findMembers(components);
  const membersOf = (groups: readonly Group[]) => unique(lookUpAll(members, groups));
  return resources.flatMap((via) =>
    readDeclarations(via).map(({ attributes, own, peers, isEgress }) => {
      const [first = 0, last = 0] = [/\b(?:from_port|port_range_min)$/, /\b(?:to_port|port_range_max)$/].map((path) =>
        asNumber(valuesAt(attributes, path)[0]),
      );
      const ranges =
        last > 0 ? [[first, last]] : valuesAt(attributes, "allow.ports").map((text) => text.split("-").map(Number));
      const allows = (port: number): boolean =>
        ranges.length === 0 || ranges.some(([from = 0, to = from]) => from <= port && port <= to);
      const addresses = valuesAt(attributes, /\b(?:cidr_blocks|cidr_ipv4|source_ranges|remote_ip_prefix)$/);
      return {
        via,
        sources: membersOf(isEgress ? own : peers),
        targets: membersOf(isEgress ? peers : own),
        isAdministration:
          ranges.length > 0 &&
          ranges.every(([from = 0, to = from]) => from === to && administrationPorts.includes(from)),
        isOpen: !isEgress && addresses.includes("0.0.0.0/0") && webPorts.some(allows),
        allows,
      };
    }),
  );
}

/** Members of one group often share it, so each gets only the traffic that it can send or serve. */
export function addFirewallLinks(
  { via, sources, targets, isAdministration, allows }: FirewallRule,
  connect: Connect,
): void {
  const isActive = ({ tier }: Component): boolean => tier !== tiers.data;
  const callers = sources.filter(isActive);
  const serving = targets.filter((target) => {
    if (isActive(target)) return target.kind !== "serverless-function" && !sources.includes(target);
    const port = Number(textOf(target, "port")) || matchRow(enginePorts, textOf(target, "engine"));
    return !port || allows(port);
  });
  for (const caller of callers)
    connect([caller], caller.tier < tiers.compute ? serving.filter(isActive) : serving, {
      evidence: "security groups",
      via,
      isShared: callers.length > 1,
      ...(isAdministration && { skipped: "Only SSH or remote desktop is allowed" }),
    });
}

function findMembers(components: readonly Component[]): ReadonlyMap<Group, readonly Component[]> {
  const members = new Map<Group, Component[]>();
  const services = ofType(components, /^aws_ecs_service$/);
  // An ECS host serves no requests itself. Services that have no security group of their own use the host's.
  const hosted = services.filter(({ neighbors }) => !hasType(neighbors, groupType));
  for (const component of components) {
    const { type, resources } = component;
    const isHost =
      services.length > 0 &&
      type === "aws_autoscaling_group" &&
      resources.some((each) =>
        hasType([...each.neighbors, ...targetsAt(each, /^/)], /^aws_ecs_(?:cluster|capacity_provider)$/),
      );
    const references = resources.flatMap((each) => each.references).filter(({ target }) => groupType.test(target.type));
    const groups = prefer(references, ({ path }) => path !== "").map(({ target }) => target);
    for (const group of new Set([...groups, ...valuesOf(resources, "tags node_config.tags")]))
      for (const member of isHost ? hosted : [component]) appendTo(members, group, member);
  }
  return members;
}

function readDeclarations(via: Resource): readonly Declaration[] {
  const { type, attributes } = via;
  if (groupType.test(type)) return readInlineRules(via);
  const isEgress = /egress/i.test(type + textOf(via, "type direction"));
  if (type === "google_compute_firewall" && !isEgress && !textOf(via, "deny.protocol"))
    return [{ attributes, own: valuesAt(attributes, "target_tags"), peers: valuesAt(attributes, "source_tags") }];
  if (!ruleType.test(type)) return [];
  const peers = targetsAt(via, /^(?:(?:source|referenced)_security|remote)_group_id$/);
  return [{ attributes, own: targetsAt(via, /^(?:security_group_id)?$/), peers, isEgress }];
}

function readInlineRules(group: Resource): readonly Declaration[] {
  const references = Map.groupBy(
    group.references.filter(({ target }) => groupType.test(target.type)),
    ({ block }) => block,
  );
  const rules = group.attributes.filter(({ path }) => /^(?:in|e)gress\./.test(path));
  return [...Map.groupBy(rules, ({ block }) => block)].map(([block, attributes]) => {
    const direction = block.replace(/\..*/, "");
    // A plan lists the references of all rules together, so they belong to the rules that name no address range.
    const hasRange = valuesAt(attributes, /cidr_blocks$|prefix_list_ids$/).length > 0;
    const named = references.get(block) ?? (hasRange ? [] : references.get(direction)) ?? [];
    return { attributes, own: [group], peers: named.map(({ target }) => target), isEgress: direction === "egress" };
  });
}
