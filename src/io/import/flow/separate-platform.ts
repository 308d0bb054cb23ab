import { isCoordinator } from "#src/analysis/inference/sketch.ts";
import { hasTier, isApplication } from "#src/analysis/inference/tiers.ts";
import { hasAny, tokenize } from "#src/core/component-api/names/tokens.ts";
import { appendTo } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { isPublic, noAccess } from "../evidence.ts";
import { isStaff } from "./choose-entries.ts";
import { type FlowCall, type FlowGraph, type FlowNode, isActiveCall, setKind } from "./flow-graph.ts";
import { findPlatformTool, namesBackingProduct, type PlatformTool, platformTools } from "./platform-tools.ts";

const { admin, code, delivery, development, maintenance, possible, volume } = platformTools;
const pipelineInputs = tokenize(
  "git github gitlab bitbucket repo repository code vscode dev developer devops engineer",
);

const fileAccess = /\b(?:read|writ|sav|upload|download)/i;

type Parts = Map<FlowNode, PlatformTool>;
type Neighbors = (node: FlowNode) => readonly FlowNode[];

/** Keeps requests out of the platform. A deployed tool is skipped, and a drawn one gets display-only connections. */
export function separatePlatform(flow: FlowGraph): void {
  const calls = flow.calls.filter(isActiveCall);
  const [callers, targets] = indexCalls(calls);
  const tools = findTools(flow, callers, targets);
  const serves = (node: FlowNode): boolean => !tools.has(node) && node.tier !== "telemetry" && node.kind !== "firewall";
  const forwards = (node: FlowNode): boolean => hasTier(node, "client", "router") || node.kind === "dns";
  // Monitoring stays in the design, because it takes telemetry.
  const isAside = (node: FlowNode): boolean =>
    tools.has(node) && !(tools.get(node) === admin && node.tier === "telemetry");

  for (const { source, target, connection } of calls) {
    const isRoute = target.component.access && connection.evidenceKind !== "address";
    const isDashboard = target.tier === "telemetry" && (tools.has(target) || isRoute);
    const isLeafFirewall = target.kind === "firewall" && targets(target).every((node) => node === source);
    const isSideRoute = (isDashboard || isLeafFirewall) && forwards(source) && targets(source).some(serves);
    // A firewall that nothing calls is attached to its target, unless it's the only way in.
    const isAttached =
      source.kind === "firewall" &&
      callers(source).every((node) => node === target) &&
      callers(target).some((node) => forwards(node) && serves(node));
    // A broker keeps its metadata in a coordinator, and delivers no messages to it.
    const isMetadata = source.tier === "broker" && isCoordinator(target) && !flow.source.isExport;
    if (isSideRoute && target.component.access) connection.skipped = "Not a route for users' requests";
    else if (
      isSideRoute ||
      isAttached ||
      isMetadata ||
      [source, target].some((node) => isAside(node) && !isSkipped(node, tools))
    )
      connection.isDisplayOnly = true;
  }
  for (const [node, tool] of tools) {
    if (tool === volume) setKind(node, "block-storage");
    if (isAside(node) && isSkipped(node, tools)) node.component.skipped = tool.reason;
    else node.component.access ??= noAccess;
  }
}

/** A drawn tool stays in the diagram if it's connected to the running system. */
function isSkipped(node: FlowNode, tools: Parts): boolean {
  const tool = tools.get(node);
  const isConnected = node.outgoing.length > 0 || node.incoming.some(({ source }) => tools.get(source) !== delivery);
  return (
    (node.component.access ?? node.component.guess) !== undefined || tool === delivery || tool === code || !isConnected
  );
}

/** Returns lookups for a component's callers and targets. A line without a direction counts both ways. */
export function indexCalls(calls: readonly FlowCall[]): readonly [callers: Neighbors, targets: Neighbors] {
  const indexBy = (from: "source" | "target", to: typeof from): Neighbors => {
    const index = new Map<FlowNode, FlowNode[]>();
    for (const call of calls) {
      appendTo(index, call[from], call[to]);
      if (call.connection.isUndirected) appendTo(index, call[to], call[from]);
    }
    return (node) => index.get(node) ?? [];
  };
  return [indexBy("target", "source"), indexBy("source", "target")];
}

/** Returns the suggested tools, except those that the structure shows to be the system itself. */
function findTools({ active, nodes }: FlowGraph, callers: Neighbors, targets: Neighbors): Parts {
  const tools: Parts = new Map();
  for (const node of active) {
    const tool = findPlatformTool(node, nodes.get(node.component.parent ?? "")?.component.name);
    if (tool) tools.set(node, tool);
  }
  const isInput = ({ component }: FlowNode): boolean =>
    !component.access && hasAny(tokenize(component.name), pipelineInputs);
  const system = active.filter((node) => !tools.has(node) && !hasTier(node, "telemetry"));
  const senders = new Set(
    system.filter(
      (node) => node.tier !== "store" && !isInput(node) && !(node.tier === "client" && isStaff(node.component)),
    ),
  );
  const hasApplication = [...senders].some(isApplication);
  const sendersTo = (node: FlowNode) => callers(node).filter((caller) => senders.has(caller));

  // A drawn tool is inline if it's on the only path to a component.
  const mayBeInline = (node: FlowNode): boolean =>
    !node.component.access && ![undefined, admin, delivery, volume].includes(tools.get(node));
  const called = reachableFrom(senders, (node) => targets(node).filter(mayBeInline));
  const cutOff = [...nodes.values()].filter(
    (node) => !tools.has(node) && !hasTier(node, "client", "telemetry") && sendersTo(node).length === 0,
  );
  const needed = reachableFrom(cutOff, (node) => callers(node).filter(mayBeInline));

  const isSystem = (node: FlowNode, tool: PlatformTool): boolean => {
    const users = sendersTo(node);
    // Calls can show that an image that's only named after a tool is a service.
    if (tool === admin)
      return !hasApplication || (node.component.kindGuess?.alternative !== undefined && users.some(isApplication));
    if (tool === delivery)
      return !hasApplication || users.some((user) => isApplication(user) && user.kind !== "undecided");
    // A drawn tool is a step of the system's own work if a component that handles requests calls it.
    const isStep = users.some((user) => !hasTier(user, "client", "router") && sendersTo(user).length > 0);
    if (tool === development && !node.component.access && isStep) return true;
    // A person, such as a "Tour operator", uses only applications and routers.
    const isPerson =
      node.tier === "client" && targets(node).every((target) => senders.has(target) && target.tier !== "broker");
    if (tool === possible) return users.length > 0 || called.has(node) || isPublic(node.component) || isPerson;
    // "PostgreSQL PVC" stands for the database if a service calls it, and "saves uploads" is more than a mount.
    if (tool === volume) {
      const isUsed = node.incoming.some(
        ({ source, connection }) => isApplication(source) && fileAccess.test(connection.label ?? ""),
      );
      return isUsed || (users.length > 0 && namesBackingProduct(node.name));
    }
    // A bastion beside a balancer is for the staff, even if only it leads to some machine.
    if (tool === maintenance && users.some((user) => targets(user).some((target) => senders.has(target)))) return false;
    return called.has(node) && needed.has(node) && new Set([...callers(node), ...targets(node)]).size > 1;
  };
  for (const [node, tool] of tools) {
    if (!isSystem(node, tool)) continue;
    tools.delete(node);
    // A vague word, such as "store", gives this type.
    if (tool === volume && node.kind === "key-value-store" && !node.product && !namesBackingProduct(node.name))
      setKind(node, "file-storage", { reason: "It's a volume that code reads or writes", alternative: node.kind });
  }

  // Iterating a map also visits the entries that are added, so this follows a pipeline back to its developers.
  for (const [node, tool] of tools) {
    const inputs = callers(node).filter((caller) => isInput(caller) && sendersTo(caller).length === 0);
    const suggested = targets(node).filter(
      (target) => target.component.guess && callers(target).every((each) => tools.has(each)),
    );
    for (const other of [...inputs, ...suggested]) tools.set(other, tool);
  }
  return tools;
}
