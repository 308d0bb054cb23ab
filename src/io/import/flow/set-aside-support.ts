import { isCoordinator, roleOf } from "#src/analysis/inference/sketch.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { toLabel } from "../build-nodes.ts";
import type { SupportRole } from "../evidence.ts";
import type { ImportRows } from "../import-rows.ts";
import { asDecoration } from "../original/settle-decoration.ts";
import { findSupportRoles, isFront } from "./find-support-roles.ts";
import { type FlowGraph, type FlowNode, indexCalls, isActiveCall, setKind } from "./flow-graph.ts";
import { supportRoles } from "./support-roles.ts";

type Roles = ReadonlyMap<FlowNode, SupportRole>;

/** Keeps requests away from the items that serve none. */
export function setAsideSupport(flow: FlowGraph, rows: ImportRows | undefined): void {
  const roles = new Map([...findSupportRoles(flow)].filter(([node, role]) => isAccepted(node, role, rows)));
  for (const [node, role] of roles) applyRole(node, role, roles);
  disconnectDrawnItems(flow);
  markSideCalls(flow);
}

/** Returns true for an item that stays in the diagram, and whose lines carry no traffic. */
function isOnlyDrawn({ component: { access, guess, supportRole } }: FlowNode, role = supportRole): boolean {
  if (role === undefined || guess !== undefined) return false;
  const { shownAs } = supportRoles[role];
  return shownAs === undefined ? access === undefined : shownAs === "shape";
}

/** The user can turn a drawn item back into a component. A skipped one has its row in the list of skipped items. */
function isAccepted(node: FlowNode, role: SupportRole, rows: ImportRows | undefined): boolean {
  if (rows === undefined || !isOnlyDrawn(node, role)) return true;
  const { key, name, at } = node.component;
  const { reason } = supportRoles[role];
  return rows.toggle("guessed", { id: `support:${key}`, title: `No requests to ${toLabel(name)}`, reason, at }, true);
}

function applyRole(node: FlowNode, role: SupportRole, roles: Roles): void {
  const { reason, shownAs, storeKind } = supportRoles[role];
  const neighbors = [...node.outgoing.map(({ target }) => target), ...node.incoming.map(({ source }) => source)];
  const isJoined = neighbors.some((other) => !roles.has(other) && !other.component.shape && !other.component.skipped);
  node.component.supportRole = role;
  if (storeKind !== undefined) setKind(node, storeKind);
  if (role === "forwarder" && roleOf(node.kind) !== "router") setKind(node, "internet-gateway", { reason });
  if (shownAs === "component") return;
  if (!isOnlyDrawn(node)) node.component.skipped = reason;
  else if (storeKind === undefined || !isJoined) node.component = asDecoration(node.component);
}

/** A line to a plain shape carries no traffic, and neither does one to a group that has only such items. */
function disconnectDrawnItems({ nodes, calls, active }: FlowGraph): void {
  const withGroups = (members: readonly FlowNode[]): ReadonlySet<FlowNode> =>
    reachableFrom(members, ({ component }) => lookUpAll(nodes, [component.parent ?? ""]));
  const drawn = withGroups([...nodes.values()].filter((node) => node.component.shape || isOnlyDrawn(node)));
  const serving = withGroups(active.filter((node) => !isOnlyDrawn(node)));
  const isIdle = (node: FlowNode): boolean => drawn.has(node) && !serving.has(node);
  for (const { source, target, connection } of calls)
    if (isIdle(source) || isIdle(target)) connection.isDisplayOnly = true;
}

/** Marks the calls between components that no user's request takes. */
function markSideCalls(flow: FlowGraph): void {
  const calls = flow.calls.filter(isActiveCall);
  const [, targets] = indexCalls(calls);
  const serves = ({ tier, kind }: FlowNode): boolean => tier !== "telemetry" && kind !== "firewall";
  for (const { source, target, connection } of calls) {
    const { access, supportRole } = target.component;
    const isRoute = access && connection.evidenceKind !== "address";
    const isDashboard = supportRole === "dashboard" || (target.tier === "telemetry" && isRoute);
    const isSideRoute = isDashboard && isFront(source) && targets(source).some(serves);
    // A broker keeps its metadata in a coordinator, and delivers no messages to it.
    const isMetadata = source.tier === "broker" && isCoordinator(target) && !flow.source.isExport;
    if (isSideRoute && access) connection.skipped = "Not a route for users' requests";
    else if (isSideRoute || isMetadata) connection.isDisplayOnly = true;
  }
}
