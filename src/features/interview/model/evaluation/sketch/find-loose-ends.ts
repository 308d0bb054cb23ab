import { keyOnlyKinds, messageBrokerKinds, primaryKinds } from "#library/families.ts";
import { needsTarget } from "#src/analysis/inference/check-traffic.ts";
import { holdsData, isFed } from "#src/analysis/inference/entities/follow-writes.ts";
import { hasPurposeInName, isRead, statesOtherPurpose } from "#src/analysis/inference/names/role-hints.ts";
import { hasTrait } from "#src/analysis/inference/traits/traits.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { flattenTest } from "../../questions/journey-keywords.ts";
import type { Question } from "../../questions/question.ts";
import { categoryOf, isIn, sourcesOf } from "../node-queries.ts";
import { namedForRole } from "../roles/match-roles.ts";
import { fillsAny } from "../roles/shared-roles.ts";
import type { JourneyPath } from "../sketch-reading.ts";
import { type Flaw, flawRules } from "./find-flaws.ts";

type Routes = readonly JourneyPath[];

/** Finds the work that goes nowhere, the components that get none, and the stores that nothing fills or reads. */
export function findLooseEnds(design: Design, { expects, roles = [] }: Question, routes: Routes): readonly Flaw[] {
  const nodes = [...design.nodes.values()];
  const [writes, reads] = [routesOf(design, routes, "write"), routesOf(design, routes, "read")];
  const tests = expects.flatMap(({ test }) => flattenTest(test));
  // If the question expects no async work of a read, the read consumes the queue or only sets messages aside.
  const syncReads = reads.filter(
    ({ journey }) => !tests.some((test) => test.type === "has" && test.journey === journey && test.reached === "later"),
  );
  // Counters are written by the requests that read them.
  const hasCounters = tests.some((test) => test.type === "has" && test.parts.includes("@rate-limiter"));
  const hasQueue = nodes.some(({ id }) => isIn(design, id, "broker"));
  const dependents = roles.flatMap((role) => (role.needsInput ? namedForRole(design, role) : []));
  const showsReplication = nodes.some((node) => categoryOf(node) === "replica" && isFed(design, node.id));
  return nodes.flatMap((node): readonly Flaw[] => {
    const { id } = node;
    const name = nodeName(design, id);
    const isLeaf = edgesFrom(design, id).length === 0;
    const flaw = (found: string, advice: string): readonly Flaw[] => [
      { rule: flawRules.looseEnd, nodes: [id], found, advice, cause: `loose ${id}` },
    ];
    if (messageBrokerKinds.has(node.kind) && !isOn(syncReads, id) && !mayHaveConsumer(design, node, writes))
      return flaw(
        `Nothing consumes the messages in ${name}`,
        `Connect ${name} to the worker or service that processes them.`,
      );
    if (isIn(design, id, "router") && needsTarget.has(node.kind) && isOn(routes, id) && isLeaf)
      return flaw(
        `Requests end at ${name}, which only forwards them`,
        `Connect ${name} to the service that handles them.`,
      );
    const needsInput = dependents.includes(node);
    // A component that is named for other data can be filled and read by something that the question leaves out.
    const isAbout = ({ journey }: JourneyPath): boolean =>
      (needsInput && holdsData(design, id)) ||
      !statesOtherPurpose(node, `${journeyName(design, journey)} ${design.journeys.get(journey)?.keywords?.join(" ")}`);
    if (lacksInput(design, node, needsInput && hasQueue, routes.some(isAbout)))
      return flaw(`Nothing sends anything to ${name}`, `Connect the component that gives ${name} its work.`);
    const readers = reads.filter(isAbout);
    const isNeeded = readers.length > 0 && !reads.some(({ laterNodes }) => laterNodes.includes(id));
    if (isLeaf && isUnused(design, node, isNeeded))
      return flaw(
        `Nothing uses the data that reaches ${name}`,
        `Connect ${name} to the component that needs its data, or remove it.`,
      );
    if (hasCounters && hasTrait(node, "boundedKeys")) return [];
    const isEmpty =
      categoryOf(node) === "replica"
        ? showsReplication && !isFed(design, id)
        : isLeaf && isEmptyCopy(design, node, reads, writes, needsInput);
    // An index is a copy, so it needs a source even if no journey searches it.
    const isSearched = isNeeded && node.kind === "search-index" && sourcesOf(design, id)[0]?.kind === "service";
    return isEmpty && (isSearched || isOn(readers, id))
      ? flaw(
          `Requests read ${name}, but nothing fills it`,
          `Show where ${name} gets its data: from a write, a worker, replication, or a call on a miss.`,
        )
      : [];
  });
}

const routesOf = (design: Design, routes: Routes, operation: string): Routes =>
  routes.filter(({ journey }) => (design.journeys.get(journey)?.operation ?? "read") === operation);

const isOn = (routes: Routes, id: string): boolean => routes.some(({ nodes }) => nodes.includes(id));

const isWorker = ({ kind }: DesignNode): boolean => kind === "worker" || kind === "stream-processor";

/** Returns true if a pipeline ends at a worker, or at a store that nothing else uses. Archives and tallies are exempt. */
function isUnused(design: Design, node: DesignNode, isNeeded: boolean): boolean {
  // A caller with other connections can store the result itself.
  const isStage = (one: DesignNode): boolean => isWorker(one) && edgesFrom(design, one.id).length === 1;
  const callers = sourcesOf(design, node.id);
  // A worker that no read needs can act outside the diagram, as an email worker does. A stream processor only computes.
  if (isWorker(node))
    return (
      (isFed(design, node.id) || callers.some(isStage)) &&
      ((isNeeded && hasPurposeInName(node)) ||
        (node.kind === "stream-processor" && [...design.nodes.values()].some(isStage)))
    );
  const servesReads =
    fillsAny(design, node, ["cache", "search-index"]) ||
    ([...primaryKinds, ...keyOnlyKinds].includes(node.kind) &&
      hasPurposeInName(node) &&
      !hasTrait(node, "boundedKeys"));
  return (
    isNeeded &&
    servesReads &&
    callers.length === 1 &&
    callers.every(({ id }) => isFed(design, id) && edgesTo(design, id).length + edgesFrom(design, id).length === 2)
  );
}

/** Returns true if nothing calls the component, and it can neither fetch its own work nor be an out-of-scope entry. */
function lacksInput(design: Design, node: DesignNode, isConsumer: boolean, isInScope: boolean): boolean {
  const targets = edgesFrom(design, node.id).flatMap(({ target }) => design.nodes.get(target) ?? []);
  if (targets.length === 0 || edgesTo(design, node.id).length > 0 || node.kind === "dns") return false;
  if (isConsumer)
    return !edgesFrom(design, node.id).some((edge) => hasTrait(edge, "polling") || isIn(design, edge.target, "broker"));
  if (hasTrait(node, "changeCapture")) return !targets.some((target) => fillsAny(design, target, ["database"]));
  if (node.kind === "worker")
    return targets.every((target) => fillsAny(design, target, ["search-index", "notification-provider"]));
  // A queue that nothing else sends to has no work to fetch.
  if (node.kind === "stream-processor")
    return (
      targets.length === 1 &&
      !targets.some((target) =>
        fillsAny(design, target, edgesTo(design, target.id).length > 1 ? ["queue", "blob-store"] : ["blob-store"]),
      )
    );
  if (node.kind === "service") {
    // Heartbeats to a coordinator bring no work.
    const used = targets.filter((target) => !fillsAny(design, target, ["coordinator"]));
    return (
      isInScope &&
      used.length > 0 &&
      used.every(
        ({ id }) => isIn(design, id, "store") && edgesTo(design, id).length + edgesFrom(design, id).length === 1,
      )
    );
  }
  return (
    ["router", "broker"].includes(categoryOf(node) ?? "") ||
    ["cache", "cdn", "reverse-proxy", "shard", "websocket-gateway", "notification-provider"].includes(node.kind)
  );
}

/** A consumer that pulls is often drawn as a caller, and servers that hold connections subscribe to their own topic. */
function mayHaveConsumer(design: Design, node: DesignNode, writes: Routes): boolean {
  const callers = sourcesOf(design, node.id);
  return (
    edgesFrom(design, node.id).some(({ target }) => design.nodes.get(target)?.kind !== "dead-letter-queue") ||
    (callers.length > 1 && callers.some(({ id }) => !isOn(writes, id) && !isFed(design, id))) ||
    edgesTo(design, node.id).every(({ settings }) => settings?.["condition"] === "fallback") ||
    (["notifies", "appendOnly", "rateLimiting"] as const).some((trait) => hasTrait(node, trait)) ||
    callers.some((caller) => fillsAny(design, caller, ["connection-holder"]))
  );
}

function isEmptyCopy(design: Design, node: DesignNode, reads: Routes, writes: Routes, needsInput: boolean): boolean {
  const isCache = fillsAny(design, node, ["cache"]);
  if (!isCache && node.kind !== "search-index") return false;
  // Derived data, such as a ranking or a filter, has no misses that would load it.
  const loadsOnMiss = isCache && (hasTrait(node, "caches") || !needsInput);
  // An index or a ranking can't be loaded key by key from another cache.
  const isOrigin = (id: string): boolean =>
    isIn(design, id, "cache") ? !hasTrait(node, "boundedKeys") : holdsData(design, id) || isIn(design, id, "external");
  const canFill = (edge: DesignEdge): boolean => {
    const caller = edge.source;
    // A store makes no requests, so its connection can only carry its data.
    if (isIn(design, caller, "store", "replica")) return true;
    // A service that wraps a cache reports a miss to its own caller, which can load the entry.
    const loaders = isCache ? idsOf(sourcesOf(design, caller)).filter((id) => isIn(design, id, "server")) : [];
    const behind = reachableFrom([caller, ...loaders], (id) =>
      edgesFrom(design, id).flatMap(({ target }) =>
        target === node.id || isIn(design, target, "broker") ? [] : target,
      ),
    );
    const onlyServes = behind.size === 1 && !isCache && categoryOf(sourcesOf(design, caller)[0]) === "router";
    const mayWrite =
      !(onlyServes || isOn(reads, caller)) || isOn(writes, isRead(edge) ? node.id : caller) || isFed(design, caller);
    return mayWrite || (loadsOnMiss && [...behind].some(isOrigin));
  };
  // A gateway writes its own counters and cached responses.
  if (isCache && sourcesOf(design, node.id).some((one) => fillsAny(design, one, ["rate-limiter"]))) return false;
  return !edgesTo(design, node.id).some(canFill);
}
