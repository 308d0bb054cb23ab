import { reportAt } from "#src/core/compile/analyze.ts";
import { withAutoSizes } from "#src/core/compile/auto-size.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import { failsBelowLimit, maxThroughputOf } from "#src/core/metrics/headline-metrics.ts";
import { descending } from "#src/core/util/collections.ts";
import { clamp, roundToDigits } from "#src/core/util/numbers.ts";
import { type Result, succeed } from "#src/core/util/result.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { analysisWithEffects } from "#src/core/what-if/scenario-analysis.ts";
import { evaluateVariant, type Variant } from "#src/core/what-if/variant.ts";
import type { VerdictChanges } from "./list-guesses.ts";
import { plausibleRange } from "./sensitivity/assumption-candidates.ts";
import { assumptionField } from "./sensitivity/describe-key-assumption.ts";
import { findKeyAssumptions, type KeyAssumption, withAlternative } from "./sensitivity/key-assumptions.ts";
import { findVerdictChanges } from "./try-guesses.ts";

export interface RangeEnd {
  readonly value: number | string;
  /** In req/s. */
  readonly maxThroughput: number;
}

/** Max throughput in req/s at a default value and at the ends of its plausible range. */
export interface ThroughputRange {
  readonly current: number;
  /** The end with the lower max throughput, which isn't always the lower value. */
  readonly worst: RangeEnd;
  readonly best: RangeEnd;
}

export interface DefaultValue extends KeyAssumption {
  /** Null if the value doesn't affect max throughput, or if the design is too large to test the range. */
  readonly range: ThroughputRange | null;
}

export interface AssumptionsAnalysis {
  /** The defaults that affect the verdict most, starting with the largest effect on max throughput. */
  readonly defaults: readonly DefaultValue[];
  readonly verdictChanges: VerdictChanges;
}

/** Each end of a range takes a full analysis, which is too slow for larger designs. */
const maxNodesForRanges = 100;
/** A smaller relative change is within the precision of the search for max throughput. */
const minChange = 0.01;

/** Tests a design's defaults and guesses at peak load, so that the result is valid for any position of the load slider. */
export function analyzeAssumptions(
  design: Design,
  catalog: Catalog,
  whatIfEffects: readonly ScenarioEffect[],
): Result<AssumptionsAnalysis, readonly Problem[]> {
  const prepared = analysisWithEffects(design, catalog, whatIfEffects);
  if (!prepared.ok) return prepared;
  const hasRanges = design.nodes.size <= maxNodesForRanges;
  const report = reportAt(prepared.value, 1, { mayBePending: !hasRanges, pathsOf: [] });
  const state = { design, catalog, whatIfEffects, analysis: prepared.value, report };
  const current = hasRanges && report.omitted === undefined ? maxThroughputOf(report) : null;
  const defaults = findKeyAssumptions(state)
    .map((assumption) => ({ ...assumption, range: current === null ? null : findRange(state, assumption, current) }))
    .sort(descending(effectOf));
  return succeed({ defaults, verdictChanges: findVerdictChanges(state) });
}

/** Returns the end of the range that matters: the worse one, or the better one if the design fails at its default. */
export function notableEnd({ tried, range }: DefaultValue): RangeEnd | null {
  if (range === null) return null;
  const changed = [range.worst, range.best].filter(({ maxThroughput }) => maxThroughput !== range.current);
  return changed.find(({ value }) => value === tried) ?? changed[0] ?? null;
}

function effectOf(value: DefaultValue): number {
  const end = notableEnd(value);
  return end === null || value.range === null ? 0 : Math.abs(end.maxThroughput - value.range.current);
}

function findRange(state: SolvedState, assumption: KeyAssumption, current: number): ThroughputRange | null {
  // Pin auto-sized instance counts, because resizing would absorb each variation and hide its effect.
  const sized = withAutoSizes(state.design, state.catalog);
  const ends = rangeValues(state, assumption).map((value): RangeEnd => {
    const changed = value === assumption.value ? null : withAlternative(state, sized, { ...assumption, tried: value });
    const found = maxThroughputAtPeak(changed && evaluateVariant(state, { design: changed }));
    if (found === null) return { value: assumption.value, maxThroughput: current };
    return { value, maxThroughput: Math.abs(found - current) <= minChange * current ? current : found };
  });
  const [worst, best] = ends.sort((first, second) => first.maxThroughput - second.maxThroughput);
  if (worst === undefined || best === undefined) return null;
  return ends.every(({ maxThroughput }) => maxThroughput === current) ? null : { current, worst, best };
}

function rangeValues({ design, catalog }: SolvedState, assumption: KeyAssumption): readonly (number | string)[] {
  const { setting, value, tried } = assumption;
  if (typeof value === "string") return [value, tried];
  const { input, minimum = 0, maximum = Number.MAX_VALUE } = assumptionField(design, catalog, assumption) ?? {};
  return plausibleRange(setting, value).map((end) => {
    const bounded = clamp(end, minimum, maximum);
    return input === "integer" ? Math.round(bounded) : roundToDigits(bounded, 6);
  });
}

function maxThroughputAtPeak(variant: Variant | null): number | null {
  if (variant === null) return null;
  const report = reportAt(variant.analysis, 1, { pathsOf: [], isBrief: true, isTrial: true });
  // A value that makes requests fail must rank as the worst end of its range.
  return failsBelowLimit(report) ? 0 : maxThroughputOf(report);
}
