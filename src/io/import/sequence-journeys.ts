import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/analysis/compile/trace-routing.ts";
import { withSideCalls } from "#src/analysis/editing/journeys/implied-calls.ts";
import { keepJourneyCalls } from "#src/analysis/editing/journeys/keep-journey-calls.ts";
import { passageOf } from "#src/analysis/editing/journeys/route-paths.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { roleOf } from "#src/analysis/inference/sketch.ts";
import { passThroughPath, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import { callsToward } from "#src/analysis/paths/route-through.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, Journey } from "#src/core/design/document.ts";
import { toIdSlug } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { nodeName } from "#src/core/design/names.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { listedCalls, type RouteCall } from "#src/core/design/route.ts";
import { directCalls, sequenceCalls } from "#src/core/results/journey-sequence.ts";
import { findById, idsOf, sumBy, unique } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { edgesToReplica } from "../text-syntax/connect-hops.ts";
import type { Draft } from "../text-syntax/design-draft.ts";
import { toLabel } from "./build-nodes.ts";
import type { ImportedSequence } from "./imported-graph.ts";
import { type Operation, operationOfText } from "./operation-verbs.ts";
import { type Request, type SentMessage, sequenceRoute } from "./sequence-route.ts";

interface SequenceContext {
  /** The design without the diagram's components and connections. */
  readonly before: Design;
  /** Returns a participant's node ID, unless the import left it out. */
  idOf(key: string): string | undefined;
  warn(message: string): void;
  /** The journeys' operation, if the user gave one. */
  readonly operation?: Operation | undefined;
  /** Returns the journey to store. By default, the diagram's route replaces an existing one. */
  merge?(journey: Journey): Journey;
}

interface Cause {
  readonly start: Request;
  readonly request: Request;
  /** Converts the diagram's counts, if the request's target shares its traffic with copies. */
  readonly scale?: number;
}

const maxJourneys = 10;

/**
 * Adds a journey with no rate for the diagram's first sender, each other client, and each async callback. If the design
 * has the journey from an earlier import, only its route changes. Returns the journeys that it adds or changes.
 */
export function addSequenceJourneys(
  draft: Draft,
  sequence: ImportedSequence | undefined,
  context: SequenceContext,
): readonly Journey[] {
  if (sequence === undefined) return [];
  const changed: Journey[] = [];
  const isExact = sequence.exportedOperation !== undefined;
  const newEdges = (): readonly DesignEdge[] =>
    [...draft.edges.values()].filter(({ id }) => !context.before.edges.has(id));
  if (isExact) for (const edge of newEdges()) draft.edges.set(edge.id, omit(edge, "guessed"));
  if (isExact) keepReadsAtPrimaries(draft, sequence, context);
  const design = inferTraffic(draft.design);
  const flows = [...splitByStart(design, sequence, context)].slice(
    0,
    Math.min(maxJourneys, limits.journeys - draft.journeys.size),
  );
  const drawnIds = new Set(flows.flatMap(([, messages]) => messages.map(({ edge }) => edge.id)));
  const senders = new Set(flows.flatMap(([, messages]) => messages.map(({ source }) => source)));
  for (const [index, [start, messages]] of flows.entries()) {
    const { target: source, operation } = start;
    const name = toLabel((index === 0 && sequence.title) || messages[0]?.label || nodeName(design, source));
    const entries = sequenceRoute(design, start, messages, isExact);
    // These components make calls only in other journeys. An export shows every call, but a sketch can stop early.
    const idle = unique(messages.flatMap(({ target, omitsCalls }) => (omitsCalls ? [] : target))).filter(
      (id) =>
        (isExact || senders.has(id)) &&
        routableEdges(design, id).length > 0 &&
        entries.every(({ caller }) => caller !== id),
    );
    const existing = [...draft.journeys.values()].find(
      (journey) => journey.source === source && (journey.name === name || journey.id === toIdSlug(name)),
    );
    const base = existing ?? { id: draft.newId(name, "journey"), name, source };
    const unrouted: Journey = { ...omit(omit<Journey, "guessed">(base, "guessed"), "route"), operation };
    const defaults = { ...design, journeys: new Map([...design.journeys, [base.id, unrouted]]) };
    const route = [
      ...entries.map(({ caller, calls }) => {
        const isAllowed = (call: RouteCall): boolean => calls.includes(call) || !(isExact || drawnIds.has(call.edge));
        return { caller, calls: withSideCalls(defaults, base.id, { caller, calls }).filter(isAllowed) };
      }),
      ...idle.map((caller) => ({ caller, calls: [] })),
    ];
    const journey: Journey = { ...unrouted, route };
    if (sameJson(existing?.route, route) || !checkRoute(design, journey, sequence, context)) continue;
    changed.push(journey);
    draft.journeys.set(journey.id, context.merge?.(journey) ?? journey);
    if (context.before.journeys.size === (existing === undefined ? 0 : 1)) continue;
    // The design's other journeys must not start to use the new connections, unless they have no others.
    if (
      callsFrom(context.before, source).length === 0 &&
      !messages.some(({ target }) => context.before.nodes.has(target))
    )
      continue;
    const listed = new Set(route.flatMap(({ calls }) => calls.map(({ edge }) => edge)));
    for (const edge of newEdges())
      if (listed.has(edge.id) && context.before.nodes.has(edge.source))
        draft.edges.set(edge.id, { ...edge, settings: { ...edge.settings, calls: {} } });
  }
  keepOtherJourneys(draft, context.before, changed);
  return changed;
}

/** An export draws a read to the copy that serves it, so a new primary must not pass its reads to a replica. */
function keepReadsAtPrimaries(draft: Draft, { messages }: ImportedSequence, { before, idOf }: SequenceContext): void {
  const readIds = new Set(messages.flatMap(({ target, operation }) => (operation === "read" ? idOf(target) : [])));
  for (const edge of draft.edges.values()) {
    const node = draft.nodes.get(edge.source);
    if (node === undefined || before.nodes.has(node.id) || !readIds.has(node.id)) continue;
    const hasSetting = catalog.get(node.kind)?.form.some(({ name }) => name === "readFrom") === true;
    if (hasSetting && edge.settings?.["mode"] === "replication")
      draft.nodes.set(node.id, { ...node, settings: { ...node.settings, readFrom: "primary" } });
  }
}

/** A route changes what inference guesses for other journeys, so this lists the calls that they would lose or gain. */
function keepOtherJourneys(draft: Draft, before: Design, changed: readonly Journey[]): void {
  // An update that changes a file's own connections is meant for all journeys.
  if ([...before.edges].some(([id, edge]) => !sameJson(draft.edges.get(id), edge))) return;
  const ids = idsOf(
    [...before.journeys.values()].filter(
      ({ id, source }) => changed.every((journey) => journey.id !== id) && callsFrom(before, source).length > 0,
    ),
  );
  if (ids.length === 0) return;
  const { journeys } = keepJourneyCalls(before, inferTraffic(draft.design), ids);
  const kept = [...journeys.values()].filter(
    ({ id, route }) => ids.includes(id) && !sameJson(route, draft.journeys.get(id)?.route),
  );
  for (const journey of kept) draft.journeys.set(journey.id, journey);
  if (kept.length > 0) keepOtherJourneys(draft, before, changed);
}

/** Returns a message's hops through the routers and proxies that the diagram leaves out. */
function passThrough(design: Design, message: Omit<SentMessage, "edge">): readonly SentMessage[] {
  const leg = { journeyId: "", fromId: message.source, toId: message.target };
  const first = callsToward(design, leg);
  const passage = passageOf(design, leg, first);
  const follow = (hop: typeof message, calls: readonly RouteCall[], passed: readonly string[]): SentMessage[] =>
    calls.flatMap(({ edge: id, calls: share = 1 }) => {
      const edge = design.edges.get(id);
      if (edge === undefined || passed.includes(edge.target)) return [];
      const { source, target } = edge;
      const sent: SentMessage = { ...hop, source, target, edge, runs: hop.runs * share };
      const { runs, operation } = sent;
      const isLookup = operation === "read" && roleOf(design.nodes.get(target)?.kind ?? "") === "cache";
      const next = { source, target, runs, operation, label: "", isAsync: false, parent: sent };
      return [
        sent,
        ...follow(isLookup ? { ...next, condition: "miss" } : next, passage.get(target) ?? [], [...passed, source]),
      ];
    });
  return follow(message, first, []);
}

/** Finds each message's connection and operation, and groups the messages by the request that causes them. */
function splitByStart(
  design: Design,
  { messages, exportedOperation }: ImportedSequence,
  { idOf, warn, operation: typedOperation }: SequenceContext,
): ReadonlyMap<Request, readonly SentMessage[]> {
  const edges = Map.groupBy(
    [...design.edges.values()].filter(({ drawnOnly }) => drawnOnly !== true),
    ({ source, target }) => `${source} ${target}`,
  );
  const roleAt = (key: string): string => roleOf(design.nodes.get(idOf(key) ?? "")?.kind ?? "");
  const isWrite = messages.some(
    ({ target, label }, index) => (index === 0 || roleAt(target) === "store") && operationOfText(label) === "write",
  );
  const journeyOperation: Operation =
    typedOperation ?? exportedOperation ?? (isWrite && !/^GET\b/.test(messages[0]?.label ?? "") ? "write" : "read");
  const starts = new Map<string, Request>();
  const flows = new Map<Request, SentMessage[]>();
  const handled = new Map<number | null, Cause>();
  /** The last request to each component, including a consumer that polls a broker. */
  const latest = new Map<string, Cause>();
  for (const [index, message] of messages.entries()) {
    const [from = "", to = ""] = [idOf(message.source), idOf(message.target)];
    const isPoll = !edges.has(`${from} ${to}`) && edges.has(`${to} ${from}`) && roleAt(message.target) === "broker";
    const candidates = edges.get(isPoll ? `${to} ${from}` : `${from} ${to}`) ?? edgesToReplica(design, from, to);
    const edge =
      candidates.find(({ settings }) => (settings?.["mode"] === "asynchronous") === message.isAsync) ?? candidates[0];
    if (!(message.runs > 0) || (edge ?? passThroughPath(design, from, to)) === null) continue;
    const { source = from, target = to } = edge ?? {};
    let cause = (isPoll ? undefined : handled.get(message.parent)) ?? latest.get(source);
    if (cause === undefined) {
      if (starts.size > 0 && !starts.has(source) && roleAt(message.source) !== "source") continue;
      const start = starts.getOrInsertComputed(source, () => ({
        target: source,
        runs: 1,
        operation: journeyOperation,
      }));
      cause = { start, request: start };
    }
    if (
      exportedOperation === undefined &&
      isAsyncCallback(target, message.isAsync || edge?.settings?.["mode"] === "asynchronous", cause.request)
    ) {
      const start = { target: source, runs: 1, operation: journeyOperation };
      cause = { start, request: start };
      warn(
        `The callback from ${nodeName(design, source)} to ${nodeName(design, target)} is a separate journey. Set its rate after the import.`,
      );
    }
    const hasData =
      exportedOperation === undefined &&
      ["store", "cache"].includes(roleAt(message.target)) &&
      roleAt(message.source) !== "source";
    const operation = message.operation ?? (hasData ? operationOfText(message.label) : null) ?? cause.request.operation;
    const runs = message.runs * (cause.scale ?? 1);
    const sent = { ...message, source, target, operation, runs, parent: cause.request };
    const hops = edge === undefined ? passThrough(design, sent) : [{ ...sent, edge }];
    flows.getOrInsertComputed(cause.start, () => []).push(...hops);
    const arrivals = hops.filter((hop) => hop.target === target);
    const scale = (sumBy(arrivals, (hop) => hop.runs) || runs) / message.runs;
    const next = { start: cause.start, request: arrivals[0] ?? sent, scale };
    latest.set(target, next);
    if (!isPoll) handled.set(index, next);
  }
  return flows;
}

/** A route has one list per caller, so the work of a webhook would otherwise count toward the request that caused it. */
function isAsyncCallback(target: string, isSentAsync: boolean, cause: Request | SentMessage): boolean {
  let isAsync = isSentAsync;
  for (let request = cause; "parent" in request; request = request.parent) {
    isAsync ||= request.isAsync;
    if (request.source === target) return isAsync;
  }
  return false;
}

/** Returns false if the route can't be analyzed. Also warns if a router makes fewer calls than the diagram shows. */
function checkRoute(
  design: Design,
  journey: Journey,
  { messages }: ImportedSequence,
  { idOf, warn }: SequenceContext,
): boolean {
  const routing = traceRouting({ ...design, journeys: new Map([...design.journeys, [journey.id, journey]]) }, catalog);
  if (!routing.ok) {
    warn(`The order and number of calls weren't imported. ${routing.problem[0]?.message ?? ""}`);
    return false;
  }
  const items = findById(routing.value.journeys, journey.id)?.flow?.sequence.items ?? [];
  for (const { target, items: made } of sequenceCalls(items)) {
    if (!messages.some(({ source }) => idOf(source) === target)) continue;
    const listed = listedCalls(journey, target) ?? [];
    const choices = directCalls(made.filter(({ type }) => type === "alternatives"));
    if (
      unique(choices.map(({ callIndex }) => listed[callIndex ?? -1]).filter((call) => call && (call.calls ?? 1) >= 1))
        .length > 1
    )
      warn(
        `${nodeName(design, target)} sends each request to one target, but the diagram shows several calls. If it makes all of them, change its type.`,
      );
  }
  return true;
}
