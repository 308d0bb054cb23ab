import type { Design, DesignNode } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { hasPurpose } from "#src/core/inference/names/role-hints.ts";
import { hasTrait } from "#src/core/inference/traits/traits.ts";
import { summarizeNames } from "#src/core/util/group-similar-rows.ts";
import type { Question } from "../../questions/question.ts";
import { categoryOf, fillsAny } from "../roles/shared-roles.ts";
import type { JourneyPath, UnneededComponent } from "../sketch-reading.ts";

/** A `finding` test selects a flaw by one of these IDs, like a risk by its rule. */
export const flawRules = {
  unneeded: "sketch.unneeded-component",
  privateData: "sketch.private-data-in-cdn",
  missingData: "sketch.missing-data",
  severalDatabases: "sketch.several-databases",
} as const;

/** A mistake that an interviewer sees in a diagram, although the design handles its load. */
export interface Flaw {
  readonly rule: string;
  readonly nodes: readonly string[];
  readonly journey?: string;
  readonly found: string;
  readonly advice: string;
  /** Which conditions the design could meet only by accident: all, or those that limit visits. With a journey, only that journey's. */
  readonly withdraws?: "all" | "visits";
}

/** With this many components that have no job on one path, the diagram doesn't show what serves the request. */
const minPileSize = 3;
/** With this many anywhere, even a queue or a database may be there only because everything is. */
const minKitchenSinkSize = 4;

export function findFlaws(
  design: Design,
  question: Question,
  paths: readonly JourneyPath[],
  unneeded: readonly UnneededComponent[],
): readonly Flaw[] {
  const unneededIds = unneeded.map(({ node }) => node);
  const others = unneededIds.slice(1);
  const removal = (ids: readonly string[]): string =>
    `Remove ${namesOf(design, ids)}, or name the requirement that ${ids.length === 1 ? "it" : "each"} serves. Every component adds cost and another way to fail.`;
  const overall = unneeded.slice(0, 1).map(
    ({ reason }): Flaw => ({
      rule: flawRules.unneeded,
      nodes: unneededIds,
      found: others.length === 0 ? reason : `${reason}. The same goes for ${namesOf(design, others)}`,
      advice: removal(unneededIds),
      ...(unneeded.length >= minKitchenSinkSize && { withdraws: "all" }),
    }),
  );
  const piles = paths.flatMap(({ journey, nodes, laterNodes }): readonly Flaw[] => {
    const pile = unneededIds.filter((id) => nodes.includes(id) || laterNodes.includes(id));
    if (pile.length < minPileSize) return [];
    const found = `"${journeyName(design, journey)}" goes through components that it doesn't need: ${namesOf(design, pile)}`;
    return [{ rule: flawRules.unneeded, nodes: pile, journey, found, advice: removal(unneededIds), withdraws: "all" }];
  });
  return [
    ...overall,
    ...paths.flatMap((path) => findPrivateData(design, question, paths, path)),
    ...paths.flatMap((path) => findSeveralDatabases(design, path)),
    ...piles,
  ];
}

const namesOf = (design: Design, ids: readonly string[]): string => summarizeNames(nodeNames(design, ids));

/** Returns true if the diagram says that a CDN caches only static files and passes other requests through. */
export function passesThrough(design: Design, cdn: DesignNode): boolean {
  return (
    [cdn, ...edgesTo(design, cdn.id)].some((owner) => hasTrait(owner, "staticContent")) ||
    userSettings(cdn)["hitRatio"] === 0
  );
}

function findPrivateData(
  design: Design,
  question: Question,
  paths: readonly JourneyPath[],
  { journey, nodes }: JourneyPath,
): readonly Flaw[] {
  const isPublic = (id: string): boolean => question.paths?.[id]?.isPublic === true;
  if (isPublic(journey) || design.journeys.get(journey)?.operation === "write") return [];
  const onPath = nodes.flatMap((id) => design.nodes.get(id) ?? []);
  const cdn = onPath.find((node) => node.kind === "cdn" && !passesThrough(design, node));
  // A CDN in front of only object storage serves private files through signed URLs.
  if (cdn === undefined || !onPath.slice(onPath.indexOf(cdn)).some((node) => fillsAny(design, node, ["service"])))
    return [];
  const [name, cdnName] = [`"${journeyName(design, journey)}"`, nodeName(design, cdn.id)];
  const hasPublicUse = paths.some((path) => isPublic(path.journey) && path.nodes.includes(cdn.id));
  return [
    {
      rule: flawRules.privateData,
      nodes: [cdn.id],
      journey,
      found: `${cdnName} caches ${name}, whose responses can't be shared between users`,
      advice: `Route ${name} around ${cdnName}, or label the connection "static assets". A shared cache can return stale data, or another user's.`,
      withdraws: hasPublicUse ? "visits" : "all",
    },
  ];
}

function findSeveralDatabases(design: Design, { journey, nodes, edges }: JourneyPath): readonly Flaw[] {
  const isWrite = design.journeys.get(journey)?.operation === "write";
  const calls = edges
    .flatMap((id) => design.edges.get(id) ?? [])
    .filter(({ id, source, settings = {} }) => {
      const listed = listedCalls(design.journeys.get(journey) ?? {}, source)?.filter(({ edge }) => edge === id);
      return !isWrite || (listed?.some(({ operation }) => operation !== "read") ?? settings["operation"] !== "read");
    });
  return nodes.flatMap((caller): readonly Flaw[] => {
    if (categoryOf(design.nodes.get(caller)) !== "server") return [];
    const stores = calls
      .flatMap(({ source, target }) => (source === caller ? (design.nodes.get(target) ?? []) : []))
      .filter(
        (node) =>
          categoryOf(node) === "store" && fillsAny(design, node, ["database", "search-index", "analytics-store"]),
      );
    // Databases of one type are shards or copies, and named ones store different data.
    const countKinds = (some: readonly DesignNode[]): number => new Set(some.map(({ kind }) => kind)).size;
    const unexplained = countKinds(stores.filter((node) => !hasPurpose(design, node)));
    const isPile = unexplained >= minPileSize || countKinds(stores) > minPileSize;
    if (!isPile && !(isWrite && (unexplained > 1 || countKinds(stores) === minPileSize))) return [];
    const ids = stores.map(({ id }) => id);
    const [name, callerName] = [`"${journeyName(design, journey)}"`, nodeName(design, caller)];
    return [
      {
        rule: flawRules.severalDatabases,
        nodes: [caller, ...ids],
        journey,
        found: isWrite
          ? `${callerName} writes each ${name} request to ${namesOf(design, ids)}, so they disagree if one write fails`
          : `${callerName} queries ${namesOf(design, ids)} for each ${name} request, and nothing says which has the data`,
        advice:
          "Write each record to one database, and update any others from a queue or a change stream. If they store different data, name each one for what it stores.",
        ...(isPile && { withdraws: "all" }),
      },
    ];
  });
}
