import { settingsToEnter } from "#src/analysis/assumptions/enter-setting.ts";
import { withGuessedMachines } from "#src/analysis/compile/guess-machines.ts";
import { equalMembers } from "#src/analysis/sets/equal-members.ts";
import { nameMembers } from "#src/analysis/sets/name-members.ts";
import { edgeName } from "#src/analysis/what-if/format-effect.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { displayedSettings } from "#src/core/component-api/displayed-settings.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import type { LikelyMetric, RankedInput } from "#src/core/results/likely-ranges.ts";
import { descending, idsOf, maxBy, totalsBy } from "#src/core/util/collections.ts";
import { inSentence } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { Estimator, type EstimatorModel } from "./estimator.ts";
import type { Measure } from "./measures.ts";
import { one, type Samples, valuesOf } from "./samples.ts";
import { sampleQuantile } from "./sampling.ts";
import type { UncertainInput } from "./uncertain-inputs.ts";

export interface WeightedMeasure {
  readonly metric: LikelyMetric;
  readonly measure: Measure;
  /** It has the same inputs as the other measures' models. */
  readonly model: EstimatorModel;
  readonly weight: number;
}

/** Maps an input to those that change with it, including itself. */
type EqualInputs = ReadonlyMap<UncertainInput, readonly UncertainInput[]>;

/** Groups the inputs that are one default of a set's equal members. Other inputs are left out. */
function findEqualInputs({ design, catalog }: SolvedState, inputs: readonly UncertainInput[]): EqualInputs {
  const keyOf = ({ id, setting, group }: UncertainInput): string =>
    JSON.stringify([equalMembers(design, catalog, id)[0], setting, group]);
  const ofNodes = inputs.filter(({ of }) => of === "node");
  const sets = [...Map.groupBy(ofNodes, keyOf).values()].filter(({ length }) => length > 1);
  return new Map(sets.flatMap((set) => set.map((input) => [input, set])));
}

/** Every measure of a design uses the same one-at-a-time samples. */
const swingColumns = new WeakMap<UncertainInput, Float64Array>();
const setSwingColumns = new WeakMap<UncertainInput, Float64Array>();

/** Returns, by input index, how much a measure's logarithm changes between that input's 10th and 90th percentiles. */
function swingsOf(model: EstimatorModel, measure: Measure, equals?: EqualInputs): readonly number[] {
  const { inputs } = model;
  const values: Samples["values"] = (input) =>
    (equals?.has(input) ? setSwingColumns : swingColumns).getOrInsertComputed(input, () => {
      const column = new Float64Array(2 * inputs.length + 1).fill(input.value);
      const ends = [input.quantile(0.1), input.quantile(0.9)];
      for (const varied of equals?.get(input) ?? [input]) column.set(ends, 2 * inputs.indexOf(varied) + 1);
      return column;
    });
  const estimate = measure.estimate(new Estimator(model, { count: 2 * inputs.length, values, multiples: () => one }));
  const central = estimate(0);
  return inputs.map((_, index) => {
    const ends = [central, estimate(2 * index + 1), estimate(2 * index + 2)];
    const finite = ends.filter(Number.isFinite);
    // Causing or ending an overload counts as a doubling.
    const overload = ends.includes(Number.POSITIVE_INFINITY) ? 2 : 1;
    return Math.log((overload * Math.max(...finite)) / Math.min(...finite)) || 0;
  });
}

/**
 * Returns the groups of inputs whose total swing exceeds a minimum. Solving a sample with only these is faster, because
 * the solver reuses its results for the other components.
 */
export function inputsAffecting(
  model: EstimatorModel,
  measure: Measure,
  minimumOf: (input: UncertainInput) => number,
): readonly UncertainInput[] {
  const swings = swingsOf(model, measure);
  const totals = totalsBy(
    model.inputs,
    ({ group }) => group,
    (_, index) => swings[index] ?? 0,
  );
  return model.inputs.filter((input) => (totals.get(input.group) ?? 0) > minimumOf(input));
}

const maxInputs = 8;
/** Inputs that change no metric by 5% aren't worth measuring. */
const minSwing = Math.log(1.05);
const samplesPerInput = 300;
/** If equal components hide each other's effect, knowing one of them narrows nothing, so the swing decides. */
const swingWeight = 0.1;

/** Ranks inputs by how much a range would narrow if they were known. Those already measured come last. */
export function rankInputs(
  { inputs, state }: EstimatorModel,
  samples: Samples,
  measures: readonly WeightedMeasure[],
): readonly RankedInput[] {
  const equals = findEqualInputs(state, inputs);
  const equalsOf = (input: UncertainInput): readonly UncertainInput[] => equals.get(input) ?? [input];
  const effects = measures.flatMap((each) => {
    const swings = swingsOf(each.model, each.measure, equals);
    return inputs.map((input, index) => ({ ...each, input, swing: swings[index] ?? 0 }));
  });
  const strength = ({ swing, weight }: (typeof effects)[number]): number => (swing > minSwing ? swing * weight : 0);
  function widthOf(model: EstimatorModel, measure: Measure, known: readonly UncertainInput[]): number {
    const values: Samples["values"] = (input) => (known.includes(input) ? null : samples.values(input));
    const estimate = measure.estimate(new Estimator(model, { ...samples, count: samplesPerInput, values }));
    const finite = valuesOf(estimate, samplesPerInput).filter(Number.isFinite);
    return finite.length === 0 ? 0 : Math.log(sampleQuantile(finite, 0.9) / sampleQuantile(finite, 0.1));
  }
  const widths = new Map<Measure, number>();
  return [...Map.groupBy(effects, ({ input }) => input.group).values()]
    .flatMap((group) => maxBy(group, strength) ?? [])
    .filter((effect) => strength(effect) > 0)
    .sort(descending(strength))
    .slice(0, maxInputs)
    .map(({ input, metric, model, measure, weight, swing }) => {
      const narrowing =
        widths.getOrInsertComputed(measure, () => widthOf(model, measure, [])) -
        widthOf(model, measure, equalsOf(input));
      const score = input.basis === "calibrated" ? 0 : weight * (Math.max(0, narrowing) + swingWeight * swing);
      return { input, metric, score };
    })
    .sort(descending(({ score }) => score))
    .map(({ input, metric }) => ({ ...describeInput(state, input, idsOf(equalsOf(input)), inputs), metric }));
}

/** Gives a component's value as its inspector shows it, with the settings that store it unless it's stored as is. */
function describeInput(
  { design, catalog, report }: SolvedState,
  input: UncertainInput,
  members: readonly string[],
  all: readonly UncertainInput[],
): Omit<RankedInput, "metric"> {
  const { of, id, setting, field, value, range, basis, source, group } = input;
  const node = of === "node" && basis !== "range" ? withGuessedMachines(design, catalog).nodes.get(id) : undefined;
  const [kind, work] = [node && catalog.get(node.kind), itemById(report.nodes, id)?.work];
  const inUse = Number((kind && displayedSettings(kind, node?.settings, work)[setting]) ?? value);
  const storedAs = node && kind && settingsToEnter(node, kind, { key: setting, value: inUse, work });
  const isPlain =
    !storedAs || (Object.keys(storedAs).length === 1 && Math.abs(Number(storedAs[setting]) / inUse - 1) < 1e-6);
  const shown = (amount: number): number =>
    roundToDigits(amount * (inUse / value || 1), basis === "default" && field.unit !== "ratio" ? 4 : 10);
  return {
    of,
    id,
    setting,
    value: shown(value),
    ...(!isPlain && { storedAs }),
    title: members.length > 1 ? `${field.title} of ${nameMembers(design, catalog, members)}` : titleOf(design, input),
    unit: field.unit,
    range: [shown(range[0]), shown(range[1])],
    basis,
    source,
    sharedWith: idsOf(all.filter((other) => other.group === group && other !== input)),
    ...(members.length > 1 && { members }),
  };
}

function titleOf(design: Design, { of, id, field }: UncertainInput): string {
  if (of === "requirements") return field.title;
  if (of === "journey") return `${field.title} of ${journeyPhrase(design, id)}`;
  return `${{ node: nodeName, edge: edgeName }[of](design, id)} ${inSentence(field.title)}`;
}
