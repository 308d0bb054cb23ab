import type { JourneySequence, SequenceCall, SequenceItem } from "#src/core/results/journey-sequence.ts";
import { addTo, excluding, sumBy, unique } from "#src/core/util/collections.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";

/** A call, merged with the same call from or to identical copies. */
export interface Step {
  readonly type: "step";
  readonly key: string;
  readonly call: SequenceCall;
  readonly copies: readonly SequenceCall[];
  /** Whether a request goes to one of the copies or to all of them. */
  readonly spread?: StepGroup["type"];
  /** Below 1 if the step is the only alternative that's shown. */
  readonly share: number;
  readonly visits: number;
  readonly addedMs: number;
  readonly items: readonly StepItem[];
}

export interface StepGroup {
  readonly type: "parallel" | "alternatives";
  readonly branches: readonly Branch[];
}

interface Branch {
  readonly share: number;
  readonly items: readonly StepItem[];
}

export type StepItem = Step | StepGroup;

interface SequenceSteps {
  /** The calls that the response waits for. */
  readonly before: readonly StepItem[];
  readonly after: readonly StepItem[];
  /** By step key. The calls within async step 7 are "7.1", "7.2", and so on. */
  readonly numbers: ReadonlyMap<string, string>;
}

/** Merges identical copies, moves async work after the response, and numbers the calls. Latency affects none of it. */
export function sequenceSteps(sequence: JourneySequence): SequenceSteps {
  const items = toSteps(sequence.items, "", new Map());
  const [before, after] = [syncItems(items), asyncItems(items)];
  const numbers = new Map([...allSteps(before), ...topSteps(after)].map(({ key }, index) => [key, `${index + 1}`]));
  for (const step of topSteps(after))
    for (const [index, { key }] of allSteps(step.items).entries())
      numbers.set(key, `${numbers.get(step.key)}.${index + 1}`);
  return { before, after, numbers };
}

/** Returns the number of the first call to each component that the response waits for. */
export function stepNumbersByNode(sequence: JourneySequence): ReadonlyMap<string, string> {
  const { before, numbers } = sequenceSteps(sequence);
  const byNode = new Map<string, string>();
  for (const step of allSteps(before))
    for (const id of targetsOf(step)) if (!byNode.has(id)) byNode.set(id, numbers.get(step.key) ?? "");
  return byNode;
}

export const targetsOf = ({ copies }: Step): string[] => unique(copies.map(({ target }) => target));

function topSteps(items: readonly StepItem[]): readonly Step[] {
  return items.flatMap((item) => (item.type === "step" ? item : item.branches.flatMap((each) => topSteps(each.items))));
}

export function allSteps(items: readonly StepItem[]): readonly Step[] {
  return topSteps(items).flatMap((step) => [step, ...allSteps(step.items)]);
}

function toSteps(items: readonly SequenceItem[], path: string, uses: Map<string, number>): StepItem[] {
  return items.flatMap((item): readonly StepItem[] => {
    if (item.type !== "call") {
      const branches = item.branches.map((each) => ({ ...each, items: toSteps(each.items, path, uses) }));
      return toGroup(item.type, item.areCopies ? mergeBranches(item.type, branches) : branches);
    }
    addTo(uses, item.edge, 1);
    const key = `${path}/${item.edge}#${uses.get(item.edge)}`;
    const amounts = { share: 1, visits: item.visits, addedMs: item.latency?.addedMs ?? 0 };
    const children = toSteps(item.items, key, new Map());
    return [{ type: "step", key, call: item, copies: [item], ...amounts, items: mergeReplication(children) }];
  });
}

/** Turns the replication to several replicas into one step. */
function mergeReplication(items: readonly StepItem[]): readonly StepItem[] {
  const replicas = items.filter((item) => item.type === "step" && item.call.mode === "replication");
  const merged = mergeBranches(
    "parallel",
    replicas.map((step) => ({ share: 1, items: [step] })),
  );
  return [...excluding(items, replicas), ...merged.flatMap((branch) => branch.items)];
}

/** Drops empty branches, and the group itself if only one is left. */
function toGroup(type: StepGroup["type"], all: readonly Branch[]): readonly StepItem[] {
  const branches = all.filter(({ items }) => items.length > 0);
  if (branches.length > 1) return [{ type, branches }];
  return branches.flatMap(({ share, items }) => mapSteps(items, (step) => [{ ...step, share: step.share * share }]));
}

function mapSteps(items: readonly StepItem[], map: (step: Step) => readonly StepItem[]): readonly StepItem[] {
  return items.flatMap((item) => {
    if (item.type === "step") return map(item);
    const branches = item.branches.map((branch) => ({ ...branch, items: mapSteps(branch.items, map) }));
    return toGroup(item.type, branches);
  });
}

export const isAsyncStep = ({ call }: Step): boolean => call.mode === "async" || call.mode === "replication";

export function syncItems(items: readonly StepItem[]): readonly StepItem[] {
  return mapSteps(items, (step) => (isAsyncStep(step) ? [] : [{ ...step, items: syncItems(step.items) }]));
}

/** All async work is concurrent, so only a choice between async calls stays a group. */
function asyncItems(items: readonly StepItem[]): readonly StepItem[] {
  return items.flatMap((item) => {
    const steps = topSteps([item]);
    if (item.type === "alternatives" && steps.every(isAsyncStep)) return [item];
    return steps.flatMap((step) => (isAsyncStep(step) ? step : asyncItems(step.items)));
  });
}

function mergeBranches(type: StepGroup["type"], branches: readonly Branch[]): readonly Branch[] {
  const merged: Branch[] = [];

  for (const branch of branches) {
    const twin = merged.find(({ items }) => areAlike(items, branch.items));
    if (twin === undefined) merged.push(branch);
    else
      merged[merged.indexOf(twin)] = {
        share: type === "parallel" ? 1 : twin.share + branch.share,
        items: mapSteps(mergeItems(twin.items, branch.items), (step) => [{ ...step, spread: type }]),
      };
  }
  return merged;
}

function areAlike(first: readonly StepItem[], second: readonly StepItem[]): boolean {
  const describe = ({ call: { mode, operation, condition, calls } }: Step): string =>
    [mode, operation, condition, calls].join();
  const [steps, others] = [topSteps(first), topSteps(second)];
  if (first.length !== second.length || steps.length !== others.length) return false;
  return steps.every((step, index) => {
    const other = others[index];
    if (other === undefined || describe(step) !== describe(other)) return false;
    return other.call.omitted !== undefined || areAlike(step.items, other.items);
  });
}

function mergeItems(first: readonly StepItem[], second: readonly StepItem[]): readonly StepItem[] {
  const others = [...topSteps(second)];
  return mapSteps(first, (step) => {
    const other = others.shift() ?? step;
    const copies = [...step.copies, ...other.copies];
    const [visits, addedMs] = [step.visits + other.visits, step.addedMs + other.addedMs];
    if (other.call.omitted === undefined)
      return [{ ...step, copies, visits, addedMs, items: mergeItems(step.items, other.items) }];
    // The other step's time includes its omitted calls, so it's spread over this step's calls.
    const totalMs = sumBy(allSteps([step]), (each) => each.addedMs);
    const scale = (each: Step): Step => ({
      ...each,
      visits: ratioOrZero(each.visits * visits, step.visits),
      addedMs: totalMs > 0 ? each.addedMs * (1 + other.addedMs / totalMs) : 0,
      items: mapSteps(each.items, (child) => [scale(child)]),
    });
    return [{ ...scale(step), copies, ...(totalMs === 0 && { addedMs }) }];
  });
}
