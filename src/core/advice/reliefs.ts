import type { DesignEdit } from "#src/core/design/design-edit.ts";
import { nodeName } from "#src/core/design/names.ts";
import { exceedsTarget, utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { type Fit, fitLoad, type Sizer } from "#src/core/planning/scaling/fit-load.ts";
import { isVendorLimit } from "#src/core/remedies/data-access.ts";
import type { Need, Remedy, RemedyType } from "#src/core/remedies/remedy.ts";
import { firstRemedy } from "#src/core/remedies/remedy-catalog.ts";
import type { RemedyContext } from "#src/core/remedies/remedy-context.ts";
import { fixOf } from "#src/core/remedies/remedy-fix.ts";
import { createTrial, type Trial } from "#src/core/remedies/usages.ts";
import { joinNonEmpty, keyBy, runToEnd, unique } from "#src/core/util/collections.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { evaluateVariant, type VariantBudget } from "#src/core/what-if/variant.ts";

/** A remedy for one component, together with the remedies for every other overload. It isn't verified yet. */
export interface Relief {
  readonly title: string;
  readonly type: RemedyType;
  /** The titles of the other remedies. */
  readonly others: readonly string[];
  readonly tradeOff: string;
  readonly edit: DesignEdit;
}

/** Another component changes only above this utilization, so that a fix touches little but what's broken. */
const nearSaturation = 0.98;

/**
 * Yields one relief for each type of remedy that the catalog has for a component, least disruptive first. Unless one of
 * them was enough, it ends with a relief that combines several types.
 */
export function* reliefsFor(
  state: SolvedState,
  node: string,
  budget: VariantBudget,
  isSolved: () => boolean,
): Generator<Relief, void, undefined> {
  const { design, report } = state;
  const evaluate: Sizer["evaluate"] = (changed, load) => {
    const variant = budget.take() ? evaluateVariant(state, { design: changed }, load) : null;
    return variant && createTrial(variant);
  };
  const trial = evaluate(design, report.load);
  if (trial === null) return;
  const relaxed = relaxedTargets(trial, node);
  const fitWith = (isAllowed: (remedy: Remedy) => boolean): Fit => {
    const choose: Sizer["choose"] = (context, need) => remediesFor(context, need, need.node === node && isAllowed);
    const sizer = { given: design, target: utilizationTarget, relaxed, waived: new Set<string>(), evaluate, choose };
    return runToEnd(fitLoad(sizer, { design, trial, applied: [] }, report.load, true));
  };
  const ownRemedies = ({ applied }: Fit): Remedy[] =>
    applied.filter(({ need }) => need?.node === node).map(({ remedy }) => remedy);
  function* reliefOf(fit: Fit): Generator<Relief, void, undefined> {
    // A later round can correct the size that an earlier one chose.
    const all = [...fit.applied.filter(({ need }) => need?.node === node), ...fit.applied];
    // Two consumers can each need a split of the same stream.
    const latest = keyBy(
      all,
      ({ remedy, need }) => `${remedy.type} ${remedy.node} ${remedy.type === "repartition" && need?.node}`,
    );
    const [first, ...others] = Array.from(latest.values(), ({ remedy, need }) => {
      // The stream gets only the largest split, so a smaller one only adds consumers.
      const { type, node: stream, size = 0 } = remedy;
      const isLarger = (other: Remedy): boolean =>
        other.type === type && other.node === stream && Number(other.size) > size;
      return need && need.node !== stream && [...latest.values()].some((each) => isLarger(each.remedy))
        ? { ...remedy, title: `Add instances to ${nodeName(design, need.node)}` }
        : remedy;
    });
    if (first === undefined) return;
    yield {
      ...fixOf(design, { ...first, apply: () => fit.design }),
      type: first.type,
      others: unique(others.map(({ title }) => title)).filter((title) => title !== first.title),
      tradeOff: joinNonEmpty([first.tradeOff, ...first.assumptions], " "),
    };
  }
  for (const tried = new Set<RemedyType>(); ; ) {
    let chosen: RemedyType | undefined;
    const fit = fitWith(({ type }) => {
      if (!tried.has(type)) chosen ??= type;
      return type === chosen;
    });
    if (chosen === undefined) break;
    tried.add(chosen);
    if (ownRemedies(fit).length > 0) yield* reliefOf(fit);
  }
  if (isSolved()) return;
  const combined = fitWith(() => true);
  if (new Set(ownRemedies(combined).map(({ type }) => type)).size > 1) yield* reliefOf(combined);
}

function relaxedTargets(trial: Trial, node: string): Map<string, number> {
  const targets = new Map<string, number>();
  for (const [key, usage] of trial.minimumUsages()) {
    // Connection usage is a worst case, which has its own risk and fix.
    if (usage.resource === "connections") targets.set(key, Number.POSITIVE_INFINITY);
    else if (usage.node !== node) targets.set(key, nearSaturation);
  }
  return targets;
}

function remediesFor(
  context: RemedyContext,
  need: Need,
  isAllowed: false | ((remedy: Remedy) => boolean),
): readonly Remedy[] {
  const node = context.node(need.node);
  // Assuming that a vendor has more capacity isn't a fix.
  if (need.resource === "capacity" && node.quotas === undefined && isVendorLimit(node)) return [];
  const target = exceedsTarget(need.target) ? utilizationTarget : need.target;
  const remedy = firstRemedy(context, { ...need, target }, isAllowed || undefined);
  return remedy === null ? [] : [remedy];
}
