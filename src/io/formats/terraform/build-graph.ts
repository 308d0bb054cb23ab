import { roleOf } from "#src/analysis/inference/sketch.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { definedFields, keyBy, nonEmpty, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { noAccess } from "#src/io/import/evidence.ts";
import type { ImportedComponent, ImportedGraph, ImportedSizes, ImportWarning } from "#src/io/import/imported-graph.ts";
import { findLinks } from "./find-links.ts";
import { addDependencies } from "./find-references.ts";
import { readFirewallRules } from "./firewall-rules.ts";
import { foldResources, isPermission } from "./fold-resources.ts";
import { LimitReader } from "./limit-reader.ts";
import { addGroups, addHost, findSharedHost, locateComponent } from "./locate-component.ts";
import { nameResources } from "./name-components.ts";
import { readAccess } from "./read-access.ts";
import { readConnections } from "./read-connections.ts";
import { readDeclaredRole } from "./read-declared-role.ts";
import { allowedActions } from "./read-permissions.ts";
import { readRegions } from "./read-regions.ts";
import { readRoutes } from "./read-routes.ts";
import { readSizes } from "./read-sizes.ts";
import { readVendorUnits } from "./read-vendor-units.ts";
import { containerType, kindOf, readWorkloads } from "./read-workloads.ts";
import { type Component, type Link, ofType, type Resource, sets, textOf } from "./resource.ts";
import { tiers } from "./resource-types.ts";
import { withUnreadLimits } from "./unread-limits.ts";

const enginePattern = /postgres|mysql|mariadb|redis|valkey|memcached|sqlserver|oracle/i;

/** Resources that architecture diagrams rarely show, so leaving them out needs no warning. */
const plumbingType =
  /^(?:random|null|local|tls|time|terraform|template|archive)_|iam|role|polic|acl|rule|route|subnet|vpc|network|firewall|security|secgroup|_ip$|eip|address|dhcp|group|log|alarm|monitor|insights|kms|key|cert|acm|ssm|ecr|registry|association|attachment|mapping|permission|subscription|notification|target|config|s3_|object|api_?gateway|ecs_cluster|project|origin_access|identity|probe|health|backend|attach|dashboard|_account$|_code|cloudbuild|discovery|app_environment|task_def|caf_name/;

/** Resources that only configure the one that they're attached to. */
const configurationType =
  /^(?!data\.).*(?:scal|concurrency|usage_plan$|parameter_group|configuration|cosmosdb|source_mapping|subscription|redrive|health_check|elasticpool|cognitive_deployment)/;

export function buildGraph(resources: readonly Resource[]): ImportedGraph {
  addDependencies(resources);
  const components = foldResources(resources);
  nameResources(components);
  const rules = readFirewallRules(resources, components);
  const links = findLinks(resources, rules);
  const accessOf = readAccess(resources, components, rules);
  const active = components.filter((each) => !readDeclaredRole(each) && kindOf(each) !== "task-scheduler");
  const workloads = readWorkloads(active, resources, accessOf);
  const workloadsByKey = keyBy(workloads.components, ({ key }) => key);
  const regions = readRegions(active);
  const groups = new Map<string, ImportedComponent>();

  const results = components.map((component) => {
    const read = new LimitReader(sizingResources(component));
    const { zones: statedZones, ...sizes } = readSizes(component, read);
    const location = locateComponent(component, resources, (statedZones ?? 0) > 1);
    const hasMachines = component.tier >= tiers.compute && (sizes.instances ?? sizes.readReplicas) !== undefined;
    const zones = location.zone ? undefined : (statedZones ?? (hasMachines ? location.zoneCount : undefined));
    const { name: region, problem } = regions.get(component) ?? {};
    if (problem) read.overridden.push({ attribute: "region", reason: problem });
    if (component.tier < tiers.compute && component.outgoing.length > 0) readRoutes(component, read);
    const group = addGroups(location, region, groups);
    const host = findSharedHost(component);
    const parent = host === undefined ? group : addHost(host, group, groups);
    const imported = {
      ...definedFields({ access: accessOf(component), parent }),
      ...toComponent(component, read, definedFields({ ...sizes, zones }), workloadsByKey.get(component.address)),
    };
    return { imported, read };
  });
  const connections = readConnections(links, workloads.connections);
  const sized = new Set(results.flatMap(({ read }) => read.resources));
  return {
    components: [
      ...groups.values(),
      // Components share resources, so an attribute is unread only after all of them have been read.
      ...results.map(({ imported, read }) => withUnreadLimits(imported, read)),
      // Other components that variables suggest would be resources in the files.
      ...workloads.components.filter(({ guess, kind = "" }) => guess && roleOf(kind) === "external"),
    ],
    connections,
    warnings: warnAboutTypes(resources.filter((each) => each.owners.length === 0 && !sized.has(each))),
  };
}

/** @param workload the facts that the component's image, command, and variables give */
function toComponent(
  component: Component,
  read: LimitReader,
  sizes: ImportedSizes,
  workload: Partial<ImportedComponent> = {},
): ImportedComponent {
  const { address, label, type, resources, incoming, outgoing, guess, at } = component;
  const [declaredKind, isContainer] = [kindOf(component), containerType.test(type)];
  // A serverless platform sets the capacity, whatever its container runs.
  const program = declaredKind === "cache" || (declaredKind === "service" && isContainer) ? workload : {};
  const { kind = declaredKind, hints = [], kindGuess, unread, ports } = program;
  const { software, consumerEvidence } = workload;
  const supportRole =
    readDeclaredRole(component) ?? (isContainer && incoming.length === 0 ? workload.supportRole : undefined);
  const engine = enginePattern.exec(textOf(component, "engine database_version")) ?? [];
  const isPaused =
    read.text("state paused", /^(?:DISABLED|true)$/) !== undefined || read.text("is_enabled") === "false";
  if (resources.flatMap(allowedActions).some((action) => /^ses:(?:send|\*)/.test(action)))
    read.overridden.push({
      attribute: "permission to send email",
      reason: "To analyze those calls, connect it to Amazon SES",
    });
  const settings = nonEmpty({
    ...program.settings,
    ...readVendorUnits(component, kind, read),
    // A gateway calls its authorizer before its backend, instead of splitting the requests between them.
    ...(outgoing.length === 2 && outgoing.some(callsAuthorizer) && { passesTo: "in-order" }),
  });
  return {
    key: address,
    name: label,
    kind,
    hints: unique([kind !== "cache" && sizes.hosting ? hints : [], productOf(component) || [], engine, hints].flat()),
    sizes: { ...program.sizes, ...sizes },
    ...(declaredKind === "task-scheduler" && {
      schedule: { text: textOf(component, "schedule_expression schedule"), isPaused },
    }),
    ...(workload.kind === "worker" && { access: noAccess }),
    ...definedFields({ settings, supportRole, guess, kindGuess, at, software, unread, consumerEvidence, ports }),
  };
}

function productOf(component: Component): string | undefined {
  if (textOf(component, "load_balancer_type") === "network") return "NLB";
  if (textOf(component, "fifo_queue") === "true") return "SQS FIFO";
  return sets([component], /^schedule_expression$/) ? "EventBridge Scheduler" : component.product;
}

const callsAuthorizer = ({ target }: Link): boolean =>
  target.kind === "serverless-function" && /authori[sz]er/i.test(target.address);

function sizingResources({ resources }: Component): readonly Resource[] {
  const own = resources.filter((resource) => !isPermission(resource));
  return [
    ...reachableFrom(own, (resource) =>
      resource.neighbors.filter(
        ({ type, owners }) =>
          (configurationType.test(type) && owners.length === 0) ||
          (resource.type.endsWith("scaling_policy") && type.endsWith("_alarm")),
      ),
    ),
  ];
}

/** Leaves out data sources, whose types have a period. */
function warnAboutTypes(unread: readonly Resource[]): ImportWarning[] {
  const types = unique(ofType(unread, /^\w{1,80}$/).map(({ type }) => type)).filter((type) => !plumbingType.test(type));
  const message = `Skipped ${formatQuantity(types.length, "resource type")} with no matching component type: ${formatNameList(types)}.`;
  return types.length > 0 ? [{ message }] : [];
}
