import { catalog } from "#library/catalog.ts";
import {
  allSteps,
  isAsyncStep,
  type Step,
  type StepGroup,
  type StepItem,
  sequenceSteps,
  syncItems,
  targetsOf,
} from "#src/analysis/metrics/steps/sequence-steps.ts";
import { callLabel, routeLabel } from "#src/analysis/metrics/text/call-label.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { isOverloadedNow } from "#src/core/results/loads-report.ts";
import { sum, sumBy, unique } from "#src/core/util/collections.ts";
import { formatPercent, toSingleLine } from "#src/core/util/format.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { hasStepNumbers, showsSteps } from "../drawn-steps.ts";
import { type NumberedStep, numberedSteps, numberOfStep, stepsOfSequence } from "../numbered-steps.ts";
import { type ChipContent, conditionChips, isOnce, participantName } from "./row-text.ts";
import type { SequenceOptions } from "./sequence-layout.ts";

/** A row before it has a position. */
export interface RowContent {
  readonly step: Step;
  readonly hops: readonly Step[];
  readonly parentKey: string | null;
  readonly number: string;
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly label: string;
  /** Chips for the caller's side of the arrow. */
  readonly conditions: readonly ChipContent[];
  /** Chips for the target's side. */
  readonly details: readonly ChipContent[];
  readonly isAfterResponse: boolean;
  readonly startMs: number;
  readonly addedMs: number;
  /** The time of one call, including the calls that the row folds. */
  readonly eachMs: number | null;
}

/** Row indexes. `end` is exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface FrameContent extends Span {
  readonly type: StepGroup["type"];
  readonly branches: readonly (Span & { readonly title: string })[];
}

export interface RowList {
  readonly rows: readonly RowContent[];
  /** Inner frames come first. */
  readonly frames: readonly FrameContent[];
  /** Each starts with a call, and contains the calls that its target makes. */
  readonly activations: readonly Span[];
}

type NumberOf = (step: Step) => string | undefined;

interface Scope {
  readonly depth: number;
  readonly parentKey: string | null;
  readonly isAfterResponse: boolean;
  /** True within an expanded "via" chip. */
  readonly isUnfolded?: boolean;
}

/** Returns a sequence's steps if the diagram has the same numbers, or else null. */
function stepsOnDiagram(design: Design, sequence: JourneySequence): readonly NumberedStep[] | null {
  if (!hasStepNumbers(design, catalog)) return null;
  const steps = design.journeys.has(sequence.journey)
    ? numberedSteps(design, catalog, sequence.journey)
    : stepsOfSequence(design, catalog, sequence);
  return showsSteps(design, catalog, steps) ? steps : null;
}

/** Flattens a sequence into its visible rows. */
export function listRows(design: Design, sequence: JourneySequence, options: SequenceOptions): RowList {
  const { before, after, numbers } = sequenceSteps(sequence);
  const steps = allSteps([...before, ...after]);
  const drawn = stepsOnDiagram(design, sequence);
  const numberOf: NumberOf = ({ key }) => (drawn === null ? numbers.get(key) : numberOfStep(drawn, key));
  const rows: RowContent[] = [];
  const frames: FrameContent[] = [];
  const activations: Span[] = [];
  const toggleOf = (toggle: string) => ({ toggle, isExpanded: options.expanded?.has(toggle) === true });
  const ownerOf = ({ key }: Step) => steps.find((each) => each.key === key.slice(0, key.lastIndexOf("/")));

  const addItems = (items: readonly StepItem[], scope: Scope, startMs: number): void => {
    let elapsedMs = startMs;
    for (const item of items) {
      if (item.type === "step") addStep(item, scope, elapsedMs);
      else addGroup(item, scope, elapsedMs);
      elapsedMs += addedMsOf([item]);
    }
  };

  const addGroup = ({ type, branches }: StepGroup, scope: Scope, startMs: number): void => {
    const start = rows.length;
    let elapsedMs = startMs;
    const spans = branches.map(({ share, items }, index) => {
      const first = rows.length;
      addItems(items, scope, type === "parallel" ? startMs : elapsedMs);
      elapsedMs += addedMsOf(items);
      const percentage = options.showMetrics ? ` (${formatPercent(share, { digits: 2 })})` : "";
      const titles = type === "parallel" ? ["In parallel", ""] : [`Either${percentage}`, `Or${percentage}`];
      return { start: first, end: rows.length, title: titles[Math.min(index, 1)] ?? "" };
    });
    frames.push({ type, start, end: rows.length, branches: spans });
  };

  const addStep = (step: Step, { depth, parentKey, isAfterResponse, isUnfolded }: Scope, startMs: number): void => {
    const path = passThroughSteps(design, step);
    const [via, calls] = [toggleOf(`via ${step.key}`), toggleOf(`calls ${step.key}`)];
    const hops = isUnfolded || via.isExpanded ? [step] : path;
    const last = hops.at(-1) ?? step;
    const isAsyncRoot = isAfterResponse && parentKey === null;
    const isTooDeep =
      depth >= (options.maxDepth ?? Number.POSITIVE_INFINITY) && !options.visibleKey?.startsWith(`${step.key}/`);
    const canFold = isTooDeep || (isAsyncRoot && options.showAsyncCalls !== true);
    const callCount = canFold ? allSteps(last.items).length : 0;
    const isFolded = callCount > 0 && !calls.isExpanded && !via.isExpanded;
    const names = path.slice(0, -1).map((hop) => participantName(design, targetsOf(hop)));
    const owner = ownerOf(step);
    const start = rows.length;

    const addedMs = sumBy(isFolded ? allSteps([step]) : hops, (hop) => hop.addedMs);
    const eachMs = isFolded ? durationOf(step) : sumBy(hops, ownMsOf);
    rows.push({
      step,
      hops,
      parentKey: parentKey ?? rows.find((row) => row.hops.at(-1) === owner)?.step.key ?? null,
      number: unique([step, last].map(numberOf)).join("–"),
      from: owner === undefined ? [step.call.caller] : targetsOf(owner),
      to: targetsOf(last),
      label: toSingleLine(labelOf(design, sequence, hops, last)),
      conditions: [
        // Async work is drawn apart from its cause, which not every request may reach.
        ...(isAsyncRoot && owner !== undefined && !isOnce(owner.visits)
          ? [{ text: `after step ${numberOf(owner)}` }]
          : []),
        ...conditionChips(design, sequence.journey, hops, options),
      ],
      details: [
        ...(names.length === 0 || isUnfolded ? [] : [{ text: `via ${names.join(", ")}`, ...via }]),
        ...overloadChips(design, hops, options),
        ...[
          describeSpread(design, hops.findLast(({ spread }) => spread !== undefined) ?? last, options),
          describeOmission(last, steps, numberOf),
        ].flatMap((text) => (text ? { text } : [])),
        ...(callCount === 0 || via.isExpanded ? [] : [{ text: formatQuantity(callCount, "nested call"), ...calls }]),
      ],
      isAfterResponse,
      startMs,
      addedMs,
      eachMs: finiteOrNull(eachMs),
    });
    const scope = { depth: depth + 1, parentKey: step.key, isAfterResponse, isUnfolded: hops.length < path.length };
    if (!isFolded) addItems(last.items, scope, startMs + addedMs);
    // The target is active until it has made its last call. It doesn't wait for the async work that follows.
    const awaited = allSteps(syncItems(last.items)).map(({ key }) => key);
    const end = rows.findLastIndex((row) => row.parentKey === step.key || awaited.includes(row.step.key)) + 1;
    if (end > start + 1) activations.push({ start, end });
  };

  const { source, sourceMs = 0 } = sequence;
  if (options.showMetrics && sourceMs > 0) rows.push(sourceRow(source, sourceMs));
  addItems(before, { depth: 1, parentKey: null, isAfterResponse: false }, sourceMs);
  addItems(after, { depth: 1, parentKey: null, isAfterResponse: true }, 0);
  return { rows, frames, activations };
}

/** Shows the source's own time as a call to itself, which has no connection. */
function sourceRow(source: string, ms: number): RowContent {
  const latency = { addedMs: ms, eachMs: ms };
  const once = { mode: "sync", operation: "read", condition: "always", calls: 1, visits: 1, items: [] } as const;
  const call = { type: "call", edge: "", caller: source, target: source, callIndex: null, latency, ...once } as const;
  const step: Step = { type: "step", key: "source", call, copies: [call], share: 1, visits: 1, addedMs: ms, items: [] };
  const text = { number: "0", label: "Process", conditions: [], details: [] };
  const position = { parentKey: null, from: [source], to: [source], isAfterResponse: false, startMs: 0 };
  return { step, hops: [step], ...text, ...position, ...latency };
}

const addedMsOf = (items: readonly StepItem[]): number => sumBy(allSteps(items), ({ addedMs }) => addedMs);
const ownMsOf = ({ call }: Step): number => call.latency?.eachMs ?? Number.POSITIVE_INFINITY;

/** The mean time of one call with everything that it waits for. Parallel calls count as their slowest branch. */
function durationOf(step: Step): number {
  const timeOf = (item: StepItem): number => {
    if (item.type === "step") {
      const visits = item.visits / (item.spread === "parallel" ? targetsOf(item).length : 1);
      return isAsyncStep(item) || visits === 0 ? 0 : (visits / step.visits) * durationOf(item);
    }
    const times = item.branches.map(({ items }) => sumBy(items, timeOf));
    return item.type === "parallel" ? Math.max(...times) : sum(times);
  };
  return ownMsOf(step) + sumBy(step.items, timeOf);
}

/** Follows a call through the routers and proxies that only forward it. */
function passThroughSteps(design: Design, step: Step): readonly Step[] {
  const kind = kindOfNode(design, catalog, step.call.target);
  const isProxy = kind?.role === "router" || (kind?.role === "cache" && kind.category === "traffic");
  const [next, ...others] = step.items;
  if (!isProxy || next?.type !== "step" || others.length > 0) return [step];
  const isForwarded = next.call.condition === "always" && isOnce(next.call.calls * next.share) && !isAsyncStep(next);
  return isForwarded ? [step, ...passThroughSteps(design, next)] : [step];
}

function labelOf(
  design: Design,
  { journey, source, items }: JourneySequence,
  hops: readonly Step[],
  last: Step,
): string {
  const caller = hops[0]?.call.caller ?? source;
  const labels = [
    ...hops.map(({ call }) => routeLabel(design, journey, call)),
    ...hops.map(({ call }) => design.edges.get(call.edge)?.name).reverse(),
    items.length === 1 && items[0] === hops[0]?.call ? journeyLabel(design, journey) : "",
  ];
  return labels.find(Boolean) ?? callLabel(design, journey, { ...last.call, caller, callIndex: null });
}

function overloadChips(
  design: Design,
  hops: readonly Step[],
  { showMetrics, nodes = [] }: SequenceOptions,
): readonly ChipContent[] {
  const targets = showMetrics ? hops.flatMap(targetsOf) : [];
  const node = nodes.find((each) => isOverloadedNow(each) && targets.includes(ownerId(each.id)));
  if (node === undefined) return [];
  const text = targets.length === 1 ? "overloaded" : `overloaded: ${participantName(design, [ownerId(node.id)])}`;
  return [{ text, isOverload: true }];
}

/** A copy with this fraction of the requests is the main one, as with a standby region or a canary. */
const mainCopyFraction = 0.75;

function describeSpread(design: Design, step: Step, { showMetrics }: SequenceOptions): string {
  const count = targetsOf(step).length;
  if (count === 1 || step.spread === undefined) return "";
  if (step.spread === "parallel") return `all ${count} in parallel`;
  const main = step.copies.find(({ visits }) => visits > mainCopyFraction * step.visits);
  if (main === undefined || !showMetrics) return `1 of ${count}`;
  return `${formatPercent(main.visits / step.visits)} to ${participantName(design, [main.target])}`;
}

function describeOmission({ call }: Step, steps: readonly Step[], numberOf: NumberOf): string {
  if (call.omitted === undefined) return "";
  const shown = steps.filter((step) => step.call.items.length > 0 && targetsOf(step).includes(call.target));
  const first = shown.find((step) => step.call.operation === call.operation) ?? shown[0];
  if (call.omitted === "limit" || first === undefined) return "more calls not shown";
  return `${call.omitted === "loop" ? "loops back to" : "continues as in"} step ${numberOf(first)}`;
}
