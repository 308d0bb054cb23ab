import type { Settings } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { addTo } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { SourceLocation } from "../../import/imported-graph.ts";
import { type Chart, checkCount, checkDepth } from "./chart.ts";
import { parseLabel } from "./label.ts";
import { kindOf, roleOf } from "./type-hints.ts";

export interface Message {
  readonly source: string;
  readonly target: string;
  readonly label: string;
  readonly at: SourceLocation;
  readonly isDashed: boolean;
  readonly isAsync: boolean;
}

/** All messages from one participant to another. */
interface Call extends Message {
  readonly order: number;
  readonly labels: Set<string>;
  retries: number;
  /** True if a dashed arrow answers the call, in which case a solid arrow in reverse is a callback. */
  hasDashedReply: boolean;
}

/** The number of messages per call in one run of the sequence. */
type Counts = Map<Call, number>;

interface Block {
  readonly keyword: string;
  readonly repeats: number;
  readonly retries: number;
  /** The counts of the finished branches, and of the open one. */
  readonly total: Counts;
  branch: Counts;
  /** In a parallel block, the order of each caller's first call, and the callers in the open branch. */
  readonly orders: Map<string, number>;
  readonly branchCallers: Set<string>;
}

const loopCount =
  /(?:^|\b(?:for|to|x)\s?|[×.])(\d{1,4})$|\b(\d{1,4}) ?(?:[x×]|(?!(?:ms|sec|min|hour|day)s?\b|second|minute)[a-z]{3,})/i;
const maxCallsPerRequest = 10_000;
const maxJoinedLabelLength = 48;

/** Turns the messages of a sequence diagram into connections. Replies and messages to oneself aren't calls. */
export class Sequence {
  readonly #chart: Chart;
  readonly #calls = new Map<string, Call>();
  /** The participant that first called each participant. */
  readonly #callers = new Map<string, string>();
  readonly #parallelCallers = new Set<string>();
  readonly #root = createBlock("", 1, 0);
  readonly #blocks: Block[] = [];

  constructor(chart: Chart) {
    this.#chart = chart;
  }

  /** Opens a block such as `loop`, `par`, or `alt`. */
  open(keyword: string, label: string, at: SourceLocation): void {
    const found = keyword === "loop" ? loopCount.exec(label.slice(0, 200)) : null;
    const count = Math.max(1, Number(found?.[1] ?? found?.[2] ?? 1));
    const isRetry = found !== null && /retr[yi]|attempt/i.test(label);
    if (keyword === "loop" && found === null)
      this.#chart.warn("This loop has no count, so its calls are counted once. Set calls per request later.", at);
    const retries = isRetry ? Math.min(100, /attempt/i.test(label) ? count - 1 : count) : 0;
    checkDepth(this.#blocks.push(createBlock(keyword, isRetry ? 1 : count, retries)), at);
  }

  /** Starts the block's next branch. The alternative with the most messages counts. */
  nextBranch(): void {
    const block = this.#blocks.at(-1);
    if (block === undefined) return;
    for (const [call, count] of block.branch) {
      const before = block.total.get(call) ?? 0;
      block.total.set(call, block.keyword === "par" ? before + count : Math.max(before, count));
    }
    block.branch = new Map();
    block.branchCallers.clear();
  }

  close(): void {
    this.nextBranch();
    const block = this.#blocks.pop();
    for (const [call, count] of block?.total ?? []) this.#count(call, count * (block?.repeats ?? 1));
  }

  add(message: Message): void {
    const { source, target, at } = message;
    if (source === target || this.#isReply(message)) return;
    const key = `${source}\n${target}`;
    // A dashed arrow that answers nothing is a delivery, such as from a queue to its consumer.
    const isAsync = message.isAsync || message.isDashed;
    const known = this.#calls.get(key);
    const call = known ?? {
      ...message,
      isAsync,
      order: this.#nextOrder(source),
      labels: new Set<string>(),
      retries: 0,
      hasDashedReply: false,
    };
    checkCount(this.#calls.set(key, call).size, "connections", at);
    if (!this.#callers.has(target)) this.#callers.set(target, source);
    if (call.labels.size < 5) call.labels.add(parseLabel(message.label));
    // A retry loop applies to the participant that it starts with.
    for (const { retries, branchCallers } of this.#blocks) {
      if (branchCallers.size === 0) call.retries = Math.max(call.retries, retries);
      branchCallers.add(source);
    }
    this.#count(call, 1);
  }

  /** Adds the connections to the chart. */
  finish(): void {
    while (this.#blocks.length > 0) this.close();
    const counts = this.#root.branch;
    const received = new Map<string, number>();
    for (const [{ target }, count] of counts) addTo(received, target, count);
    for (const call of this.#calls.values()) {
      const { source, target, at, isAsync, order, retries } = call;
      const perRequest = (counts.get(call) ?? 1) / (received.get(source) ?? 1);
      const calls = roundToDigits(Math.min(maxCallsPerRequest, perRequest), 3);
      // A router or a broker passes on what it receives.
      const forwards = ["router", "broker"].includes(roleOf(kindOf(this.#chart.nodes.get(source)?.name ?? "")));
      const settings: Settings = {
        ...(isAsync && { mode: "asynchronous" }),
        ...(calls !== 1 && !forwards && { calls }),
        ...(this.#parallelCallers.has(source) && { order }),
        ...(retries > 0 && { retries }),
      };
      const label = joinLabels([...call.labels].filter((text) => text !== ""));
      this.#chart.connect({ source, target, at, label, ...(Object.keys(settings).length > 0 && { settings }) });
    }
  }

  #isReply({ source, target, isDashed, isAsync }: Message): boolean {
    const call = this.#calls.get(`${target}\n${source}`);
    const { name = "", fallbackKind } = this.#chart.nodes.get(target) ?? {};
    // Nothing calls a person.
    if (fallbackKind === "client" && (kindOf(name) ?? "client") === "client") return true;
    if (isAsync || this.#calls.has(`${source}\n${target}`)) return isDashed && !isAsync && call !== undefined;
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
  #nextOrder(caller: string): number {
    const order = this.#calls.size + 1;
    const block = this.#blocks.findLast(({ keyword }) => keyword === "par");
    if (block === undefined || block.branchCallers.has(caller)) return order;
    const shared = block.orders.get(caller);
    if (shared === undefined) block.orders.set(caller, order);
    else this.#parallelCallers.add(caller);
    return shared ?? order;
  }

  #count(call: Call, count: number): void {
    const { branch } = this.#blocks.at(-1) ?? this.#root;
    addTo(branch, call, count);
  }
}

function createBlock(keyword: string, repeats: number, retries: number): Block {
  return {
    keyword,
    repeats,
    retries,
    total: new Map(),
    branch: new Map(),
    orders: new Map(),
    branchCallers: new Set(),
  };
}

function joinLabels(labels: readonly string[]): string {
  const joined = labels.join(", ");
  return joined.length <= maxJoinedLabelLength || labels.length === 1 ? joined : `${labels[0]}, …`;
}
