import { catalog, kindDirectory } from "#library/catalog.ts";
import { compileDesign } from "#src/core/compile/compile-design.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { limits } from "#src/core/design/limits.ts";
import { nodeName, recordName } from "#src/core/design/names.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { tokenize } from "#src/core/inference/tokens.ts";
import { hasTrait } from "#src/core/inference/traits/traits.ts";
import { definedFields, indexById, sumBy } from "#src/core/util/collections.ts";
import type { Hop } from "./connect-hops.ts";
import type { Draft } from "./design-draft.ts";
import { leadingOperation, reachedNodes, withUnusedAsyncCalls } from "./implied-calls.ts";
import { listBlockCalls } from "./list-block-calls.ts";
import { journeysNamed, similarJourneyName } from "./parse-journey-header.ts";
import type { ParsedJourney, ParsedNode, ParsedRate, ParsedText, ParseWarning, TextError } from "./parsed-text.ts";
import { withoutUsers } from "./plan-rates.ts";
import { withSlos } from "./plan-slos.ts";

/** Applies a text's journey blocks. The constructor adds the journeys, and `finish` adds their routes. */
export class JourneyPlanner {
  readonly #parsed: ParsedText;
  readonly #ids: readonly string[];
  readonly #draft: Draft;
  readonly #warn: (warning: ParseWarning) => void;
  /** The blocks by journey ID. */
  readonly #blocks = new Map<string, ParsedJourney>();

  /** @param ids the node ID of each parsed component */
  constructor(parsed: ParsedText, ids: readonly string[], draft: Draft, warn: (warning: ParseWarning) => void) {
    this.#parsed = parsed;
    this.#ids = ids;
    this.#draft = draft;
    this.#warn = warn;
    for (const block of parsed.journeys ?? []) this.#add(block);
  }

  get journeys(): readonly Journey[] {
    return [...this.#blocks.keys()].flatMap((id) => this.#draft.journeys.get(id) ?? []);
  }

  #add(block: ParsedJourney): void {
    const draft = this.#draft;
    const { at, ratePerSecond, users, thinkTimeMs, sourceIndex } = block;
    const name = block.name.slice(0, limits.labelLength) || "Journey";
    const existing = journeysNamed(draft.before, name).find(({ id }) => !this.#blocks.has(id));
    const source = draft.nodes.get(this.#ids[sourceIndex ?? -1] ?? existing?.source ?? "");
    const similar = existing === undefined ? similarJourneyName(draft.before, name) : null;
    if (similar !== null) {
      const text = `“${name}” is a new journey. To change “${similar}”, use that name.`;
      this.#warn({ at, text, isNote: source !== undefined });
    }
    if (source === undefined || kindDirectory.isContainer(source.kind)) {
      this.#warn({ at, text: `${name} has no source, so it's ignored. Start its block with a component.` });
      return;
    }
    let journey: Journey = existing ?? { id: draft.newId(name, "journey"), name, source: source.id };
    const operation = block.operation ?? (existing ? (existing.operation ?? "read") : guessOperation(journey));
    if (block.operation === undefined && existing === undefined)
      this.#warn({
        at,
        text: `${name} is assumed to be ${operation}s. Write “reads” or “writes” before its rate.`,
        isNote: true,
      });
    if (sourceIndex !== undefined) journey = omit(journey, "route");
    const hasLoad = (ratePerSecond ?? users) !== undefined;
    if (hasLoad && journey.ratePerSecond !== ratePerSecond) journey = omit(journey, "ranges");
    const { ratePerSecond: _rate, arrivals: _arrivals, quota: _quota, ...withoutRate } = journey;
    draft.journeys.set(journey.id, {
      ...(!hasLoad ? journey : users === undefined ? withoutUsers(journey) : withoutRate),
      ...definedFields({ ratePerSecond, users, thinkTimeMs }),
      source: source.id,
      operation,
      guessed: {},
    });
    this.#blocks.set(journey.id, block);
  }

  /** Returns the rates typed after a component's name that no block covers. The others would count requests twice. */
  uncoveredRates(id: string, { at, rates = [] }: ParsedNode): readonly ParsedRate[] {
    return rates.filter(({ operation, perSecond, isTotal }) => {
      const covering = this.journeys.filter((each) => each.source === id && (isTotal || each.operation === operation));
      const total = sumBy(covering, ({ ratePerSecond = 0 }) => ratePerSecond);
      if (covering.length > 0 && Math.abs(total - perSecond) > 1e-9 * perSecond)
        this.#warn({ at, text: "This rate is ignored, because journey blocks give this component a different total." });
      return covering.length === 0;
    });
  }

  /** Sets the SLOs and routes, once all connections exist. Returns the first error, or null. */
  finish(hops: readonly Hop[]): TextError | null {
    if (this.#blocks.size === 0) return null;
    const [draft, warn] = [this.#draft, this.#warn];
    const design = inferTraffic(draft.design);
    const planned = [...this.#blocks].flatMap(([id, block]) => {
      const journey = draft.journeys.get(id);
      if (journey === undefined) return [];
      const exactCallers = new Set(block.exactCallers.flatMap((index) => this.#ids[index] ?? []));
      const own = hops.filter(({ arrow }) => this.#parsed.journeys?.[arrow.journey?.index ?? -1] === block);
      const lists = listBlockCalls({ design, journey, exactCallers, warn }, own);
      const route = [...lists].map(([caller, calls]) => ({ caller, calls: calls.map(({ at: _, ...call }) => call) }));
      const routed = { ...withSlos(journey, block.slos, block.at, warn), ...(route.length > 0 && { route }) };
      draft.journeys.set(id, routed);
      return [{ journey: routed, block, lists, exactCallers }];
    });
    const written = inferTraffic(draft.design);
    for (const each of planned.filter(({ block }) => block.sourceIndex !== undefined)) {
      const route = each.journey.route?.map((entry) =>
        each.exactCallers.has(entry.caller) ? entry : withUnusedAsyncCalls(written, each.journey, entry),
      );
      each.journey = { ...each.journey, ...definedFields({ route }) };
    }
    // `written` can share the draft's journeys, so store them only after each one has its calls.
    for (const { journey } of planned) draft.journeys.set(journey.id, journey);
    const inferred = inferTraffic(draft.design);
    for (const { journey, block, lists } of planned) {
      const reached = reachedNodes(inferred, journey);
      const caller = [...lists.keys()].find((id) => !reached.has(id));
      if (caller === undefined) continue;
      const name = nodeName(inferred, caller);
      const mention = this.#parsed.nodes[this.#ids.indexOf(caller, block.sourceIndex)];
      const message = `${recordName(journey)} never reaches ${name}.`;
      return { code: "not-allowed", at: (mention ?? block).at, message, expected: `a call to ${name} in this block` };
    }
    for (const { problem, journey, entry, call } of routeProblems(inferred, this.journeys)) {
      const at = [...(planned[journey]?.lists.values() ?? [])][entry]?.[call]?.at;
      const { code, message, expected } = problem;
      if (at !== undefined) return { at, code, message, expected: code === "unbounded-call-loop" ? loopFix : expected };
    }
    return null;
  }
}

const loopFix = "no arrow for a response. For a real loop, add a percentage or “ends loop” to the call";

/** The typed journeys come first, because only the first endless route gets an error. */
function routeProblems(design: Design, typed: readonly Journey[]) {
  // Inference ends every loop with a guess, but a loop that a block closes is more likely a mistake.
  const edges = [...design.edges.values()].map((edge) =>
    isGuessed(edge, "endsLoop") ? { ...edge, settings: { ...edge.settings, endsLoop: false } } : edge,
  );
  const journeys = indexById([...typed, ...design.journeys.values()]);
  const compiled = compileDesign({ ...design, journeys, edges: indexById(edges) }, catalog);
  return (compiled.ok ? [] : compiled.problem).flatMap((problem) => {
    const found = /^\$\.journeys\[(\d+)\]\.route\[(\d+)\]\.calls\[(\d+)\]/.exec(problem.path);
    if (found === null) return [];
    const [, journey = 0, entry = 0, call = 0] = found.map(Number);
    return [{ problem, journey, entry, call }];
  });
}

const writeVerbs = tokenize("add cancel edit place publish remove send");

/** Only the first word counts, so "Order food" writes and "Track order" reads. */
export function guessOperation(journey: Journey): "read" | "write" {
  const [name = ""] = tokenize(journey.name ?? "");
  const isWrite = writeVerbs.has(name) || hasTrait({ ...journey, name }, "confirmedWrites");
  return leadingOperation(name) ?? (isWrite ? "write" : "read");
}
