import { stageBudget } from "#src/core/engine/solve/solver-budget.ts";
import { descending } from "#src/core/util/collections.ts";
import { type PreparedAnalysis, solutionAt } from "../analyze.ts";
import { ignoredSettingGaps } from "./ignored-setting-gaps.ts";
import type { GapCheck, ModelGap } from "./model-gap.ts";
import { nestedPoolGaps, poolGaps, quotaGaps } from "./pool-gaps.ts";
import { proxyGaps } from "./proxy-gaps.ts";
import {
  blockingPoolGaps,
  boundedQueueGaps,
  coarseModelGaps,
  groupedTrafficGaps,
  parallelCallGaps,
  repeatedCallGaps,
  retryGaps,
  shapedTrafficGaps,
  variableServiceGaps,
} from "./queueing-gaps.ts";
import { serviceShapeGaps } from "./service-shape-gaps.ts";

/** A smaller error isn't worth a simulation, whose own sampling error is a few percent. */
const MIN_ERROR = 0.03;

const checks: readonly GapCheck[] = [
  ignoredSettingGaps,
  proxyGaps,
  retryGaps,
  repeatedCallGaps,
  parallelCallGaps,
  shapedTrafficGaps,
  groupedTrafficGaps,
  boundedQueueGaps,
  blockingPoolGaps,
  poolGaps,
  nestedPoolGaps,
  quotaGaps,
  serviceShapeGaps,
  variableServiceGaps,
  coarseModelGaps,
];

/** Returns the reasons that the analytic result is likely to be materially off, largest error first. */
export function findModelGaps(analysis: PreparedAnalysis, load: number): readonly ModelGap[] {
  const { compiled, prepared } = analysis;
  const { solution, detail } = solutionAt(analysis, load);
  if (!solution.isConverged || detail !== "distributions") return [];
  const gaps = stageBudget(prepared).run(() => checks.flatMap((check) => check({ compiled, prepared, solution })));
  return (gaps ?? []).filter(({ error }) => error >= MIN_ERROR).toSorted(descending(({ error }) => error));
}
