import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/core/compile/trace-routing.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, Journey } from "#src/core/design/document.ts";
import { toIdSlug } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { nodeName } from "#src/core/design/names.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { roleOf } from "#src/core/inference/sketch.ts";
import { directCalls, sequenceCalls } from "#src/core/results/journey-sequence.ts";
import { getOrCreate, groupBy, unique } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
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

const maxJourneys = 10;

/**
 * Adds a journey with no rate for the diagram's first sender, each other client, and each async callback. If the design
 * has the journey from an earlier import, only its route changes.
 */
export function addSequenceJourneys(
  draft: Draft,
  sequence: ImportedSequence | undefined,
  context: SequenceContext,
): void {
  if (sequence === undefined) return;
  const isExact = sequence.exportedOperation !== undefined;
  const newEdges = (): readonly DesignEdge[] =>
    [...draft.edges.values()].filter(({ id }) => !context.before.edges.has(id));
  if (isExact) for (const edge of newEdges()) draft.edges.set(edge.id, omit(edge, "guessed"));
  const design = inferTraffic(draft.design);
  const flows = [...splitByStart(design, sequence, context)].slice(
    0,
    Math.min(maxJourneys, limits.journeys - draft.journeys.size),
  );
  const senders = new Set(flows.flatMap(([, messages]) => messages.map(({ source }) => source)));
  for (const [index, [start, messages]] of flows.entries()) {
    const { target: source, operation } = start;
    const name = toLabel((index === 0 && sequence.title) || messages[0]?.label || nodeName(design, source));
    const callers = new Set(messages.map((message) => message.source));
    // These components make calls only in the diagram's other journeys.
    const idle = unique(messages.map(({ target }) => target)).filter((id) => senders.has(id) && !callers.has(id));
    const route = [
      ...sequenceRoute(design, start, messages, isExact),
      ...idle.map((caller) => ({ caller, calls: [] })),
    ];
    const existing = [...draft.journeys.values()].find(
      (journey) => journey.source === source && (journey.name === name || journey.id === toIdSlug(name)),
    );
    const base = existing ?? { id: draft.newId(name, "journey"), name, source };
    const journey: Journey = { ...omit<Journey, "guessed">(base, "guessed"), operation, route };
    if (sameJson(existing?.route, route) || !checkRoute(design, journey, context)) continue;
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
}

/** Finds each message's connection and operation, and groups the messages by the request that causes them. */
function splitByStart(
  design: Design,
  { messages, exportedOperation }: ImportedSequence,
  { idOf, warn, operation: typedOperation }: SequenceContext,
): ReadonlyMap<Request, readonly SentMessage[]> {
  const edges = groupBy(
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
  const handled = new Map<number | null, { readonly start: Request; readonly request: Request }>();
  /** The last request to each component, including a consumer that polls a broker. */
  const latest = new Map<string, NonNullable<ReturnType<typeof handled.get>>>();
  for (const [index, message] of messages.entries()) {
    const [from = "", to = ""] = [idOf(message.source), idOf(message.target)];
    const isPoll = !edges.has(`${from} ${to}`) && roleAt(message.target) === "broker";
    const candidates = edges.get(isPoll ? `${to} ${from}` : `${from} ${to}`) ?? [];
    const edge =
      candidates.find(({ settings }) => (settings?.["mode"] === "asynchronous") === message.isAsync) ?? candidates[0];
    if (edge === undefined || !(message.runs > 0)) continue;
    const { source, target } = edge;
    let cause = (isPoll ? undefined : handled.get(message.parent)) ?? latest.get(source);
    if (cause === undefined) {
      if (starts.size > 0 && !starts.has(source) && roleAt(message.source) !== "source") continue;
      const start = getOrCreate(starts, source, () => ({ target: source, runs: 1, operation: journeyOperation }));
      cause = { start, request: start };
    }
    if (exportedOperation === undefined && isAsyncCallback(edge, cause.request)) {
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
    const sent: SentMessage = { ...message, source, target, edge, operation, parent: cause.request };
    getOrCreate(flows, cause.start, () => []).push(sent);
    latest.set(target, { start: cause.start, request: sent });
    if (!isPoll) handled.set(index, { start: cause.start, request: sent });
  }
  return flows;
}

/** A route has one list per caller, so the work of a webhook would otherwise count toward the request that caused it. */
function isAsyncCallback({ target, settings }: DesignEdge, cause: Request | SentMessage): boolean {
  let isAsync = settings?.["mode"] === "asynchronous";
  for (let request = cause; "parent" in request; request = request.parent) {
    isAsync ||= request.isAsync;
    if (request.source === target) return isAsync;
  }
  return false;
}

/** Returns false if the route can't be analyzed. Also warns if a router makes fewer calls than the diagram shows. */
function checkRoute(design: Design, journey: Journey, { warn }: SequenceContext): boolean {
  const routing = traceRouting({ ...design, journeys: new Map([...design.journeys, [journey.id, journey]]) }, catalog);
  if (!routing.ok) {
    warn(`The order of calls wasn't imported. ${routing.problem[0]?.message ?? ""}`);
    return false;
  }
  const items = routing.value.journeys.find(({ id }) => id === journey.id)?.flow?.sequence.items ?? [];
  for (const { target, items: made } of sequenceCalls(items)) {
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
