import { baseName, hasAny, stemsOf, tokenize } from "#src/core/component-api/names/tokens.ts";
import type { Journey } from "#src/core/design/document.ts";
import { descending, excluding, sumBy } from "#src/core/util/collections.ts";
import {
  forwards,
  isCoordinator,
  isService,
  isStore,
  isTelemetrySink,
  type SketchEdge,
  type SketchNode,
} from "../sketch.ts";
import {
  claimedEdges,
  holdsData,
  isFileStore,
  isNamedFor,
  leadsTo,
  needsType,
  onlyWaysToProviders,
  stemsFor,
  stemsOfLabel,
  stemsOfNode,
  weightsFrom,
} from "./keyword-matching.ts";
import { carries, type Flow, type Visit } from "./node-traffic.ts";
import { genericTokens, isEntry, leadsToBackend, operationInName } from "./routing.ts";

/** Returns true if the edge is one of the routes that a request chooses from, as opposed to a check on every request. */
export function isBranch({ node, calls, flows }: Visit, edge: SketchEdge): boolean {
  const { target } = edge;
  if (edge.values.get("mode") === "asynchronous" && isCoordinator(target)) return false;
  if (target.kind === "authentication-service")
    return (
      (node.kind !== "api-gateway" && node.kind !== "rate-limiter") ||
      flows.some(({ journey }) => isNamedFor(journey, edge))
    );
  if (isTelemetrySink(target)) return node.role === "source" || target.outgoing.length > 0 || calls.length === 1;
  if (target.outgoing.length === 0 && (target.role === "router" || target.role === "cache"))
    return target.kind === "cdn";
  return true;
}

export function chooseBranches(visit: Visit, flow: Flow, branches: readonly SketchEdge[]): readonly SketchEdge[] {
  const usable = branches.filter((edge) => carries(edge, flow));
  // A client uploads a file to storage in addition to calling the service that records it.
  const uploads =
    visit.node.role === "source" && flow.operation === "write"
      ? usable.filter(({ target }) => isFileStore(target))
      : [];
  const isUploader = (other: Flow): boolean => claimedEdges(other, uploads).length > 0;
  const routes = excluding(usable, uploads);
  const written = storesOfProducers(visit, flow, branches);
  const hasProduced = (edge: SketchEdge): boolean => leadsTo(edge, flow, (node) => written.includes(node));
  const scores = routes.map((edge) => scoreBranch(visit, flow, edge) + (hasProduced(edge) ? weights.producedData : 0));
  const best = routes.filter((_, index) => scores[index] === Math.max(...scores));
  const twins = new Set(best.map(({ target }) => baseName(target.name)));
  const ranked = routes.toSorted(descending((item) => scores[routes.indexOf(item)] ?? 0));
  // A page can combine two services, such as a hotel's details and its cached inventory, or a file's title and its text.
  const servesJourney = (node: SketchNode): boolean =>
    node.role === "cache"
      ? hasAny(stemsOfNode(node), stemsFor(flow.journey))
      : isService(node) && operationInName(node) !== "write" && isNamedOnlyFor(flow.journey, node);
  const needsMore =
    !best.some(hasProduced) && best.some((edge) => leadsTo(edge, flow, isService) && leadsTo(edge, flow, isStore));
  const toProviders =
    flow.operation === "write"
      ? onlyWaysToProviders(flow, routes).filter((edge) => isNamedFor(flow.journey, edge))
      : [];
  const isOnlyOwn = (edge: SketchEdge): boolean =>
    visit.flows.every((other) => isNamedFor(other.journey, edge) === (other === flow));
  return [
    ...ranked.filter((edge) => needsMore && hasProduced(edge) && leadsTo(edge, flow, servesJourney)).slice(0, 1),
    ...toProviders,
    // A payment service must not displace the service that stores what is paid for.
    ...ranked.slice(1, 2).filter((edge) => ranked[0] === toProviders[0] && isOnlyOwn(edge)),
    ...(uploads.length === 0 ? findOtherHalf(flow, ranked) : []),
    ...routes.filter(({ target }) => twins.has(baseName(target.name))),
    ...(isUploader(flow) || !visit.flows.some(isUploader) || routes.length === 0 ? uploads : []),
  ];
}

/** "Document service" can open a document, but "Document export service" has another job. */
function isNamedOnlyFor(journey: Journey, node: SketchNode): boolean {
  const words = [...stemsOf(node.record.name ?? "", genericTokens)];
  return words.length > 0 && words.every((stem) => stemsFor(journey).has(stem));
}

/** The keyword "from-upload" says that a read needs what the journey "upload" stores. */
function storesOfProducers(
  visit: Visit,
  { journey, operation }: Flow,
  branches: readonly SketchEdge[],
): readonly SketchNode[] {
  return visit.flows
    .filter(
      (other) =>
        operation === "read" && other.operation === "write" && journey.keywords?.includes(`from-${other.journey.id}`),
    )
    .flatMap((producer) =>
      chooseBranches(visit, producer, branches).flatMap(({ target }) => [...weightsFrom(target, producer).keys()]),
    )
    .filter(isStore);
}

/** An upload stores a file and its metadata. If the best branch stores only one, returns the best branch for the other. */
function findOtherHalf(flow: Flow, [best, ...others]: readonly SketchEdge[]): readonly SketchEdge[] {
  const { journey, operation } = flow;
  if (best === undefined || operation !== "write" || journey.keywords?.includes("object-storage") !== true) return [];
  const isDatabase = (node: SketchNode): boolean => isStore(node) && !isFileStore(node);
  const [hasFiles, hasDatabase] = [leadsTo(best, flow, isFileStore), leadsTo(best, flow, isDatabase)];
  if (hasFiles === hasDatabase) return [];
  // Files that only a broker leads to are an archive of events, not an upload. A read stops at a broker.
  if (hasFiles && !leadsTo(best, { ...flow, operation: "read" }, isFileStore)) return [];
  return others
    .filter(
      (edge) =>
        operationInName(edge.target) !== "read" &&
        leadsToBackend(edge) &&
        leadsTo(edge, flow, hasFiles ? isDatabase : isFileStore),
    )
    .slice(0, 1);
}

/** A matching word in the name of the branch's first component scores 1, and each further step halves that. */
const weights = {
  otherJourney: -0.5,
  operation: 0.75,
  neededType: 0.4,
  reachesData: 0.2,
  neededData: 1,
  ownCache: 1.5,
  producedData: 0.5,
  cdn: 3,
  check: -1,
  pushOnly: -2,
};

/** "Menu photos" doesn't serve the menus. */
const media = tokenize("photo image picture video thumbnail media asset static");

function scoreBranch({ flows }: Visit, flow: Flow, edge: SketchEdge): number {
  const { journey, operation } = flow;
  const reached = weightsFrom(edge.target, flow);
  const wanted = stemsFor(journey);
  let score = 0;
  for (const stem of wanted) {
    const matches = [...reached].flatMap(([node, weight]) => (stemsOfNode(node).has(stem) ? weight : []));
    const weight = stemsOfLabel(edge).has(stem) ? 1 : Math.max(0, ...matches);
    // A word that several journeys share says less about each of them.
    score += (weight * claimTo(stem, journey)) / sumBy(flows, (other) => claimTo(stem, other.journey));
  }
  const nodes = [...reached.keys()];
  const isNamed = isNamedFor(journey, edge);
  if (!isNamed && flows.some((other) => isNamedFor(other.journey, edge))) score += weights.otherJourney;
  const named = operationInName(edge.target);
  if (named !== null) score += named === operation ? weights.operation / 2 : isNamed ? 0 : -weights.operation;
  if (nodes.some((node) => node.role !== "cache" && needsType(journey, node))) score += weights.neededType;
  if (nodes.some((node) => holdsData(node) || (node.role === "broker" && operation === "write")))
    score +=
      journey.keywords?.includes("stored-data") === true && nodes.some((node) => !forwards(node) && !holdsData(node))
        ? weights.neededData
        : weights.reachesData;
  const isOwnCache = (node: SketchNode): boolean =>
    node.role === "cache" &&
    [...stemsOfNode(node)].some((stem) => wanted.has(stem) && !stemsOf(journey.source).has(stem));
  if (journey.keywords?.includes("in-memory") === true && nodes.some(isOwnCache)) score += weights.ownCache;
  if (edge.target.kind === "authentication-service" && !isNamed) score += weights.check;
  // A WebSocket gateway that calls nothing only pushes to clients.
  if (edge.target.kind === "websocket-gateway" && nodes.length === 1) score += weights.pushOnly;
  if (edge.target.kind !== "cdn" && !isFileStore(edge.target)) return score;
  const servesOnlyFiles = !nodes.some((node) => isService(node) || isEntry(node));
  const wantsFiles = journey.keywords?.includes("object-storage") === true || (isNamed && !servesPages(journey));
  const isCacheable = edge.target.kind !== "cdn" || needsType(journey, edge.target);
  const fits =
    operation === "read" &&
    (servesOnlyFiles
      ? wantsFiles || (isCacheable && score >= 0.5 && !nodes.some(({ name }) => hasAny(name, media)))
      : isCacheable);
  // A file that a CDN may serve doesn't come straight from a bucket.
  if (fits && edge.target.kind === "cdn" && isCacheable && wantsFiles) score += weights.cdn;
  return score + (fits ? weights.cdn : -weights.cdn);
}

/** A word of a journey's ID or name belongs to it more than to a journey that only lists it as a keyword. */
function claimTo(stem: string, journey: Journey): number {
  if (!stemsFor(journey).has(stem)) return 0;
  return stemsOf(`${journey.id} ${journey.name ?? ""}`).has(stem) ? 4 : 1;
}

/** A read that no CDN may answer gets pages from a service, even if a bucket's name matches it. */
function servesPages({ keywords = [] }: Journey): boolean {
  return !keywords.includes("cdn");
}
