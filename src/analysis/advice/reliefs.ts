import { type Fit, fitLoad, type Sizer } from "#src/analysis/planning/scaling/fit-load.ts";
import { isVendorLimit } from "#src/analysis/remedies/data-access.ts";
import {
  adjustsSplit,
  changeKey,
  finalChange,
  type Need,
  type Remedy,
  type RemedyText,
  type RemedyType,
  withoutReplacedCount,
} from "#src/analysis/remedies/remedy.ts";
import { firstRemedy } from "#src/analysis/remedies/remedy-catalog.ts";
import type { RemedyContext } from "#src/analysis/remedies/remedy-context.ts";
import { fixOf } from "#src/analysis/remedies/remedy-fix.ts";
import { createTrial, type Trial } from "#src/analysis/remedies/usages.ts";
import type { SolvedState } from "#src/analysis/what-if/affected-subgraph.ts";
import { evaluateVariant, type VariantBudget } from "#src/analysis/what-if/variant.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { exceedsTarget, utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { groupBy, joinNonEmpty, keyBy, runToEnd, unique } from "#src/core/util/collections.ts";
import { inSentence } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { required } from "#src/core/util/required.ts";

/** A remedy for one component, together with the remedies for every other overload. It isn't verified yet. */
export interface Relief {
  readonly title: string;
  /** Only the main change. */
  readonly shortTitle: string;
  readonly type: RemedyType;
  /** A sentence that lists the changes that the title only summarizes. Can be empty. */
  readonly note: string;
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
    return runToEnd(fitLoad(sizer, { design, trial, applied: [] }, report.load));
  };
  const ownRemedies = ({ applied }: Fit): Remedy[] =>
    applied.filter(({ need }) => need?.node === node).map(({ remedy }) => remedy);
  for (const tried = new Set<RemedyType>(); ; ) {
    let chosen: RemedyType | undefined;
    const fit = fitWith(({ type }) => {
      if (!tried.has(type)) chosen ??= type;
      return type === chosen;
    });
    if (chosen === undefined) break;
    tried.add(chosen);
    if (ownRemedies(fit).length > 0) yield reliefOf(design, fit, node);
  }
  if (isSolved()) return;
  const combined = fitWith(() => true);
  if (new Set(ownRemedies(combined).map(({ type }) => type)).size > 1) yield reliefOf(design, combined, node);
}

function reliefOf(design: Design, fit: Fit, node: string): Relief {
  const changes = finalChanges(design, fit, node);
  const main = required(changes[0], "remedy");
  const byComponent = [...groupBy(changes, (change) => change.node).values()];
  const [own = [], ...rest] = byComponent;
  const others = rest.flat();
  const clausesOf = (some: readonly RemedyText[]): string[] => some.map(({ title }) => inSentence(title));
  const names = unique(others.map((change) => nodeName(design, change.node)));
  const isSummarized = others.length > 1;
  const ending = isSummarized ? [`scale ${formatNameList(names, 3)}`] : clausesOf(others);
  const title = joinWithAnd([main.title, ...clausesOf(own.slice(1)), ...ending]);
  return {
    ...fixOf(design, { title, apply: () => fit.design }),
    shortTitle: main.title,
    type: main.type,
    note: isSummarized ? `Includes: ${clausesOf(others).join("; ")}.` : "",
    tradeOff: joinNonEmpty([main.tradeOff, ...main.assumptions], " "),
  };
}

/** Lists each difference from today's design once, starting with those for `node`. */
function finalChanges(design: Design, { applied }: Fit, node: string): readonly RemedyText[] {
  const remedies = applied.map(({ remedy }) => remedy);
  const ownFirst = unique([...applied.filter(({ need }) => need?.node === node), ...applied]);
  // A component that the fix adds has its size from the start.
  const listed = ownFirst.filter(({ remedy }) => design.nodes.has(remedy.node) && !adjustsSplit(remedy, remedies));
  const groups = [...groupBy(listed, changeKey).values()];
  const changes = groups.map((group) => finalChange(group.map(({ remedy }) => withoutReplacedCount(remedy, remedies))));
  return [...keyBy(changes, ({ title }) => title).values()];
}

function relaxedTargets(trial: Trial, node: string): Map<string, number> {
  const targets = new Map<string, number>();
  for (const [key, usage] of trial.usages()) {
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
