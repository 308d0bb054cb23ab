import { withCheckedRisks } from "#src/core/analysis/full-report.ts";
import { type RefinedMetrics, refinedReport, refineMetrics } from "#src/core/analysis/refined-report.ts";
import { reportAt } from "#src/core/compile/analyze.ts";
import { createKindDirectory } from "#src/core/component-api/kind-directory.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { finishEdit } from "#src/core/editing/journeys/finish-edit.ts";
import { downtimeCauses } from "#src/core/metrics/downtime-causes.ts";
import { reachedBy } from "#src/core/metrics/edge-uses.ts";
import { slowRecoveryRuleId } from "#src/core/metrics/slow-recoveries.ts";
import { hasOnlyLoads } from "#src/core/metrics/text/describe-unsolved.ts";
import { missedSlos, sloUsage } from "#src/core/metrics/text/format-verdict.ts";
import { withoutScheduledJobs } from "#src/core/metrics/worst-journey.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import { passesAsRead } from "#src/core/results/verdict-report.ts";
import { isMarginalRate } from "#src/core/risks/evaluation/user-impact.ts";
import { findExceededLimit, type ReportChange } from "#src/core/risks/exceeded-limit.ts";
import { ascending, excluding, joinNonEmpty, runToEnd, sumBy } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { evaluateVariant, type Variant, VariantBudget } from "#src/core/what-if/variant.ts";
import { addedCost } from "./added-cost.ts";
import { helpsEveryRisk, okShareOf, rulesToRecheck } from "./assess-fix.ts";
import { describeBenefit } from "./describe-benefit.ts";
import {
  adviceForListedRisks,
  adviceForSevereRisk,
  type ManualAction,
  manualActions,
  rateLimitAction,
} from "./manual-action.ts";
import { corrections, improvements, type Proposal } from "./proposals.ts";
import { describeWorsenedAnswers } from "./questions/worsened-answers.ts";

/** A recommended change. Its benefit and cost assume that the actions before it are done. */
export interface TopAction {
  /** An imperative that names the component: "Add a standby to Orders DB". */
  readonly title: string;
  /** One or two short sentences, without a final period. */
  readonly benefit: string;
  /** The change in US dollars per month. Negative for a saving, and null if it has no price. */
  readonly monthlyCost: number | null;
  /** The `findingKey` of each risk that the action addresses. */
  readonly riskKeys: readonly string[];
  /** The edits to apply in order. Empty if the change is outside the model, such as faster code. */
  readonly edits: readonly DesignEdit[];
}

const maxActions = 3;
/** The search analyzes at most this many components in total, such as 100 variants of a 20-component design. */
const maxAnalyzedNodes = 2000;
/** Above this size, the limit allows fewer than the 40 variants that a complete search can need. */
const maxFullySearchedNodes = maxAnalyzedNodes / 40;

/**
 * Returns up to three actions in the order to do them: first those that make a failing design pass, then a rate limit
 * that's nearly reached, then fixes in the order of the risk list. Each edit is checked by solving the changed design.
 *
 * @param shown the report that the reader sees, which a short simulation may have refined
 */
export function topActions(state: SolvedState, shown: AnalysisReport = refinedReport(state)): readonly TopAction[] {
  const budget = actionBudget(state);
  const actions: TopAction[] = [];
  const topics = new Set<string>();
  let current = { state, shown };
  let isStuck = false;
  const addManual = (action: ManualAction | null): void => {
    if (action === null || actions.length === maxActions || actions.some(({ title }) => title === action.title)) return;
    actions.push({ ...action, monthlyCost: null, edits: [] });
  };
  while (actions.length < maxActions) {
    const isFailing = !passesAsRead(current.shown.verdict) && !isStuck;
    if (!isFailing) addManual(rateLimitAction(current.state.design, current.shown));
    if (actions.length === maxActions) break;
    const step = isFailing
      ? (bestCorrections(current.state, current.shown, budget, 1)[0] ?? null)
      : firstImprovement(current.state, current.shown, budget, topics);
    if (step === null && isFailing) {
      if (actions.length > 0 && budget.isExhausted) break;
      manualActions(current.state, current.shown).forEach(addManual);
      isStuck = true;
    } else if (step === null) {
      if (current.shown.verdict.overloaded) break;
      addManual(adviceForSevereRisk(current.shown.risks, new Set(actions.flatMap(({ riskKeys }) => riskKeys))));
      break;
    } else {
      const { proposal, variant } = step;
      actions.push(actionOf(current.state, current.shown, step));
      if (budget.isExhausted || actions.length === maxActions) break;
      topics.add(proposal.topic);
      // Risks cost much more than metrics, and only the next action needs all of them.
      const { design, analysis } = variant;
      const report = withCheckedRisks(analysis, state.catalog, step.complete());
      const next = { ...state, design, analysis, report };
      current = { state: next, shown: refinedReport(next, step.refined()) };
    }
  }
  if (actions.length === 0) adviceForListedRisks(withoutRareJobs(state.design, shown).risks).forEach(addManual);
  return actions;
}

/** Drops the advice for components that only a rare scheduled job uses, unless its risk is severe. */
function withoutRareJobs(design: Design, report: AnalysisReport): AnalysisReport {
  const { journeys, risks, outages } = report;
  const total = sumBy(journeys, ({ offeredPerSecond }) => offeredPerSecond);
  const main = withoutScheduledJobs(
    journeys,
    (job) => !job.meetsTargets || !isMarginalRate(job.offeredPerSecond, total),
  );
  const usedBy = (some: typeof journeys): readonly string[] => some.flatMap(({ id }) => [...reachedBy(design, id)]);
  const minor = new Set(excluding(usedBy(excluding(journeys, main)), usedBy(main)));
  return {
    ...report,
    risks: risks.filter(
      ({ nodes, severity }) => ["critical", "high"].includes(severity) || !nodes.some((id) => minor.has(id)),
    ),
    outages: { ...outages, improvements: outages.improvements.filter(({ node }) => !minor.has(node)) },
  };
}

/** If the design itself is too large to solve, so is each variant, and no change can be checked. */
export function actionBudget({ design, report }: SolvedState): VariantBudget {
  return new VariantBudget(hasOnlyLoads(report) ? 0 : Math.max(1, maxAnalyzedNodes / design.nodes.size));
}

interface Correction {
  readonly action: TopAction;
  readonly design: Design;
  readonly after: AnalysisReport;
}

/** Returns changes that each bring a failing design closer to passing, best first. */
export function alternativeCorrections(
  state: SolvedState,
  shown: AnalysisReport,
  count: number,
): readonly Correction[] {
  return bestCorrections(state, shown, actionBudget(state), count).map((step) => ({
    action: actionOf(state, shown, step),
    design: step.variant.design,
    after: step.refined().metrics(),
  }));
}

/** The editor updates its guesses after every edit, so a fix's result must include those. Null if an edit is invalid. */
export function variantAfter(state: SolvedState, edits: readonly DesignEdit[]): Variant | null {
  const kinds = createKindDirectory(state.catalog);
  const edited = applyEach(state.design, edits, (design, edit) => applyEdit(design, { edit, kinds }));
  return edited.ok
    ? evaluateVariant(state, { design: finishEdit(state.design, edited.value) }, state.report.load)
    : null;
}

function actionOf(state: SolvedState, shown: AnalysisReport, { proposal, variant, refined }: Step): TopAction {
  const change = { before: shown, after: refined().metrics() };
  const warnings = runToEnd(describeWorsenedAnswers(state, variant.design)).join(" ").slice(0, -1);
  return {
    title: proposal.title,
    benefit: joinNonEmpty([describeBenefit(variant.design, proposal.risks, change), warnings], ". "),
    monthlyCost: addedCost(proposal.edits, shown.cost, change.after.cost),
    riskKeys: proposal.risks.map(findingKey),
    edits: proposal.edits,
  };
}

/** Returns a note for a design that's too large for a complete search, or else an empty string. */
export function describeActionLimit({ nodes }: Design): string {
  return nodes.size > maxFullySearchedNodes
    ? `Above ${maxFullySearchedNodes} components, only the first few changes are checked, so other actions may help more.`
    : "";
}

interface Step {
  readonly proposal: Proposal;
  readonly variant: Variant;
  /** Adds max throughput to the variant's report. */
  complete(): AnalysisReport;
  refined(): RefinedMetrics;
}

/** Returns null if the budget is exhausted, or if the changed design is invalid or exceeds a limit. */
function tryProposal(base: SolvedState, proposal: Proposal, budget: VariantBudget): Step | null {
  const { catalog, report: before } = base;
  const variant = budget.take() ? variantAfter(base, proposal.edits) : null;
  // A passing design usually takes the first proposal, so finding max throughput now saves a second report.
  if (passesAsRead(before.verdict)) while (variant?.analysis.advanceLoadSearch() === false);
  if (variant === null || findExceededLimit(base.design, { before, after: variant.report() }) !== null) return null;
  const { analysis, load, report } = variant;
  const complete = once(() =>
    report().isMaxLoadWithinTargetsPending ? reportAt(analysis, load, { pathsOf: [], isTrial: true }) : report(),
  );
  return { proposal, variant, complete, refined: once(() => refineMetrics({ analysis, catalog, report: complete() })) };
}

/** Returns the cheapest changes that make the design pass, and then those that get closest. */
function bestCorrections(state: SolvedState, shown: AnalysisReport, budget: VariantBudget, count: number): Step[] {
  const before = state.report;
  const steps: Step[] = [];
  for (const proposal of corrections(state, shown, budget)) {
    const step = tryProposal(state, proposal, budget);
    if (step === null) continue;
    const after = step.variant.report();
    if (passesAsRead(after.verdict) || (isCloserToPassing(after, before) && !missesMainCause({ before, after })))
      steps.push(step);
  }
  const costOf = ({ variant }: Step): number => variant.report().cost.monthlyTotal ?? 0;
  const ranked: Step[] = [];
  for (let left = steps.sort(ascending(costOf)); left.length > 0 && ranked.length < count; ) {
    const best = left.reduce((chosen, step) =>
      isCloserToPassing(step.variant.report(), chosen.variant.report()) ? step : chosen,
    );
    ranked.push(best);
    left = left.filter(({ proposal }) => proposal.topic !== best.proposal.topic);
  }
  return ranked.filter((step) => isCloserToPassing(step.refined().metrics(), shown));
}

/** Saving less than this fraction of another cause's downtime shouldn't rank above the advice for that cause. */
const minFractionOfCause = 0.2;

/** Whether only availability SLOs are missed, and the change is minor next to each one's largest cause of downtime. */
function missesMainCause({ before, after }: ReportChange): boolean {
  const missed = missedSlos(before.verdict);
  const failsOtherwise = shortfallOf(before).slice(0, -1).some(Boolean);
  if (failsOtherwise || missedSlos(after.verdict).length < missed.length) return false;
  return missed.every((slo) => {
    if (slo.type !== "availability") return false;
    const [old, next] = [before, after].map(({ journeys }) => itemById(journeys, slo.journey));
    if (!old || !next || okShareOf(next) - okShareOf(old) >= minErrorRate) return false;
    const saved = old.downtimeMinutesPerYear - next.downtimeMinutesPerYear;
    return saved < minFractionOfCause * (downtimeCauses(next)[0]?.minutesPerYear ?? 0);
  });
}

function firstImprovement(
  state: SolvedState,
  shown: AnalysisReport,
  budget: VariantBudget,
  usedTopics: ReadonlySet<string>,
): Step | null {
  for (const proposal of improvements(state.design, withoutRareJobs(state.design, shown))) {
    const step = usedTopics.has(proposal.topic) ? null : tryProposal(state, proposal, budget);
    if (step === null || isCloserToPassing(state.report, step.variant.report())) continue;
    // A slow recovery can miss the RTO, which is one of the limits.
    const rules = rulesToRecheck(proposal.risks).add(slowRecoveryRuleId);
    const after = withCheckedRisks(step.variant.analysis, state.catalog, step.complete(), rules);
    const change = { before: state.report, after };
    if (!helpsEveryRisk(state.design, proposal.risks, change)) continue;
    if (describeBenefit(step.variant.design, proposal.risks, change) !== "") return step;
  }
  return null;
}

/** Stands in for the ratio of an unbounded result to its limit. */
const unboundedRatio = 1e6;
/** A smaller fraction of the shortfall isn't worth an action. */
const minProgress = 0.1;

/** Measures each way to fail, most serious first. Each value is 0 only if the design doesn't fail that way. */
function shortfallOf({ verdict, nodes }: AnalysisReport): readonly number[] {
  const sumOfLogs = (ratios: readonly number[]): number =>
    ratios.reduce((sum, ratio) => sum + 0.01 + Math.log(clamp(ratio, 1, unboundedRatio)), 0);
  const overloads = nodes.filter(isOverloaded).map(({ demandUtilization }) => demandUtilization);
  return [
    Number(verdict.unboundedLoopEdge !== undefined),
    verdict.overloaded ? sumOfLogs([1, ...overloads]) : 0,
    Number(verdict.collapse !== undefined),
    verdict.failing?.errorRate ?? 0,
    sumOfLogs(missedSlos(verdict).map(sloUsage)),
  ];
}

/** Whether the first report is noticeably closer to passing than the second. */
function isCloserToPassing(first: AnalysisReport, second: AnalysisReport): boolean {
  const others = shortfallOf(second);
  for (const [index, own] of shortfallOf(first).entries()) {
    const other = others[index] ?? 0;
    if (Math.abs(own - other) > minProgress * Math.max(own, other)) return own < other;
  }
  return false;
}
