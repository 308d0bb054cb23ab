import { kindTitle } from "#library/catalog.ts";
import { toTermText } from "#src/analysis/inference/names/control-tools.ts";
import { isBackingKind } from "#src/analysis/inference/sketch.ts";
import { hasTier, isApplication, isBackingService } from "#src/analysis/inference/tiers.ts";
import { baseName, tokenize } from "#src/core/component-api/names/tokens.ts";
import { unique } from "#src/core/util/collections.ts";
import { inSentence } from "#src/core/util/format.ts";
import { kindOf } from "../weigh-clues.ts";
import { namesBackingProduct } from "./find-support-roles.ts";
import {
  type FlowCall,
  type FlowGraph,
  type FlowNode,
  indexCalls,
  isActiveCall,
  setKind,
  targetsOf,
} from "./flow-graph.ts";
import { supportRoles } from "./support-roles.ts";

export const unlabeledName = "Unlabeled shape";

/** Build tools expose variables with these prefixes to the browser. */
export const browserVariables = /^(?:VITE|NEXT_PUBLIC|NUXT_PUBLIC|REACT_APP|VUE_APP|GATSBY)_/;

export const workerNames = /worker|consumer|cron|beat|schedul|celery|sidekiq/i;
const userFrame = /\b(?:users|clients|actors|roles|personas|people|devices)$|^client (?:layer|tier)$/i;
const externalFrame = /^(?:external|(?:third|3rd).party)(?: (?:api|service|system|provider|integration)s)?$/i;
const isFrontend = ({ name }: FlowNode): boolean =>
  /\b(?:front.?end|ui|spa|web ?(?:app|site|application)|portal|browser|mobile app)\b/i.test(name);
/** This many members show what a group contains. */
const maxMembers = 20;

/** Guesses the types that no label or icon gives from each component's frame and neighbors, and names unlabeled shapes. */
export function guessMissingTypes({ active, nodes, calls }: FlowGraph): void {
  const [findCallers, findTargets] = indexCalls(calls.filter(isActiveCall));
  const members = Map.groupBy(active, ({ component }) => component.parent);
  const expand = (node: FlowNode) => members.get(node.component.key)?.slice(0, maxMembers) ?? node;
  const hasStore = active.some(({ tier }) => tier === "store");
  const guess = (node: FlowNode): readonly [kind?: string, reason?: string] => {
    const { name, kind, component, outgoing } = node;
    // "DB Jobs" stores jobs, but "DB writer" is a worker.
    if (kind === "worker" && /^(?:db|database)\W+\w+(?<![eo]rs?)$/i.test(name) && outgoing.length === 0)
      return ["relational-database", "Its name starts with a word for a database, and it calls nothing"];
    // A gateway has services behind it, and doesn't speak a database's protocol.
    const routes = kind === "api-gateway" && !component.access && !node.product ? targetsOf(node) : [];
    if (routes.every(isBackingService) && routes.some((target) => /relational|document/.test(target.kind)))
      return ["service", "It queries a database, and routes to no service"];
    // A vague word, such as "store", gives this type.
    const isVague = kind === "key-value-store" && !node.product && !namesBackingProduct(name);
    if (isVague && supportRoles.volume.names?.test(toTermText(name)))
      return ["file-storage", "It's a volume that code reads or writes"];
    if (kind !== "undecided") return [];
    const callers = findCallers(node).flatMap(expand);
    const targets = unique(findTargets(node)).flatMap(expand);
    const [from, to] = [callers, targets].map((list) => unique(list.map(({ tier }) => tier)).join());
    const { name: frame = "", incoming: frameCalls = [] } = nodes.get(component.parent ?? "") ?? {};
    const isStart = !from && frameCalls.length === 0 && targets.length > 0;
    if (isStart && userFrame.test(frame) && !targets.some(isBackingService))
      return ["client", `It's in ${frame}, and nothing calls it`];
    if (isStart && targets.every(isFrontend)) return ["client", "It only calls a frontend"];
    if (
      isStart &&
      name
        .split(/ or |\//i)
        .map(kindOf)
        .includes("client")
    )
      return ["client", "Nothing calls it"];
    if (externalFrame.test(frame) && !to) return ["external-api", `It's in ${frame}`];
    if (name !== unlabeledName) return [];
    if (isStart && targets.length === 1) return ["client", "Nothing calls it"];
    if (from === "app" && to === "worker") return ["queue", "It feeds only workers"];
    const servers = targets.filter((target) => isApplication(target) && target.name !== name);
    if (servers.length > 1 && new Set(servers.map((server) => baseName(tokenize(server.name)))).size === 1)
      return ["load-balancer", "It fans out to equal servers"];
    if (from === "client" && to === "router")
      return ["internet-gateway", "It's between the clients and the entry point"];
    if (from === "broker") return ["worker", "It only receives messages"];
    if (!hasStore && from && !to && callers.every((caller) => isApplication(caller) && !isFrontend(caller)))
      return ["relational-database", "Requests end here, and the diagram has no other data store"];
    return ["service", "It has no label or known icon"];
  };
  // All guesses come first, so that none depends on another.
  for (const [node, kind, reason = ""] of active.map((each) => [each, ...guess(each)] as const)) {
    if (kind === undefined || node.component.kind !== undefined) continue;
    setKind(node, kind, { reason });
    if (node.name === unlabeledName) node.component.name = `Unlabeled ${inSentence(kindTitle(kind))}`;
  }
}

/** Discards each container's type that only a word suggests, if its calls show that it's a service. */
export function discardWordTypes(nodes: readonly FlowNode[]): void {
  const workerImages = new Set(nodes.flatMap(({ tier, component }) => (tier === "worker" && component.software) || []));
  for (const node of nodes) {
    const { name, kind, tier, component } = node;
    // Examples often use an NGINX image in place of the application's. A product with workers is the system itself.
    const mayBePlaceholder =
      kind === "reverse-proxy" &&
      component.isHttpOnly &&
      !/nginx|caddy|proxy/i.test(name) &&
      node.outgoing.some(({ connection }) => connection.variables);
    const hasWorkers = tier === "telemetry" && workerImages.has(component.software ?? "");
    if (!component.ports || !(component.kindGuess || mayBePlaceholder || hasWorkers)) continue;
    const call =
      node.incoming.find((each) => isActiveCall(each) && isRequest(each)) ?? node.outgoing.find(isMadeByCode(node));
    if (call === undefined) continue;
    Object.assign(component, { consumerEvidence: undefined, isHttpOnly: undefined });
    setKind(node, "service", { reason: `${call.source.name} calls ${call.target.name}`, alternative: kind });
  }
}

/** With no backend, a container that's only named like a web server is the application. */
export function findApplication({ active }: FlowGraph): void {
  if (active.some(({ kind }) => kind === "service")) return;
  for (const node of active) if (node.kind === "web-server" && node.component.kindGuess) setKind(node, "service");
}

/** Returns true if the target's type wouldn't answer this call. */
function isRequest({ source, target, connection: { evidenceKind = "declared", isHttp, guess } }: FlowCall): boolean {
  if (guess !== undefined || !(isApplication(source) || source.tier === "router")) return false;
  // A proxy can wait for a worker to start, without routing to it.
  if (target.tier === "worker")
    return /declared|address/.test(evidenceKind) || (source.tier === "router" && !workerNames.test(target.name));
  if (!isHttp) return false;
  // A router leads to services, and most data stores and brokers have their own protocol.
  if (target.tier === "router")
    return hasTier(source, "app", "worker") && target.outgoing.every((call) => isBackingService(call.target));
  return /relational|replica|cache|document|stream|queue/.test(target.kind);
}

/** Returns a test for the calls that a component's type wouldn't make, which would strand their targets. */
function isMadeByCode(node: FlowNode): (call: FlowCall) => boolean {
  const { kind, tier, component } = node;
  const backends = targetsOf(node).filter(isApplication).length;
  return (call) => {
    const { target, connection } = call;
    if (!isActiveCall(call) || /pooler|shard-router|forward-proxy/.test(kind)) return false;
    // NGINX templates also take addresses from variables, but such images usually listen on port 80.
    if (kind === "web-server")
      return (
        isBackingKind(target.kind) ||
        (connection.guess === undefined &&
          connection.variables?.some((name) => !browserVariables.test(name)) === true &&
          !component.ports?.includes(80))
      );
    if (tier === "router") return isBackingKind(target.kind) && backends < (kind === "api-gateway" ? 2 : 1);
    // The members of a cluster know each other.
    if (isBackingService(node))
      return (
        isBackingService(target) &&
        !/replica|slave|follower|standby|secondary/i.test(`${node.name} ${target.name}`) &&
        (!component.software || target.component.software !== component.software)
      );
    return hasTier(node, "telemetry", "platform") && /relational|document|pooler/.test(target.kind);
  };
}
