import { checkSavedQuestion } from "#src/analysis/compile/check-saved-question.ts";
import { formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { type TimedResult, timedImpact } from "#src/analysis/transient/timed-impact.ts";
import { reportedQuestions, savedQuestionTitle, withWarmUp } from "#src/analysis/what-if/saved-questions.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import type { Progress } from "#src/core/util/work-budget.ts";
import { count, duration } from "./estimate-text.ts";
import { failedShareOf } from "./timed-rows.ts";

/** Limits the components that one check follows through a timeline, such as six questions on 30 components. */
const maxCheckedNodes = 200;

interface Measure {
  readonly name: string;
  /** Infinite if there's no bound. */
  readonly read: (result: TimedResult) => number;
  readonly format: (value: number) => string;
  /** A rise counts only if it exceeds this factor, and ends above `floor`. */
  readonly factor?: number;
  readonly floor: number;
  /** Set if it covers only successes, so that it rises when a change serves the requests that failed. */
  readonly excludesErrors?: true;
}

/** An answer excludes a backlog that already grows, so ending that overload would otherwise count as harm. */
const unlessBehind = ({ growing }: TimedResult, value: number): number => (growing.length > 0 ? Infinity : value);

const errorRate: Measure = {
  name: "error rate",
  read: ({ impact }) => failedShareOf(impact),
  format: formatShare,
  floor: 1e-4,
};

/** Most important first. */
const measures: readonly Measure[] = [
  errorRate,
  { name: "number of lost messages", read: ({ impact }) => impact.lostMessages, format: count, floor: 1 },
  {
    name: "time to recover",
    read: (result) => unlessBehind(result, result.impact.recoveryMs ?? Infinity),
    format: duration,
    floor: 1000,
  },
  { name: "peak backlog", read: (result) => unlessBehind(result, result.impact.peakBacklog), format: count, floor: 20 },
  {
    name: "highest p99 latency",
    read: ({ impact }) => maxOf(impact.journeys, ({ p99Ms }) => p99Ms ?? Infinity, 0),
    format: (ms) => formatLatency(ms),
    factor: 2,
    floor: 100,
    excludesErrors: true,
  },
];

type Base = Pick<SolvedState, "design" | "catalog" | "whatIfEffects" | "report">;
type Steps<Value> = Generator<Progress, Value, undefined>;

/** By design, and then by load and effects. */
const knownValues = new WeakMap<Design, Map<string, readonly number[]>>();

/** Records a design's own answer, so that checking a change against it doesn't follow the same timeline again. */
export function rememberAnswer(state: Base, stored: readonly ScenarioEffect[], result: TimedResult): void {
  if (state.whatIfEffects.length > 0) return;
  const values = measures.map(({ read }) => read(result));
  knownValues
    .getOrInsertComputed(state.design, () => new Map())
    .set(JSON.stringify([state.report.load, stored]), values);
}

/** Returns a sentence for each saved spike or failure whose answer is worse in the changed design. */
export function* describeWorsenedAnswers(state: Base, changed: Design, verb = "Worsens"): Steps<string[]> {
  const { design, catalog } = state;
  const { load } = state.report;
  function* valuesOf(variant: Design, stored: readonly ScenarioEffect[]): Steps<readonly number[]> {
    const [base, key] = [{ design: variant, catalog }, JSON.stringify([load, stored])];
    const known = knownValues.getOrInsertComputed(variant, () => new Map());
    if (!known.has(key)) {
      const effects = stored.map((effect) => withWarmUp(() => evaluateVariant(base, {}, load)?.report(), effect));
      const result = yield* timedImpact(base, effects, load);
      known.set(key, result.ok ? measures.map(({ read }) => read(result.value)) : []);
    }
    return known.get(key) ?? [];
  }
  const all = reportedQuestions(state).filter(({ question }) => question === undefined);
  const valid = all.filter((scenario) => checkSavedQuestion(design, catalog, scenario) === null);
  const saved = valid.slice(0, Math.floor(maxCheckedNodes / design.nodes.size));
  const unchecked = all.length - saved.length;
  const sentences: string[] = [];
  for (const scenario of saved) {
    const { effects = [] } = scenario;
    const after = yield* valuesOf(changed, effects);
    if (measures.every(({ floor }, index) => !(Number(after[index]) > floor))) continue;
    const before = yield* valuesOf(design, effects);
    const errorIndex = measures.indexOf(errorRate);
    const failsLess = Number(before[errorIndex]) - Number(after[errorIndex]) > errorRate.floor;
    const [worse] = measures.flatMap(({ name, format, factor = 1.1, floor, excludesErrors }, index) => {
      if (excludesErrors && failsLess) return [];
      const [from, to] = [Number(before[index]), Number(after[index])];
      if (!(to > Math.max(floor, factor * from))) return [];
      return `its ${name} ${to === Infinity ? "becomes unbounded" : `rises from ${format(from)} to ${format(to)}`}`;
    });
    if (worse !== undefined) sentences.push(`${verb} “${savedQuestionTitle(design, scenario)}”: ${worse}.`);
  }
  return unchecked === 0
    ? sentences
    : [...sentences, `Not checked against ${formatQuantity(unchecked, "saved scenario")}.`];
}
