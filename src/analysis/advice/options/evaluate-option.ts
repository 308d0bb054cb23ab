import type { EvaluatedOption } from "#src/analysis/comparison/option-comparison.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { sizedFor } from "#src/analysis/compile/sizing-load.ts";
import { refinedReport } from "#src/analysis/report/refined-report.ts";
import { variantOrProblems } from "#src/analysis/what-if/variant.ts";
import type { Design } from "#src/core/design/document.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { type Stepper, stepper } from "#src/core/util/stepper.ts";
import { solveWithRisks } from "../what-if/solve-with-risks.ts";
import { questionOutcomes } from "./question-outcomes.ts";

type Steps<Value> = Generator<unknown, Value, undefined>;

export interface SolvedOption {
  readonly results: Pick<EvaluatedOption, "report" | "unavailableReason">;
  /** Answers the saved scenarios, which take longer than the rest. */
  readonly questions: Stepper<EvaluatedOption["questions"]> | null;
}

/** Enough for one comparison, so that an edit to one option solves only that option. */
const maxCachedDesigns = 4;

const caches = new WeakMap<Catalog, GenerationalCache<SolvedOption>>();

/** Returns the results that a design shows by itself, with the load slider at `load`. */
export function* evaluateOption(design: Design, catalog: Catalog, load: number): Steps<SolvedOption> {
  const cache = caches.getOrInsertComputed(catalog, () => new GenerationalCache<SolvedOption>(maxCachedDesigns));
  const key = cacheKey(design, load);
  const solved = cache.peek(key) ?? (yield* solveOption(sizedFor(design, load), catalog, load));
  cache.set(key, solved, 1);
  return solved;
}

/** A worker gets a new copy of the design each time, so the key is its content, without what only the canvas uses. */
function cacheKey(
  { annotations: _notes, views: _views, images: _images, text: _text, ...model }: Design,
  load: number,
) {
  const nodes = [...model.nodes.values()].map(({ position: _position, size: _size, ...node }) => node);
  return JSON.stringify([load, { ...model, nodes }], (_, value) => (value instanceof Map ? [...value] : value));
}

function* solveOption(design: Design, catalog: Catalog, load: number): Steps<SolvedOption> {
  const variant = variantOrProblems({ design, catalog }, {}, load);
  if (!variant.ok) {
    const unavailableReason = variant.problem[0]?.message ?? "it can't be analyzed";
    return { results: { report: null, unavailableReason }, questions: null };
  }
  const state = yield* solveWithRisks({ design, catalog, whatIfEffects: [], analysis: variant.value.analysis }, load);
  return { results: { report: refinedReport(state) }, questions: stepper(questionOutcomes(state)) };
}
