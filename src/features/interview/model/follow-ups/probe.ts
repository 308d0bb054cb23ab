import { nodeNames } from "#src/core/design/names.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { excluding, unique } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { type AnalyzedDesign, connectedJourneys } from "../evaluation/analyzed-design.ts";
import { findOverloadedNode } from "../evaluation/overloaded-nodes.ts";
import type { Dimension, Level } from "../questions/question.ts";
import type { ExpectedAnswer, FollowUpQuestion } from "../round/follow-up-question.ts";

/** A generated follow-up question. `of` names what it's about, to distinguish questions from the same generator. */
type ProbeResult = Pick<FollowUpQuestion, "text" | "weight" | "answer" | "worked"> &
  Partial<Pick<FollowUpQuestion, "about" | "shows">> & {
    readonly of?: string;
  };

export type ProbeResults = ProbeResult | readonly ProbeResult[];

/** A question generator: inspects a design and returns follow-up questions with computed answers. */
export interface Probe {
  readonly id: string;
  readonly dimension: Dimension;
  readonly from: Level;
  /**
   * True if the answer depends on capacities or other settings that the evaluation assumes for a sketch. The candidate
   * can't know those.
   */
  readonly needsSizes?: true;
  generate(analyzed: AnalyzedDesign): ProbeResults;
}

export function runProbe({ id, dimension, generate }: Probe, analyzed: AnalyzedDesign): readonly FollowUpQuestion[] {
  const results = [generate(analyzed)].flat();
  return results.map(({ of, about = [], shows = about, weight, ...result }) => ({
    ...result,
    id: of === undefined ? id : `${id} ${of}`,
    dimension,
    weight: clamp(weight, 0, 1),
    about,
    shows,
    supposed: [],
  }));
}

/** Returns the nodes that receive traffic and have a finite capacity. */
export const loadedNodes = ({ report }: AnalyzedDesign): readonly NodeReport[] =>
  report.nodes.filter(({ demandPerSecond, capacityPerSecond }) => demandPerSecond > 0 && capacityPerSecond !== null);

/** Returns true if no journey blocks on an overloaded node. Outage questions have no meaningful answer otherwise. */
export const servesAllJourneys = (analyzed: AnalyzedDesign): boolean =>
  connectedJourneys(analyzed).every(
    (journey) => journey.latencyMs.p99 !== null && findOverloadedNode(analyzed, journey) === undefined,
  );

/** Returns true if every node, including async consumers, can handle peak load. */
export const handlesPeakLoad = ({ report }: AnalyzedDesign): boolean =>
  !report.nodes.some(isOverloaded) && report.isUnsolved !== true;

const maxOptions = 4;

/**
 * Builds a multiple-choice answer whose options are node names, in the design's order so that position gives no hint.
 * `ranked` lists the candidate nodes, correct ones first. `none` labels an extra option for when no node is correct.
 */
export function buildNodeChoice(
  { design }: AnalyzedDesign,
  ranked: readonly string[],
  right: readonly string[],
): ExpectedAnswer | null {
  const names = (ids: readonly string[]) => unique(nodeNames(design, ids));
  const correctNames = names(right);
  const wrong = excluding(names(ranked), correctNames);
  const selected = [...correctNames.slice(0, maxOptions - Math.min(wrong.length, 2)), ...wrong].slice(0, maxOptions);
  const options = names([...design.nodes.keys()]).filter((name) => selected.includes(name));
  const indexes = correctNames.map((name) => options.indexOf(name)).filter((index) => index >= 0);
  if (options.length < 2 || indexes.length === 0 || indexes.length === options.length) return null;
  return { type: "choice", options, right: indexes };
}
