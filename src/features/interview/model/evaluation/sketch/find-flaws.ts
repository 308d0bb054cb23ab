import type { Design, DesignNode } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { hasPurpose } from "#src/core/inference/names/role-hints.ts";
import { hasTrait } from "#src/core/inference/traits/traits.ts";
import { idsOf, lookUpAll } from "#src/core/util/collections.ts";
import { isOwnPrompt, type Question } from "../../questions/question.ts";
import { categoryOf, isIn, namesOf, nodesOf, quoteJourney } from "../node-queries.ts";
import { fillsAny } from "../roles/shared-roles.ts";
import type { JourneyPath, UnneededComponent } from "../sketch-reading.ts";

/** A `finding` test selects a flaw by one of these IDs, like a risk by its rule. */
export const flawRules = {
  unneeded: "sketch.unneeded-component",
  privateData: "sketch.private-data-in-cdn",
  looseEnd: "sketch.loose-end",
  severalDatabases: "sketch.several-databases",
} as const;

/** A mistake that an interviewer sees in a diagram, although the design handles its load. */
export interface Flaw {
  readonly rule: string;
  readonly nodes: readonly string[];
  readonly journey?: string;
  readonly found: string;
  readonly advice: string;
  /** The root cause, if it's narrower than the rule. */
  readonly cause?: string;
  readonly capsLevel?: true;
}

/** With more unneeded components than this, the diagram doesn't show that the candidate chose the needed ones. */
const maxUnneeded = 3;

export function findFlaws(
  design: Design,
  question: Question,
  paths: readonly JourneyPath[],
  unneeded: readonly UnneededComponent[],
): readonly Flaw[] {
  const unneededIds = unneeded.map(({ node }) => node);
  const others = unneededIds.slice(1);
  const overall = unneeded.slice(0, 1).map(
    ({ reason }): Flaw => ({
      rule: flawRules.unneeded,
      nodes: unneededIds,
      found: others.length === 0 ? reason : `${reason}. The same goes for ${namesOf(design, others)}`,
      advice: `Remove ${namesOf(design, unneededIds)}, or name the requirement that ${others.length === 0 ? "it" : "each"} serves. Every component adds cost and another way to fail.`,
      ...(unneeded.length > maxUnneeded && { capsLevel: true }),
    }),
  );
  return [
    ...overall,
    ...paths.flatMap((path) => findPrivateData(design, question, path)),
    ...paths.flatMap((path) => findSeveralDatabases(design, path)),
  ];
}

/** Returns true if the diagram says that a CDN caches only static files and passes other requests through. */
export function passesThrough(design: Design, cdn: DesignNode): boolean {
  return (
    [cdn, ...edgesTo(design, cdn.id)].some((owner) => hasTrait(owner, "staticContent")) ||
    userSettings(cdn)["hitRatio"] === 0
  );
}

function findPrivateData(design: Design, question: Question, { journey, nodes }: JourneyPath): readonly Flaw[] {
  if (
    isOwnPrompt(question) ||
    question.paths?.[journey]?.isPublic === true ||
    design.journeys.get(journey)?.operation === "write"
  )
    return [];
  const onPath = nodesOf(design, nodes);
  const cdn = onPath.find((node) => node.kind === "cdn" && !passesThrough(design, node));
  // A CDN in front of only object storage serves private files through signed URLs.
  if (cdn === undefined || !onPath.slice(onPath.indexOf(cdn)).some((node) => fillsAny(design, node, ["service"])))
    return [];
  const [name, cdnName] = [quoteJourney(design, journey), nodeName(design, cdn.id)];
  return [
    {
      rule: flawRules.privateData,
      nodes: [cdn.id],
      journey,
      found: `${cdnName} caches ${name}, whose responses can't be shared between users`,
      advice: `Route ${name} around ${cdnName}, or label the connection "static assets". A shared cache can return stale data, or another user's.`,
    },
  ];
}

function findSeveralDatabases(design: Design, { journey, nodes, edges }: JourneyPath): readonly Flaw[] {
  if (design.journeys.get(journey)?.operation !== "write") return [];
  const calls = lookUpAll(design.edges, edges).filter(({ id, source, settings = {} }) => {
    const listed = listedCalls(design.journeys.get(journey) ?? {}, source)?.filter(({ edge }) => edge === id);
    return listed?.some(({ operation }) => operation !== "read") ?? settings["operation"] !== "read";
  });
  return nodes.flatMap((caller): readonly Flaw[] => {
    if (!isIn(design, caller, "server")) return [];
    const stores = calls
      .flatMap(({ source, target }) => (source === caller ? (design.nodes.get(target) ?? []) : []))
      .filter(
        (node) =>
          categoryOf(node) === "store" && fillsAny(design, node, ["database", "search-index", "analytics-store"]),
      );
    // Databases of one type are shards or copies, and named ones store different data.
    if (new Set(stores.filter((node) => !hasPurpose(design, node)).map(({ kind }) => kind)).size < 2) return [];
    const ids = idsOf(stores);
    const [name, callerName] = [quoteJourney(design, journey), nodeName(design, caller)];
    return [
      {
        rule: flawRules.severalDatabases,
        nodes: [caller, ...ids],
        journey,
        found: `${callerName} writes each ${name} request to ${namesOf(design, ids)}, so they disagree if one write fails`,
        advice:
          "Write each record to one database, and update any others from a queue or a change stream. If they store different data, name each one for what it stores.",
      },
    ];
  });
}
