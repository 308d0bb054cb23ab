import { catalog } from "#library/catalog.ts";
import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { refinedReport, refineMetrics } from "#src/analysis/report/refined-report.ts";
import type { Outage } from "#src/analysis/what-if/outage.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { type WhatIf, whatIf } from "#src/analysis/what-if/what-if.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { isDerivedId, ownerId } from "#src/core/design/replica-set-id.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { definedFields, maxBy } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { once } from "#src/core/util/once.ts";
import type { Effect, KeyIdea } from "../questions/question.ts";
import type { Placement } from "./entities/place-entities.ts";
import { matchNodes } from "./match-nodes.ts";
import type { Scaling } from "./sketch/assume-settings.ts";
import type { Flaw } from "./sketch/find-flaws.ts";
import { withHitRatios } from "./sketch/size-components.ts";
import { type Confirmations, emptyReading, type SketchReading } from "./sketch-reading.ts";

/** The conclusions about a sketch that need no metric. */
export interface SketchFacts {
  readonly reading: SketchReading;
  /** The design with its inferred paths, but without assumed settings and sizes. */
  readonly drawn: Design;
  readonly placements: readonly Placement[];
  readonly flaws: readonly Flaw[];
  readonly keyIdeas: readonly KeyIdea[];
  readonly scaling: ReadonlyMap<string, Scaling>;
  /** IDs of the components that the diagram leaves without a second instance or a replica. */
  readonly singleIds: ReadonlySet<string>;
  readonly confirmations: Confirmations | undefined;
  /** Analyzes the sketch with no limit on one machine's size, and with the lowest latencies that nothing rules out. */
  atBest(): AnalyzedDesign | null;
}

/**
 * A design with the analysis results needed to check an interview's pass/fail conditions. Outages are computed lazily.
 */
export interface AnalyzedDesign {
  readonly design: Design;
  readonly analysis: PreparedAnalysis;
  readonly report: AnalysisReport;
  /** IDs of the journeys that the question requires. */
  readonly requiredJourneys: readonly string[];
  /** Null if the design is evaluated as drawn. */
  readonly sketch: SketchFacts | null;
  /** Returns the impact of every outage, or at least of those that match `among`. */
  outages(among?: (outage: Outage) => boolean): WhatIf;
  /** Reanalyzes the design with these effects applied. Returns null if they match no node. */
  withEffects(effects: readonly Effect[]): AnalyzedDesign | null;
  /** Reanalyzes a sketch with almost no misses in the caches that have no typed hit rate. Null if it isn't a sketch. */
  withBestHitRates(): AnalyzedDesign | null;
}

export const readingOf = (analyzed: AnalyzedDesign | null): SketchReading => analyzed?.sketch?.reading ?? emptyReading;

/** Returns null if the design has no traffic or can't be analyzed. */
export function analyzeForEvaluation(
  design: Design,
  requiredJourneys: readonly string[],
  appliedEffects: readonly ScenarioEffect[] = [],
  sketch: SketchFacts | null = null,
): AnalyzedDesign | null {
  if (!hasTraffic(design)) return null;
  const analysis = evaluateVariant({ design, catalog, whatIfEffects: appliedEffects })?.analysis;
  if (analysis === undefined) return null;
  const report = fullReportAt(analysis, catalog, 1);
  const allOutages = once(() => whatIf(analysis, catalog, { load: 1, report }));
  const solved = { analysis, catalog, report };
  // A simulation takes about a second, and a sketch isn't graded on background delays.
  const refined = once(() => refinedReport(solved, refineMetrics(solved, { skipsBackgroundDelays: sketch !== null })));
  const analyzed: AnalyzedDesign = {
    design,
    analysis,
    get report() {
      return refined();
    },
    requiredJourneys,
    sketch,
    // A sketch's conditions test few outages, so it's faster to solve only those.
    outages: (among) =>
      sketch === null || among === undefined ? allOutages() : whatIf(analysis, catalog, { load: 1, report, among }),
    withEffects(effects) {
      const more = effects.flatMap((effect) => resolveEffect(analyzed, effect));
      return more.length === 0
        ? null
        : analyzeForEvaluation(design, requiredJourneys, [...appliedEffects, ...more], sketch);
    },
    withBestHitRates: once(
      () => sketch && analyzeForEvaluation(withHitRatios(design, 0.9999), requiredJourneys, appliedEffects, sketch),
    ),
  };
  return analyzed;
}

/**
 * Expands a failure or other effect that selects nodes by pattern, such as `cache`, to one effect per matching node.
 */
export function resolveEffect(
  analyzed: AnalyzedDesign,
  { type, parts, amount, take = "all" }: Effect,
): readonly ScenarioEffect[] {
  const amountField = definedFields({ amount });
  if (parts === undefined) return [{ type, ...amountField }];
  const matches = matchNodes(analyzed, parts);
  const utilizations = new Map(matches.map(({ id }) => [id, utilizationOf(analyzed, id)]));
  const busiest = maxBy(matches, (item) => utilizations.get(item.id) ?? 0);
  const targets = take === "all" ? matches : busiest === undefined ? [] : [busiest];
  return targets.map(({ id, isPerShard }) => {
    // Only an outage can target a database's replicas. Other effects apply to the database.
    if (type !== "down") return { type, target: ownerId(id), ...amountField };
    const failsOne = take !== "all" && (isPerShard === true || isDerivedId(id));
    return { type, target: id, ...(failsOne && { amount: 1 }), ...amountField };
  });
}

/** Returns a node's utilization. For a group, returns the sum over its contents. */
function utilizationOf(analyzed: AnalyzedDesign, id: string): number {
  const { design, report } = analyzed;
  const own = itemById(report.nodes, id)?.demandUtilization ?? 0;
  const inside = [...design.nodes.values()].filter(({ parent }) => parent === id);
  return inside.reduce((sum, node) => sum + utilizationOf(analyzed, node.id), own);
}

/** Returns the journeys that reach at least one node other than their client. */
export const connectedJourneys = (analyzed: AnalyzedDesign): readonly JourneyReport[] =>
  analyzed.report.journeys.filter(({ breakdown }) => breakdown.some(({ node }) => roleOf(analyzed, node) !== "source"));

export const roleOf = ({ design }: AnalyzedDesign, id: string) => kindOfNode(design, catalog, id)?.role;
