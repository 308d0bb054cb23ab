import { hasTrait } from "#src/analysis/inference/traits/traits.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { isOwnPrompt, type Question } from "../../questions/question.ts";
import { namesOf, nodesOf, quoteJourney } from "../node-queries.ts";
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
  return [...overall, ...paths.flatMap((path) => findPrivateData(design, question, path))];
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
