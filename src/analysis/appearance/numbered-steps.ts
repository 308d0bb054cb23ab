import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { traceSequence } from "#src/analysis/compile/trace-routing.ts";
import { allSteps, type Step, type StepItem, sequenceSteps } from "#src/analysis/metrics/steps/sequence-steps.ts";
import { routingDesignOf } from "#src/analysis/paths/routing-design.ts";
import type { Design, Step as StepNumber } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { listedCalls } from "#src/core/design/route.ts";
import type { JourneySequence, SequenceCall, SequenceItem } from "#src/core/results/journey-sequence.ts";
import { addTo, lookUpAll, unique } from "#src/core/util/collections.ts";

export interface DrawnStep {
  readonly number: StepNumber;
  /** Equivalent connections, such as those to a service in two zones, share a step. */
  readonly edges: readonly string[];
}

export interface NumberedStep extends DrawnStep {
  readonly text: string;
  /** The keys of the sequence view's steps that have this number. */
  readonly keys: readonly string[];
  /** "Either" or "Or" if the step starts one of several alternatives. */
  readonly branch: string | undefined;
}

const stepsBySequence = new WeakMap<JourneySequence, readonly NumberedStep[]>();

/** Numbers a journey's calls in the order of the sequence view. It needs no analysis, and moves don't recompute it. */
export function numberedSteps(design: Design, catalog: Catalog, journeyId: string): readonly NumberedStep[] {
  // The earlier version can have an error that an edit has since fixed.
  const sequence =
    traceSequence(routingDesignOf(design), catalog, journeyId) ?? traceSequence(design, catalog, journeyId);
  return sequence === null ? [] : stepsOfSequence(design, catalog, sequence);
}

export function stepsOfSequence(design: Design, catalog: Catalog, sequence: JourneySequence): readonly NumberedStep[] {
  return stepsBySequence.getOrInsertComputed(sequence, () => listSteps(design, catalog, sequence));
}

/** Describes the connections of one step, such as "API → Cache: Read cart". */
export function describeStepEdges(design: Design, ids: readonly string[], label?: string): string {
  const edges = lookUpAll(design.edges, ids);
  const namesOf = (end: "source" | "target"): string =>
    unique(edges.map((edge) => nodeName(design, edge[end]))).join(" / ");
  const ends = `${namesOf("source")} → ${namesOf("target")}`;
  const text = label || unique(edges.flatMap(({ name }) => name || [])).join(" / ");
  return text ? `${ends}: ${text}` : ends;
}

/** Returns a step's number on the diagram. A call without one, such as forwarding, belongs to the step that caused it. */
export function numberOfStep(steps: readonly NumberedStep[], key: string): string {
  const step = steps.find(({ keys }) => keys.includes(key));
  if (step !== undefined) return `${step.number}`;
  return key && numberOfStep(steps, key.slice(0, key.lastIndexOf("/")));
}

function listSteps(design: Design, catalog: Catalog, sequence: JourneySequence): readonly NumberedStep[] {
  const { before, after } = sequenceSteps(sequence);
  const steps = allSteps([...before, ...after]);
  const journey = design.journeys.get(sequence.journey) ?? {};
  const labelOf = ({ caller, callIndex, edge }: SequenceCall): string | undefined =>
    listedCalls(journey, caller)?.[callIndex ?? -1]?.label ?? design.edges.get(edge)?.name;
  const onlyCalls = new Set(steps.flatMap(({ items }) => (items.length === 1 ? items : [])));
  const isForwarded = (step: Step): boolean =>
    onlyCalls.has(step) && kindOfNode(design, catalog, step.call.caller)?.role === "router";
  const keys = new Map(mirrorKeys(design, sequence.items, ""));
  const branches = new Map(branchStarts([...before, ...after]));
  const numbered: NumberedStep[] = [];
  for (const mirrored of Map.groupBy(steps, ({ call }) => keys.get(call)).values()) {
    // A database's calls to its own replicas have no connection.
    const calls = mirrored
      .flatMap(({ copies }) => copies)
      .filter(({ edge, caller }) => design.edges.get(edge)?.source === caller);
    const edges = unique(calls.map(({ edge }) => edge));
    const label = calls.map(labelOf).find(Boolean);
    const onlyForwards = mirrored.every(isForwarded) && edges.length === 1 && !label;
    if (edges.length === 0 || onlyForwards) continue;
    // A choice between copies is within one step.
    const [branch, ...others] = unique(mirrored.map((step) => branches.get(step)));
    numbered.push({
      number: numbered.length + 1,
      edges,
      text: describeStepEdges(design, edges, label),
      keys: mirrored.map(({ key }) => key),
      branch: others.length === 0 ? branch : undefined,
    });
  }
  return numbered;
}

function branchStarts(items: readonly StepItem[]): readonly (readonly [Step | undefined, string])[] {
  return items.flatMap((item) => {
    if (item.type === "step") return branchStarts(item.items);
    return item.branches.flatMap((branch, index) => {
      const inner = branchStarts(branch.items);
      return item.type === "parallel" ? inner : [...inner, [allSteps(branch.items)[0], index === 0 ? "Either" : "Or"]];
    });
  });
}

/**
 * Gives the same key to the matching calls of a component's copies. The sequence view merges copies only if all of their
 * calls match, but a diagram often draws a call, such as monitoring, in only one zone.
 */
function mirrorKeys(
  design: Design,
  items: readonly SequenceItem[],
  path: string,
): readonly (readonly [SequenceCall, string])[] {
  const counts = new Map<string, number>();
  return items.flatMap((item) => {
    const type = item.type === "call" ? `${design.nodes.get(item.target)?.kind} ${item.operation}` : item.type;
    addTo(counts, type, 1);
    const key = `${path}/${type} ${counts.get(type)}`;
    if (item.type === "call") return [[item, key] as const, ...mirrorKeys(design, item.items, key)];
    return item.branches.flatMap((branch, index) =>
      mirrorKeys(design, branch.items, item.areCopies ? key : `${key} ${index}`),
    );
  });
}
