import { isAsyncIfDashed } from "#src/analysis/inference/rules/guess-from-labels.ts";
import type { Settings } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { appendTo, definedFields, hasKeys, sumBy, totalsBy, unique } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { type ImportedMessage, maxCallsPerRequest, type SourceLocation } from "../../import/imported-graph.ts";
import { kindOf, roleOf } from "../../import/weigh-clues.ts";
import { type Chart, checkCount, checkDepth } from "./chart.ts";
import { parseLabel } from "./label.ts";
import { type Block, type Branch, type BranchMeaning, readBlock } from "./sequence-blocks.ts";

export interface Message {
  readonly source: string;
  readonly target: string;
  readonly label: string;
  readonly at: SourceLocation;
  readonly isDashed: boolean;
  readonly isAsync: boolean;
  readonly operation?: "read" | "write";
  readonly isReplication?: true;
}

/** A message that isn't a reply. */
interface Call extends Message {
  /** The enclosing branches, outermost first. */
  readonly path: readonly Branch[];
  /** The branches in which this is the first call. */
  readonly opens: readonly Branch[];
  readonly parent: number | null;
  readonly order: number;
  omitsCalls?: true;
}

const maxJoinedLabelLength = 48;

/** Turns a sequence diagram into connections and an ordered list of calls. Replies and messages to oneself aren't calls. */
export class Sequence {
  /** Set if Plimsoll wrote the diagram. */
  exportedOperation: "read" | "write" | undefined;
  readonly #chart: Chart;
  readonly #calls: Call[] = [];
  /** By source and target. After a dashed reply, a solid arrow in reverse is a callback. */
  readonly #pairs = new Map<string, { readonly isAsync: boolean; hasDashedReply: boolean }>();
  /** The participant that first called each participant. */
  readonly #callers = new Map<string, string>();
  /** The indices of the calls to each participant that haven't ended. */
  readonly #received = new Map<string, number[]>();
  readonly #parallelOrders = new Set<number>();
  readonly #open: { branch: Branch; readonly at: SourceLocation }[] = [];
  readonly #meanings = new Map<Branch | undefined, BranchMeaning>();

  constructor(chart: Chart) {
    this.#chart = chart;
  }

  /** Opens a block such as `loop`, `par`, or `alt`. */
  open(keyword: string, label: string, at: SourceLocation): void {
    checkDepth(this.#open.push({ branch: addBranch({ keyword, branches: [], orders: new Map() }, label), at }), at);
  }

  nextBranch(label: string): void {
    const open = this.#open.at(-1);
    if (open !== undefined) open.branch = addBranch(open.branch.block, label);
  }

  close(): void {
    const open = this.#open.pop();
    if (open === undefined) return;
    for (const [index, meaning] of readBlock(open.branch.block).entries()) {
      this.#meanings.set(open.branch.block.branches[index], meaning);
      if (meaning.warning !== undefined) this.#chart.warn(meaning.warning, open.at);
    }
  }

  add(message: Message): void {
    const { source, target, at } = message;
    if (source === target || (this.exportedOperation === undefined ? this.#isReply(message) : message.isDashed)) return;
    // A dashed arrow that answers nothing is a delivery, such as from a queue to its consumer.
    const pair = this.#pairs.getOrInsertComputed(`${source}\n${target}`, () => ({
      isAsync: message.isAsync || (message.isDashed && isAsyncIfDashed(message.label)),
      hasDashedReply: false,
    }));
    checkCount(this.#calls.length + 1, "messages", at);
    const path = this.#open.map(({ branch }) => branch);
    appendTo(this.#received, target, this.#calls.length);
    this.#calls.push({
      ...message,
      label: parseLabel(message.label),
      isAsync: message.isDashed ? pair.isAsync : message.isAsync,
      path,
      opens: path.filter(({ callers }) => callers.size === 0),
      parent: this.#received.get(source)?.at(-1) ?? null,
      order: this.#nextOrder(source, path),
    });
    this.#callers.getOrInsertComputed(target, () => source);
    for (const { callers } of path) callers.add(source);
  }

  /** Records that the target of the last call makes calls that the diagram doesn't show there. */
  omitCalls(): void {
    const call = this.#calls.at(-1);
    if (call !== undefined) call.omitsCalls = true;
  }

  /** Ends a participant's last request, so that its next messages belong to the one before. */
  deactivate(participant: string): void {
    this.#received.get(participant)?.pop();
  }

  /** Adds the calls to the chart. */
  finish(): void {
    while (this.#open.length > 0) this.close();
    if (this.#calls.length === 0) return;
    const { exportedOperation } = this;
    const messages = this.#calls.map((call) => this.#toMessage(call));
    this.#chart.sequence = { messages, ...definedFields({ exportedOperation }) };
    const received = totalsBy(
      messages,
      ({ target }) => target,
      ({ runs, omitsCalls }) => (omitsCalls ? 0 : runs),
    );
    const parallelCallers = new Set(messages.flatMap(({ source, parallel }) => (parallel === undefined ? [] : source)));
    for (const ofPair of Map.groupBy(this.#calls, ({ source, target }) => `${source}\n${target}`).values())
      for (const calls of Map.groupBy(ofPair, ({ isAsync }) => isAsync).values()) {
        const [first] = calls;
        if (first === undefined) continue;
        const { source, target, at, isAsync, isReplication, order } = first;
        const perRequest = sumBy(calls, (call) => this.#runsOf(call)) / (received.get(source) || 1);
        const count = roundToDigits(Math.min(maxCallsPerRequest, perRequest), 3);
        const { name = "", kind = kindOf(name) } = this.#chart.nodes.get(source) ?? {};
        // A router or a broker passes on what it receives.
        const forwards = isReplication || ["router", "broker"].includes(roleOf(kind));
        // A retry loop applies to the call that it starts with.
        const retries = Math.max(
          0,
          ...calls.flatMap(({ opens }) => opens.flatMap((branch) => this.#meanings.get(branch)?.retries ?? [])),
        );
        const mode = isReplication ? "replication" : isAsync ? "asynchronous" : "synchronous";
        const totals: Settings = {
          ...(count !== 1 && !forwards && { calls: count }),
          ...(parallelCallers.has(source) && { order }),
        };
        const settings: Settings = {
          ...((isAsync || exportedOperation !== undefined) && { mode }),
          ...(retries > 0 && { retries }),
          ...(calls.every((call) => this.#conditionOf(call) === "fallback") && { condition: "fallback" }),
        };
        const labels = exportedOperation === undefined ? unique(calls.map(({ label }) => label).filter(Boolean)) : [];
        // Two connections between the same components need different labels.
        const label = joinLabels(labels.slice(0, 5)) || (calls.length < ofPair.length ? mode : "");
        this.#chart.connect({
          source,
          target,
          at,
          label,
          totals,
          ...(hasKeys(settings) && { settings }),
        });
      }
  }

  #toMessage(call: Call): ImportedMessage {
    const { source, target, label, isAsync, parent, operation, omitsCalls, order } = call;
    const condition = this.#conditionOf(call);
    return {
      ...{ source, target, label, isAsync, parent, runs: this.#runsOf(call) },
      ...definedFields({ operation, omitsCalls, condition: condition === "fallback" ? undefined : condition }),
      ...(this.#parallelOrders.has(order) && { parallel: order }),
    };
  }

  #runsOf({ path }: Call): number {
    return Math.min(
      Number.MAX_SAFE_INTEGER,
      path.reduce((runs, branch) => runs * (this.#meanings.get(branch)?.runs ?? 1), 1),
    );
  }

  /** A block's condition applies only to the participants that got their request before the block. */
  #conditionOf({ path, parent }: Call): BranchMeaning["condition"] {
    const outer = this.#calls[parent ?? -1]?.path ?? [];
    return path
      .map((branch, depth) => (outer[depth] === branch ? undefined : this.#meanings.get(branch)?.condition))
      .findLast(Boolean);
  }

  #isReply({ source, target, isDashed, isAsync }: Message): boolean {
    const call = this.#pairs.get(`${target}\n${source}`);
    const { name = "", fallbackKind } = this.#chart.nodes.get(target) ?? {};
    // Nothing calls a person.
    if (fallbackKind === "client" && (kindOf(name) ?? "client") === "client") return true;
    if (isAsync || this.#pairs.has(`${source}\n${target}`)) return isDashed && !isAsync && call !== undefined;
    if (call !== undefined) {
      call.hasDashedReply ||= isDashed;
      return isDashed || !(call.hasDashedReply || call.isAsync);
    }
    // A reply can skip the participants in between.
    let caller = isDashed ? this.#callers.get(source) : undefined;
    for (let hops = 0; caller !== undefined && caller !== target && hops < limits.depth; hops += 1)
      caller = this.#callers.get(caller);
    return caller === target;
  }

  /** A caller's first call in each branch of a parallel block gets the same order. */
  #nextOrder(caller: string, path: readonly Branch[]): number {
    const order = this.#calls.length + 1;
    const outer = this.#calls[this.#received.get(caller)?.at(-1) ?? -1]?.path ?? [];
    const blocks = path
      .filter(
        (branch, depth) => branch.block.keyword === "par" && !branch.callers.has(caller) && outer[depth] !== branch,
      )
      .map(({ block }) => block);
    const shared = blocks.map(({ orders }) => orders.get(caller)).find((each) => each !== undefined);
    for (const { orders } of blocks) orders.set(caller, shared ?? order);
    if (shared !== undefined) this.#parallelOrders.add(shared);
    return shared ?? order;
  }
}

function addBranch(block: Block, label: string): Branch {
  const branch = { block, label: label.slice(0, 200), callers: new Set<string>() };
  block.branches.push(branch);
  return branch;
}

function joinLabels(labels: readonly string[]): string {
  const joined = labels.join(", ");
  return joined.length <= maxJoinedLabelLength || labels.length === 1 ? joined : `${labels[0]}, …`;
}
