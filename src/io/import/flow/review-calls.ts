import { findNamesake, isDatabase, isReplica, prefer } from "#src/analysis/inference/find-missing-calls.ts";
import { isBackingKind } from "#src/analysis/inference/sketch.ts";
import { hasTier, isApplication, isBackingService } from "#src/analysis/inference/tiers.ts";
import { publicUrlNames, rankOf } from "../evidence.ts";
import { type FlowCall, type FlowGraph, type FlowNode, isActiveCall, targetsOf } from "./flow-graph.ts";

/** With more senders than this, the connections to a telemetry backend hide the request paths. */
const maxTelemetrySenders = 3;

/** The first calls are enough to judge by, which keeps the work linear. */
export const sample = (calls: readonly FlowCall[]): readonly FlowCall[] => calls.slice(0, 50).filter(isActiveCall);

/** Removes or skips the addresses, permissions, and start orders that aren't calls on a request path. */
export function reviewCalls(flow: FlowGraph): void {
  for (const source of flow.active) {
    const kinds = new Set(targetsOf(source).map(({ kind }) => kind));
    const routes = source.outgoing.filter(
      (call) => isActiveCall(call) && hasTier(call.target, "router", "frontend", "app"),
    );
    // The loop also reviews the calls that it adds.
    for (const call of source.outgoing) {
      const { connection, target } = call;
      // A service that waits for a migration uses the database that the migration waits for.
      if (isApplication(source) && connection.evidenceKind === "shape" && target.component.supportRole === "oneTime")
        for (const { target: store } of target.outgoing.slice(0, 20))
          if (isBackingService(store) && !kinds.has(store.kind)) flow.connect(source, store, connection);
      if (!isActiveCall(call)) continue;
      if (source.kind === "api-gateway" && target.kind === "service-registry")
        for (const { source: service } of sample(target.incoming))
          if (service.tier === "app")
            flow.connect(source, service, {
              evidenceKind: "shape",
              guess: `${service.name} registers with ${target.name}`,
            });
      call.isRemoved = rankOf(connection) > 0 && (isHousekeeping(call) || isBackLink(call, flow));
      if (call.isRemoved && isReplica(source) && !isReplica(target)) flow.connect(target, source, connection);
      if (connection.evidenceKind === "shape" && onlySetsOrder(call, flow))
        connection.skipped = "Only sets the start order";
      else if (isSideRoute(call, sample(routes))) connection.skipped = "Not a route for users' requests";
    }
  }
}

/** Infrastructure has addresses to scrape metrics, send telemetry, and join its cluster. */
function isHousekeeping({ source, target, connection }: FlowCall): boolean {
  if (target.tier === "telemetry")
    return (
      source.tier !== "telemetry" &&
      target.incoming.slice(0, 50).filter((call) => call.source.tier !== "telemetry").length > maxTelemetrySenders
    );
  if (source.tier === "telemetry") {
    const scrapes =
      connection.evidence === "configuration files" || /OpenTelemetry|Prometheus/.test(`${source.product}`);
    return scrapes ? !/search|time-series|warehouse|storage/.test(target.kind) : !isBackingService(target);
  }
  if (!hasTier(source, "store", "broker", "platform") || /orchestrator|dns|pooler|router/.test(source.kind))
    return target.tier === "client";
  const isPeer = (source.product ?? source.kind) === (target.product ?? target.kind);
  return isPeer ? isReplica(source) || !isReplica(target) : !hasTier(target, "store", "broker", "platform");
}

/** Code has the address of its own site for links and CORS. Between peers, the stronger evidence wins. */
function isBackLink({ source, target, connection }: FlowCall, flow: FlowGraph): boolean {
  if (!isApplication(source)) return false;
  if (isBackward(source, target)) {
    const fronts = [source];
    for (const { incoming } of fronts)
      for (const call of sample(incoming))
        if (fronts.length < 20 && hasTier(call.source, "router", "frontend")) fronts.push(call.source);
    const isLink = source.tier !== "frontend" && connection.variables?.every((name) => publicUrlNames.test(name));
    return isLink || fronts.includes(target);
  }
  const opposite = flow.findCall(target, source);
  return opposite !== undefined && source.tier === target.tier && rankOf(opposite.connection) < rankOf(connection);
}

function isBackward(source: FlowNode, target: FlowNode): boolean {
  return target.tier === "router" || (target.tier === "frontend" && source.tier !== "frontend");
}

function onlySetsOrder({ source, target }: FlowCall, flow: FlowGraph): boolean {
  if (source.component.isHttpOnly && isBackingKind(target.kind)) return true;
  if (!isApplication(source)) return source.tier === "router" && target.tier === "worker";
  if (isBackward(source, target)) return source.tier !== "frontend" || target.kind !== "api-gateway";
  const backing = sample(source.outgoing).flatMap((call) => (isBackingService(call.target) ? call.target : []));
  // A Kafka client waits for ZooKeeper only because Kafka does.
  if (target.kind === "consensus-store") return backing.some((service) => flow.findCall(service, target));
  // A worker and its service meet at a broker or a database.
  const isBackground = isApplication(target) && (source.tier === "worker" || target.tier === "worker");
  return (
    isBackground &&
    (backing.length === 0 ? source.tier === "worker" : backing.some((service) => flow.findCall(target, service)))
  );
}

/** In front of services, a component reaches a data store only for its admin page, or through shared variables. */
function isSideRoute({ source, target, connection }: FlowCall, routes: readonly FlowCall[]): boolean {
  if (!isBackingKind(target.kind)) return false;
  if (source.tier === "frontend" && connection.isShared)
    return sample(target.incoming).some((call) => hasTier(call.source, "app", "router"));
  if (source.tier !== "router") return false;
  if (source.kind !== "api-gateway" || source.component.isHttpOnly) return routes.length > 0;
  // A gateway can use a cache for rate limits, publish messages, and have a database of its own.
  return isDatabase(target) && rankOf(connection) > 0 && routes.length > 1 && target.incoming.length > 1;
}

/**
 * A shared role or configuration allows more than each of its users needs. If stronger evidence or a name gives a
 * target to some of them, the others' calls are skipped, unless that leaves one of them without data.
 */
export function skipSharedCalls(flow: FlowGraph): void {
  const owners = new Map(flow.active.map((node) => [node, findOwner(node)]));
  for (const source of flow.active) {
    const calls = source.outgoing.filter(isRequest);
    const isDoubtful = ({ connection, target }: FlowCall): boolean =>
      connection.isShared === true && (owners.get(target) ?? source) !== source;
    const hasData = calls.some((call) => !isDoubtful(call) && hasTier(call.target, "store", "broker", "app"));
    const doubtful = calls.filter(isDoubtful);
    // If a store's other users get its address, code with only a role's permission doesn't use it.
    const lacksAddress = ({ connection, target }: FlowCall): boolean =>
      connection.evidence === "permissions" &&
      sample(target.incoming).some((call) => call.connection.evidenceKind === "address");
    const stores = doubtful.filter((call) => isBackingService(call.target) && !lacksAddress(call));
    const [needed] = hasData ? [] : prefer(stores, ({ target }) => isDatabase(target));
    for (const call of doubtful)
      if (call !== needed)
        call.connection.skipped = `Only shared ${call.connection.evidence} suggest it, and ${owners.get(call.target)?.name} is the likelier caller`;
  }
}

const isRequest = (call: FlowCall): boolean => isActiveCall(call) && !call.connection.consumerEvidence;

/** A scheduled job can't be the owner, because no request would then reach the target. */
function findOwner(target: FlowNode): FlowNode | undefined {
  const calls = target.incoming.filter(
    (call) => isRequest(call) && isApplication(call.source) && !call.source.component.supportRole,
  );
  // Any service with another's address can be its client.
  if (!isBackingService(target) && !calls.some(({ connection }) => connection.guess)) return undefined;
  const callers = calls.map(({ source }) => source);
  return calls.find(({ connection }) => !connection.isShared)?.source ?? findNamesake(target, callers);
}
