import { anyTerm, toTermText } from "#src/analysis/inference/names/control-tools.ts";
import { productsIn } from "#src/analysis/inference/names/parse-name.ts";
import { isBackingKind } from "#src/analysis/inference/sketch.ts";
import { hasTier, isApplication, isBackingService } from "#src/analysis/inference/tiers.ts";
import { hasAny, tokenize } from "#src/core/component-api/names/tokens.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { isPublic, rankOf, type SupportRole } from "../evidence.ts";
import { resolveKind } from "../resolve-kind.ts";
import { isStaff } from "./choose-entries.ts";
import { type FlowGraph, type FlowNode, indexCalls, isActiveCall, type Neighbors } from "./flow-graph.ts";
import { supportRoles } from "./support-roles.ts";

type Roles = Map<FlowNode, SupportRole>;

/** The graph as it would be if every suggested role were right. */
interface Structure {
  readonly callers: Neighbors;
  readonly targets: Neighbors;
  /** The components that can send users' requests. */
  readonly senders: ReadonlySet<FlowNode>;
  readonly sendersTo: Neighbors;
  readonly hasApplication: boolean;
  /** The senders, and the suggested items that their requests would reach. */
  readonly called: ReadonlySet<FlowNode>;
  /** The components that no sender calls, and the suggested items that lead to them. */
  readonly needed: ReadonlySet<FlowNode>;
}

/**
 * Decides which items serve no requests, for every format, and returns what each does instead. A role that the source
 * declares is final. One that a name, image, group, or label suggests holds unless the calls contradict it.
 */
export function findSupportRoles(flow: FlowGraph): ReadonlyMap<FlowNode, SupportRole> {
  const { active, nodes } = flow;
  const roles: Roles = new Map();
  for (const node of active) {
    const groupName = nodes.get(node.component.parent ?? "")?.component.name ?? "";
    const role = node.component.supportRole ?? suggestRole(node, toTermText(groupName));
    if (role !== undefined) roles.set(node, role);
  }
  const structure = readStructure(flow, roles);
  for (const [node, role] of roles) {
    if (node.component.supportRole !== undefined) continue;
    if (role === "network" && isOnRequestPath(node, structure)) roles.set(node, "forwarder");
    else if (servesAnyway(node, role, structure)) roles.delete(node);
    else if (role === "admin" && node.tier === "telemetry") roles.set(node, "dashboard");
  }
  spreadRoles(flow, roles, structure);
  for (const node of active) {
    if (roles.has(node)) continue;
    if (node.kind === "task-scheduler" || node.kind === "orchestrator") roles.set(node, "scheduler");
    else if (isAttachedFirewall(node, roles, structure)) roles.set(node, "attachedFirewall");
  }
  return roles;
}

const toolingData = anyTerm("(?:tf|terraform)-state logs? artifacts? code-pipeline alarms? backups?");
const companion = /-(?:(exporter)|ui|gui|admin|console|commander|manager|browser|insight|dashboards?)$/;
const clusterFrames = anyTerm("^kube-system (?:flux|gatekeeper|longhorn|calico|metallb)-system ^cert-manager ^keda");
const pipelineFrames = anyTerm("ci cicd ^argo-cd$ (?:build|deploy\\w*|release)-pipeline");
/** Labels of the arrows to a tool. */
const supplyLabel = /^\W*(?:acme|(?:http|dns)-01|(?:request|renew)s? (?:\w+ )?cert|cert\w* renewal|envFrom)/i;
/** Labels of the arrows from a tool. */
const managementLabel =
  /^\W*(?:(?:auto.?)?scal(?:es?|ing)|deploys?|provisions?|reconciles|manages$|backs up|mounted|ssh)\b|\b(?:issue|renew|rotate|inject)s? (?:\w+ )?(?:cert|tls|secret)|\b(?:tls|ssl) cert/i;
const fileAccess = /\b(?:read|writ|sav|upload|download)/i;
const pipelineInputs = tokenize(
  "git github gitlab bitbucket repo repository code vscode dev developer devops engineer",
);

export const namesBackingProduct = (text: string): boolean => productsIn(text).some(({ kind }) => isBackingKind(kind));

function isPipelineInput({ component }: FlowNode): boolean {
  return !component.access && hasAny(tokenize(toTermText(component.name)), pipelineInputs);
}

function findByName(text: string): SupportRole | undefined {
  const [suffix, exporter] = companion.exec(text) ?? [];
  if (suffix && namesBackingProduct(text.split("-").at(-2) ?? "")) return exporter ? "agent" : "admin";
  const roles = Object.keys(supportRoles) as SupportRole[];
  return roles.find((role) => supportRoles[role].names?.test(text));
}

/** Returns the role that a component's software, name, group, or connection labels suggest. */
function suggestRole(node: FlowNode, group: string): SupportRole | undefined {
  const { name, software = "", access, kind, kindGuess, schedule } = node.component;
  // An export states its types, and a schedule has its own traffic.
  if (schedule || (!access && kind && !kindGuess)) return undefined;
  // A deployed balancer or database is often named after the tool that it serves.
  const isResource = access && (node.tier === "router" || (isBackingService(node) && node.outgoing.length === 0));
  // Only a route or an address shows that requests use such a bucket or topic.
  const isUnused =
    isResource &&
    /object-storage|pub-sub/.test(node.kind) &&
    node.incoming.every(({ connection }) => rankOf(connection) > 1);
  if (isUnused && toolingData.test(toTermText(`${name} ${node.component.key}`))) return "toolData";
  if (pipelineFrames.test(group)) return "pipeline";
  const texts = [software, isResource ? "" : name].map(toTermText);
  const named = texts.map(findByName).find(Boolean);
  if (named || hasTier(node, "router", "telemetry")) return named;
  const isLeaf = node.outgoing.length === 0;
  const lines = isLeaf ? node.incoming : node.outgoing;
  const label = isLeaf ? supplyLabel : managementLabel;
  const isLabeled = lines.length > 0 && lines.every(({ connection }) => label.test(connection.label ?? ""));
  if (isLabeled) return isLeaf ? "control" : "operations";
  if (/control-plane|master-node/.test(group)) return "operations";
  // A deployed "iam" is the team's own service.
  return clusterFrames.test(group) || (!access && texts.includes("iam")) ? "control" : undefined;
}

function readStructure({ active, nodes, calls }: FlowGraph, roles: Roles): Structure {
  const [callers, targets] = indexCalls(calls.filter(isActiveCall));
  const isSender = (node: FlowNode): boolean =>
    !roles.has(node) &&
    !hasTier(node, "telemetry", "store") &&
    !isPipelineInput(node) &&
    !(node.tier === "client" && isStaff(node.component));
  const senders = new Set(active.filter(isSender));
  const sendersTo: Neighbors = (node) => callers(node).filter((caller) => senders.has(caller));
  const mayBeInline = (node: FlowNode): boolean =>
    !node.component.access && ![undefined, "admin", "pipeline", "volume"].includes(roles.get(node));
  const cutOff = [...nodes.values()].filter(
    (node) => !roles.has(node) && !hasTier(node, "client", "telemetry") && sendersTo(node).length === 0,
  );
  return {
    callers,
    targets,
    senders,
    sendersTo,
    hasApplication: [...senders].some(isApplication),
    called: reachableFrom(senders, (node) => targets(node).filter(mayBeInline)),
    needed: reachableFrom(cutOff, (node) => callers(node).filter(mayBeInline)),
  };
}

/** Returns true if a drawn item is on the only path to a component. */
function isInline(node: FlowNode, { called, needed, callers, targets }: Structure): boolean {
  return called.has(node) && needed.has(node) && new Set([...callers(node), ...targets(node)]).size > 1;
}

/** Other callers can reach the same target directly, so a network element only has to be one caller's path. */
function isOnRequestPath(node: FlowNode, structure: Structure): boolean {
  const { called, targets } = structure;
  const arrowsIn = node.incoming.filter(({ source, connection }) => called.has(source) && !connection.isUndirected);
  const isOnlyPathFrom = (caller: FlowNode): boolean =>
    targets(node).some((target) => target !== caller && !targets(caller).includes(target));
  return isInline(node, structure) || arrowsIn.slice(0, 20).some(({ source }) => isOnlyPathFrom(source));
}

/** Returns true if the structure shows that an item is the system itself, despite its suggested role. */
function servesAnyway(node: FlowNode, role: SupportRole, structure: Structure): boolean {
  const { targets, senders, sendersTo, hasApplication, called } = structure;
  const { access, kindGuess, ports } = node.component;
  const users = sendersTo(node);
  switch (role) {
    case "admin":
      // Calls can show that an image that's only named after a tool is a service.
      return !hasApplication || (kindGuess?.alternative !== undefined && users.some(isApplication));
    case "pipeline":
      return !hasApplication || users.some((user) => isApplication(user) && user.kind !== "undecided");
    case "tests":
    case "oneTime": {
      // A drawn task that queries monitoring tools is their client.
      const isObserver = targets(node).some(({ tier }) => tier === "telemetry");
      if (!access) return called.has(node) || node.tier === "client" || isObserver;
      // A service waits for a migration, but has no address for it.
      const isAddressed = node.incoming.some(({ connection }) => rankOf(connection) <= 1);
      return ports?.length !== 0 || isAddressed;
    }
    case "development": {
      // A drawn tool is a step of the system's own work if a component that handles requests calls it.
      const isStep = users.some((user) => !hasTier(user, "client", "router") && sendersTo(user).length > 0);
      return (!access && isStep) || isInline(node, structure);
    }
    case "operations": {
      // A person, such as a "Tour operator", uses only applications and routers.
      const isPerson =
        node.tier === "client" && targets(node).every((target) => senders.has(target) && target.tier !== "broker");
      return users.length > 0 || called.has(node) || isPublic(node.component) || isPerson;
    }
    case "volume": {
      // "PostgreSQL PVC" stands for the database if a service calls it, and "saves uploads" is more than a mount.
      const isUsed = node.incoming.some(
        ({ source, connection }) => isApplication(source) && fileAccess.test(connection.label ?? ""),
      );
      return isUsed || (users.length > 0 && namesBackingProduct(node.name));
    }
    case "maintenance":
      // A bastion beside a balancer is for the staff, even if only it leads to some machine.
      return !users.some((user) => targets(user).some((target) => senders.has(target))) && isInline(node, structure);
    case "registry":
      // Any application pulls its image, so a registry is the system only if users call it.
      return users.some((user) => hasTier(user, "client", "router")) && isInline(node, structure);
    default:
      return isInline(node, structure);
  }
}

/** C4 diagrams make a service of any element that nothing else gives a type. */
function isUntyped({ kind, component }: FlowNode): boolean {
  if (kind !== "service" || component.clues === undefined) return kind === "undecided";
  const clues = { ...component.clues, fallbackKind: undefined };
  return resolveKind({ ...component, clues }).kind === "undecided";
}

/** Gives an item's role to those that only exist for it: a pipeline's developers, steps, and outputs. */
function spreadRoles({ nodes }: FlowGraph, roles: Roles, { callers, targets, senders, sendersTo }: Structure): void {
  const hasUsers = [...senders].some((node) => node.tier === "client" && targets(node).length > 0);
  const isAside = (node: FlowNode): boolean => roles.has(node) && roles.get(node) !== "forwarder";
  const isStep = (node: FlowNode): boolean => {
    if (node.component.access || node.tier === "telemetry") return false;
    const next = targets(node).filter((target) => !isAside(target));
    // A pipeline also points at the applications that it deploys.
    if (isUntyped(node)) return hasUsers && !next.some(isBackingService);
    return next.length === 0 && !isApplication(node) && node.tier !== "router";
  };
  // Iterating a map also visits the entries that are added.
  for (const [node, role] of roles) {
    if (!isAside(node)) continue;
    const isDelivery = role === "pipeline" || role === "registry";
    const groups = isDelivery ? lookUpAll(nodes, [node.component.parent ?? ""]) : [];
    const isPipelineFrame = ({ name }: FlowNode): boolean => pipelineFrames.test(toTermText(name));
    const inputs = [node, ...groups.filter(isPipelineFrame)]
      .flatMap(callers)
      .filter((caller) => isPipelineInput(caller) && sendersTo(caller).length === 0)
      .filter((caller) => isDelivery || caller.kind === "undecided" || !isApplication(caller));
    const outputs = targets(node).filter(
      (target) => (target.component.guess || (isDelivery && isStep(target))) && callers(target).every(isAside),
    );
    const spread = isDelivery ? "pipeline" : role;
    for (const other of [...inputs, ...outputs])
      if (!roles.has(other) && !other.component.isGroup) roles.set(other, spread);
  }
}

/** A firewall with one neighbor belongs to it, unless it's the only way in or out. */
function isAttachedFirewall(node: FlowNode, roles: Roles, { callers, targets }: Structure): boolean {
  if (node.kind !== "firewall") return false;
  const serves = (other: FlowNode): boolean =>
    other.kind !== "firewall" && other.tier !== "telemetry" && !roles.has(other);
  const [host, other] = new Set([...callers(node), ...targets(node)].filter(({ tier }) => tier !== "telemetry"));
  if (host === undefined || other !== undefined) return false;
  const isSideRoute = callers(node).includes(host) && isFront(host) && targets(host).some(serves);
  const hasOtherWayIn = callers(host).some((caller) => isFront(caller) && serves(caller));
  return isSideRoute || (targets(node).includes(host) && hasOtherWayIn);
}

export const isFront = (node: FlowNode): boolean => hasTier(node, "client", "router") || node.kind === "dns";
