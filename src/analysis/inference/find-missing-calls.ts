import { queryStoreKinds } from "#library/families.ts";
import { stemsOf, tokenize } from "#src/core/component-api/names/tokens.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import { isSubset, keyBy, maxOf, onlyItem } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { isBackingKind } from "./sketch.ts";
import { hasTier, isApplication, isBackingService, type Tier } from "./tiers.ts";

/** A component of a design or of an imported file. */
interface Component {
  readonly id: string;
  readonly name: string;
  readonly kind: string;
  readonly tier: Tier;
  readonly parent: string | undefined;
  /** Who can send it requests, if its source says so. */
  readonly access?: "public" | "private" | "none" | undefined;
}

interface Vertex extends Component {
  readonly callers: Vertex[];
  readonly targets: Vertex[];
}

type Call = Pick<DesignEdge, "source" | "target">;

interface MissingCall extends Call {
  readonly reason: string;
  /** False if the source is only one of several plausible callers. */
  readonly isLikely: boolean;
}

/** Each component that nothing calls needs a pass over the others. */
const maxComponents = 300;

/** The types that usually hold logs, metrics, and traces. */
const telemetryStores = new Set([...queryStoreKinds, "object-storage"]);

/** Finds callers for the components that have none. `calls` lead from a broker to its consumers. */
export function findMissingCalls(components: readonly Component[], calls: readonly Call[]): readonly MissingCall[] {
  if (components.length > maxComponents) return [];
  // A metrics agent doesn't show how users' requests arrive.
  const isTool = ({ tier }: Component): boolean => tier === "telemetry";
  const all = components
    .filter((component) => !isTool(component))
    .map((component): Vertex => ({ ...component, callers: [], targets: [] }));
  const toolsById = keyBy(components.filter(isTool), ({ id }) => id);
  const toolsByTarget = new Map(
    calls.flatMap(({ source, target }) => (toolsById.has(source) ? [[target, toolsById.get(source)] as const] : [])),
  );
  const byId = keyBy(all, ({ id }) => id);
  for (const call of calls) {
    const [source, target] = [byId.get(call.source), byId.get(call.target)];
    if (!source || !target) continue;
    source.targets.push(target);
    target.callers.push(source);
  }
  // If nothing uses any database, the addresses are in the code, and every backend can have them.
  const omitsAddresses = !all.some((node) => isApplication(node) && node.targets.some(isDatabase));
  return all.flatMap((target) => {
    if (target.callers.length > 0 || target.kind === "task-scheduler") return [];
    const tool = toolsByTarget.get(target.id);
    // A tool can also watch the application's own database, if the application has no other.
    const mayBeWatched = omitsAddresses && !telemetryStores.has(target.kind);
    if (tool && isBackingService(target) && !mayBeWatched) return [];
    const downstream = reachableFrom([target], ({ targets }) => targets);
    const others = all.filter((node) => !downstream.has(node));
    const candidates = prefer(
      findCandidates(target, others),
      ({ parent }) => parent !== undefined && parent === target.parent,
    );
    const namesake = findNamesake(target, candidates);
    const isShared = omitsAddresses && isBackingKind(target.kind) && target.tier === "store";
    const isUsedByAll = isShared && !others.some(({ kind }) => kind === target.kind);
    const stateful = prefer(candidates, ({ targets }) => targets.some(isBackingService));
    const users = isUsedByAll
      ? others.filter((node) => node.kind === "worker" || stateful.includes(node))
      : candidates.slice(0, 1);
    // Analysts and scheduled loads use a warehouse without the application.
    const isOnlyUser = candidates.length === 1 && target.kind !== "data-warehouse";
    const sources = namesake ? [namesake] : users;
    const gap = tool ? `No application calls ${target.name}` : `Nothing else calls ${target.name}`;
    return sources.map((source) => ({
      source: source.id,
      target: target.id,
      reason: namesake ? `${gap}, and ${source.name} has a similar name` : gap,
      isLikely: namesake !== undefined || ((isUsedByAll || isOnlyUser) && !mayBeIdle(target, source)),
    }));
  });
}

/** Returns the components that could give the target its work. */
function findCandidates(target: Vertex, others: readonly Vertex[]): readonly Vertex[] {
  if (isReplica(target)) {
    const kind = target.kind === "read-replica" ? "relational-database" : target.kind;
    return others.filter((node) => node.kind === kind && !isReplica(node));
  }
  const fronts = others.filter((front) => lacksRoutes(front) && canRoute(front, target, others));
  if (fronts.length > 0 && target.kind === "object-storage") return fronts;
  if (isBackingService(target)) {
    // A data store that triggers code is a source of events.
    if (target.tier === "store" && !target.targets.every(isBackingService)) return [];
    const code = others.filter((node) => isApplication(node) && node.kind !== "authentication-service");
    if (target.tier === "broker")
      return prefer(
        code.filter(({ tier }) => tier !== "worker"),
        ({ tier, access, callers }) =>
          tier === "app" && (access === "public" || callers.some((caller) => caller.tier !== "broker")),
      );
    const backends = prefer(
      prefer(code, ({ tier }) => tier === "app"),
      ({ kind }) => kind !== "web-server",
    );
    return findNamesake(target, backends) || !findNamesake(target, code) ? backends : code;
  }
  if (isApplication(target) && (target.tier === "worker" || (fronts.length === 0 && target.access !== "public"))) {
    const brokers = others.filter(({ tier, kind }) => tier === "broker" && kind !== "dead-letter-queue");
    const unconsumed = brokers.filter(({ targets }) => targets.every(({ kind }) => kind === "dead-letter-queue"));
    if (target.tier !== "worker") return others.some(({ access }) => access === "public") ? unconsumed : [];
    // With no broker, a deployed worker takes the jobs that a service writes to their database.
    const writers = target.targets.filter(isDatabase).flatMap(({ callers }) => callers);
    return brokers.length > 0 || !target.access
      ? unconsumed
      : others.filter((node) => node.tier !== "worker" && writers.includes(node));
  }
  const innermost = maxOf(fronts, depthOf);
  return fronts.filter((front) => depthOf(front) === innermost);
}

/** The usual order of the components that forward requests, outermost first. */
const routeOrder = ["client", "cdn", "load-balancer", "reverse-proxy", "frontend", "api-gateway", "app"];
const depthOf = ({ kind, tier }: Vertex): number =>
  routeOrder.indexOf(tier === "router" ? kind : kind === "web-server" ? "frontend" : tier);
export const isDatabase = ({ kind, tier }: Pick<Component, "kind" | "tier">): boolean =>
  tier === "store" && kind !== "cache" && isBackingKind(kind);

/** Routes are often built into an image. Code with a database serves the requests itself. */
function lacksRoutes(node: Vertex): boolean {
  const isRoute = (target: Vertex): boolean =>
    target.kind !== "authentication-service" && target.kind !== "cache" && !hasTier(target, "platform", "broker");
  // A proxy or frontend next to other targets of a router serves the static files.
  const servesFiles =
    !/balancer|gateway/.test(node.kind) &&
    node.callers.some(({ tier, targets }) => tier === "router" && targets.length > 1);
  return depthOf(node) >= 0 && !servesFiles && !node.targets.some(isRoute);
}

function canRoute(front: Vertex, target: Vertex, others: readonly Vertex[]): boolean {
  if (target.kind === "object-storage") return front.kind === "cdn";
  // One of several services with a public address has its own users.
  if (front.tier !== "router" && target.access === "public" && others.some(({ tier }) => tier === "app")) return false;
  return depthOf(front) < depthOf(target) && target.access !== "none";
}

/**
 * Code rarely needs a second store of one type, buckets and topics also serve logs and alarms, and a drawing can show
 * code that has no role in its flow.
 */
function mayBeIdle({ kind, tier, access, targets }: Vertex, source: Vertex): boolean {
  const isSecond = isApplication(source) && source.targets.some((target) => target.kind === kind);
  const isOptional = isSecond || /^(?:object-storage|pub-sub)$/.test(kind) || (tier === "app" && access === undefined);
  return targets.length === 0 && (tier === "router" ? access === undefined : isOptional && source.tier !== "router");
}

export function isReplica({ name, kind, tier }: Pick<Component, "name" | "kind" | "tier">): boolean {
  return tier === "store" && /replica|slave|follower|standby|secondary/i.test(`${kind} ${name}`);
}

/** Returns the items that pass the test, or all of them if none does. */
export function prefer<Item>(items: readonly Item[], test: (item: Item) => boolean): readonly Item[] {
  return items.some(test) ? items.filter(test) : items;
}

const genericTerms = tokenize(
  `service svc srv server api app application db database sql data store storage cache queue worker main primary
  prod staging dev deployment depl aws amazon azure google cloud the host url uri addr address endpoint`,
);

/** Returns the words that tell a name apart, such as "order" for both "orders-db" and "order-service". */
export const subjectOf = (name: string): readonly string[] => [...stemsOf(name, genericTerms)];

/** Returns the only candidate that a component is named after. A word in several names is the project's name. */
export function findNamesake<Item extends Pick<Component, "name">>(
  { name }: Item,
  candidates: readonly Item[],
): Item | undefined {
  const subject = subjectOf(name);
  const similar = candidates.filter((each) => subjectOf(each.name).some((word) => subject.includes(word)));
  return onlyItem(prefer(similar, (each) => isSubset(subjectOf(each.name), subject)));
}
