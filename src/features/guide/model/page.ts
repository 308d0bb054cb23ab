import { unique } from "#src/core/util/collections.ts";
import type { ExperimentOptions } from "#src/core/what-if/optimization-experiment.ts";
import type { Selection } from "./selection/selection.ts";
import type { SourceId } from "./sources.ts";
import type { WorkedExampleId } from "./worked-examples.ts";

export interface Chapter {
  readonly title: string;
  readonly pages: readonly GuidePage[];
}

/** A guide page. It covers one design topic and must fit on one screen. */
export interface GuidePage {
  readonly id: string;
  readonly title: string;
  /** The text of links to this page, in one to three words. */
  readonly label: string;
  /** The introduction shown below the title. */
  readonly lead: string;
  /** Comma-separated search keywords. */
  readonly keywords: string;
  /**
   * The component types that this page covers. It lists the open design's matching components with metrics, and offers
   * to add one of the first type.
   */
  readonly kinds?: readonly string[];
  /** Other component types whose reference pages link to this page. */
  readonly relatedKinds?: readonly string[];
  /** The optimization to test on the open design. */
  readonly experiment?: ExperimentOptions["remedy"];
  readonly blocks: readonly Block[];
  /** Explains how to model the topic and what isn't modeled. Text in “curly quotes” must match a setting title. */
  readonly modelingTips?: string;
  /** The IDs of example templates. */
  readonly templates?: readonly string[];
}

type Claim = readonly [text: string, source: SourceId];
type Row = readonly [cells: readonly string[], source: SourceId];
type Link = readonly [need: string, page: string];

export interface ClaimList {
  readonly title: string;
  readonly claims: readonly Claim[];
}

/** Shows two lists side by side, such as pros and cons. */
export const sides = (left: ClaimList, right: ClaimList) => ({ type: "sides", sides: [left, right] }) as const;
export const steps = (title: string, claims: readonly Claim[]) => ({ type: "steps", title, claims }) as const;
/** The first cell of each row is the row header. */
export const table = (head: readonly string[], rows: readonly Row[]) => ({ type: "table", head, rows }) as const;
export const note = (title: string, text: string, source: SourceId) => ({ type: "note", title, text, source }) as const;
export const links = (title: string, needs: readonly Link[]) => ({ type: "links", title, needs }) as const;
export const workedExample = (id: WorkedExampleId) => ({ type: "sum", id }) as const;
export const choice = (selection: Selection) => ({ type: "choice", selection }) as const;

export type Block = ReturnType<
  typeof sides | typeof steps | typeof table | typeof note | typeof links | typeof workedExample | typeof choice
>;

/**
 * Returns the claims in a guide page's block, with their sources. A questionnaire returns none, because it cites its
 * sources inline.
 */
export function claimsOf(block: Block): readonly Claim[] {
  switch (block.type) {
    case "sides":
      return block.sides.flatMap(({ claims }) => claims);
    case "steps":
      return block.claims;
    case "table":
      return block.rows.map(([cells, source]) => [cells.join(" "), source]);
    case "note":
      return [[`${block.title} ${block.text}`, block.source]];
    case "links":
    case "sum":
    case "choice":
      return [];
  }
}

/** Returns a page's sources in order of first citation. */
export function sourcesOf({ blocks }: GuidePage): readonly SourceId[] {
  return unique(blocks.flatMap(claimsOf).map(([, source]) => source));
}
