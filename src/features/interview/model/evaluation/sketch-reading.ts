import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeNames } from "#src/core/design/names.ts";
import { excluding } from "#src/core/util/collections.ts";
import type { EventOf } from "../round/events.ts";
import type { KeyIdeaAnswer } from "../round/key-idea-question.ts";

/** The paths, roles, call rates, and key ideas that a person confirmed. */
export interface Confirmations {
  /** IDs of the journeys whose paths are confirmed. */
  readonly journeys: readonly string[];
  /** Node IDs by role ID. An empty list means that no component fills the role. */
  readonly roles: Readonly<Record<string, readonly string[]>>;
  /** The suggested holders that the candidate confirmed, by placement ID. Unlike a choice, they don't rule out a copy. */
  readonly suggestedStores?: Readonly<Record<string, readonly string[]>>;
  readonly rates?: readonly EventOf<"rate">[];
  /** True if the candidate saw the suggested stores of the entities, and confirmed them with the paths. */
  readonly acceptsStores?: boolean;
  readonly keyIdeas?: readonly KeyIdeaAnswer[];
}

/** The components that fill one of the question's roles. */
export interface RoleMatch {
  readonly id: string;
  readonly name: string;
  /** The confirmed nodes, or else the likeliest ones. Empty if the role is missing. */
  readonly nodes: readonly string[];
  /** Every node that could fill the role, likeliest first. */
  readonly candidates: readonly string[];
  /** Set if the nodes are where an entity lives. `records` names it, as in "seat statuses". */
  readonly entity?: { readonly records: string; readonly isSuggested: boolean };
  /** Nodes that are named for the role, but that none of its journeys uses. */
  readonly offRoute?: readonly string[];
  /** True if the diagram doesn't show which candidate fills the role, and no confirmation settles it. */
  readonly isUnclear: boolean;
}

export interface JourneyPath {
  readonly journey: string;
  /** The nodes that a request waits for, in call order, starting with the client. */
  readonly nodes: readonly string[];
  /** The nodes that do async work for the request. */
  readonly laterNodes: readonly string[];
  readonly edges: readonly string[];
  readonly isConfirmed: boolean;
}

export interface UnneededComponent {
  readonly node: string;
  /** A sentence without a trailing period. */
  readonly reason: string;
}

/** How the evaluation interpreted a diagram. Every list is empty if the design is evaluated as drawn. */
export interface SketchReading {
  readonly roles: readonly RoleMatch[];
  readonly paths: readonly JourneyPath[];
  readonly unneeded: readonly UnneededComponent[];
}

export const emptyReading: SketchReading = { roles: [], paths: [], unneeded: [] };

/** Lists the paths, stores, and roles that the evaluation assumed, one per line. */
export function describeReading(design: Design, { paths, roles }: SketchReading): readonly string[] {
  const names = (ids: readonly string[]): string => nodeNames(design, ids).join(", ");
  return [
    ...paths.map(
      ({ journey, nodes, laterNodes }) =>
        `Route of ${journeyPhrase(design, journey)}: ${names(nodes)}${laterNodes.length === 0 ? "" : `; async: ${names(laterNodes)}`}`,
    ),
    ...roles.map(({ name, nodes, candidates, isUnclear, entity }) => {
      if (entity !== undefined)
        return `The ${entity.records} live in: ${names(nodes) || "no store"}${entity.isSuggested ? " (suggested)" : ""}`;
      const others = excluding(candidates, nodes);
      return `Role "${name}": ${names(nodes) || "missing"}${isUnclear ? ` (unclear; could be ${names(others)})` : ""}`;
    }),
  ];
}
