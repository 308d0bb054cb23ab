import {
  carriesWrites,
  followReplies,
  followWrites,
  holdsData,
} from "#src/analysis/inference/entities/follow-writes.ts";
import { hasTrait } from "#src/analysis/inference/traits/traits.ts";
import { edgesFrom } from "#src/core/design/queries.ts";
import { excluding, idsOf } from "#src/core/util/collections.ts";
import type { TestOfType } from "../../questions/question.ts";
import { durableStores, isMemoryEnough } from "../../questions/question-entities.ts";
import type { AnalyzedDesign, SketchFacts } from "../analyzed-design.ts";
import type { CheckResult } from "../evaluate-test.ts";
import { declaredRolesIn, formatPatterns, matchNodes } from "../match-nodes.ts";
import { isIn, namesOf, nodesOf, quoteJourney } from "../node-queries.ts";
import { fillsAny } from "../roles/shared-roles.ts";
import { offRouteFailure } from "../sketch/preconditions.ts";
import type { JourneyPath } from "../sketch-reading.ts";
import { awaitedBy, usedBy, writtenBy } from "./journey-stores.ts";
import type { Placement } from "./place-entities.ts";

interface Subject extends Placement {
  readonly analyzed: AnalyzedDesign;
  readonly sketch: SketchFacts;
  readonly awaited: ReadonlySet<string>;
  readonly writerPaths: readonly JourneyPath[];
  /** The components that `via` selects. */
  readonly stages: readonly string[];
}

function subjectsOf(analyzed: AnalyzedDesign): readonly Subject[] {
  const { sketch } = analyzed;
  if (sketch === null) return [];
  const { paths } = sketch.reading;
  return sketch.placements.map((placement) => ({
    ...placement,
    analyzed,
    sketch,
    awaited: awaitedBy(paths),
    writerPaths: paths.filter(({ journey }) => placement.writers.includes(journey)),
    stages: idsOf(matchNodes(analyzed, placement.entity.via ?? [])),
  }));
}

/** Checks that an entity gets from its writers to its stores, and from there to a journey and to its recipients. */
export function checkEntity({ entity, journey }: TestOfType<"data">, analyzed: AnalyzedDesign): CheckResult {
  const subject = subjectsOf(analyzed).find((each) => each.entity.id === entity.id);
  if (subject === undefined) return { holds: null, at: [], found: "Only sketches have this check" };
  const { readBy = [], plural } = entity;
  const reader = subject.sketch.reading.paths.find((path) => path.journey === journey && readBy.includes(journey));
  // A problem with the stores fails the readers, or else the writers, but not both.
  const checksStores = reader !== undefined || readBy.length === 0;
  const problem =
    (checksStores ? (findUnwritten(subject) ?? findSkippedStage(subject) ?? findUnstoredResult(subject)) : null) ??
    (subject.writers.includes(journey) ? findUndelivered(subject) : null);
  if (problem !== null) return problem;
  if (reader !== undefined) return checkRead(subject, reader);
  const names = namesOf(subject.sketch.drawn, subject.holders);
  return { holds: true, at: subject.holders, found: `The ${plural} are stored${names && ` in ${names}`}` };
}

/** Checks that each entity that has a store has one of a suitable type. */
export function checkStoreTypes(analyzed: AnalyzedDesign): CheckResult {
  const placed = subjectsOf(analyzed).filter(({ holders }) => holders.length > 0);
  const subject = placed.find(({ holders, suits }) => !holders.some(suits));
  if (subject === undefined)
    return placed.length === 0
      ? { holds: null, at: [], found: "No data is stored yet" }
      : { holds: true, at: placed.flatMap(({ holders }) => holders), found: "No data is in a store of the wrong type" };
  const { entity, holders, sketch } = subject;
  const isLost =
    !isMemoryEnough(entity) && nodesOf(sketch.drawn, holders).every((node) => fillsAny(sketch.drawn, node, ["cache"]));
  const reason = isLost ? "can lose them in a restart or an eviction" : "doesn't suit them";
  return {
    holds: false,
    at: holders,
    found: `The ${entity.plural} are only in ${namesOf(sketch.drawn, holders)}, which ${reason}`,
    advice: `Keep the ${entity.plural} in a suitable store: ${storeTypesOf(subject)}.`,
    cause: `data ${entity.id}`,
  };
}

/** Returns a failure if a component that a journey doesn't wait for, such as a queued payment, loses its result. */
export function findLostResult(analyzed: AnalyzedDesign): CheckResult | null {
  return subjectsOf(analyzed).flatMap((subject) => findUnstoredResult(subject) ?? [])[0] ?? null;
}

function storeTypesOf({ analyzed, entity }: Subject): string {
  const types = entity.stores?.slice(0, 2) ?? durableStores.slice(0, 1);
  const selectors = types.map((type) => `@${type}`);
  return formatPatterns(analyzed, selectors);
}

function failure({ sketch, entity }: Subject, at: readonly string[], found: string, advice: string): CheckResult {
  const flaw = sketch.flaws.find(({ cause, nodes }) => cause !== undefined && nodes.some((id) => at.includes(id)));
  return { holds: false, at, found, advice, cause: flaw?.cause ?? `data ${entity.id}` };
}

/** Finds a writer that reaches none of the entity's holders. */
function findUnwritten(subject: Subject): CheckResult | null {
  const { entity, holders, sketch, awaited } = subject;
  const { drawn } = sketch;
  // Data that needs no durable copy can be pushed to its readers.
  const needsNoStore = holders.length === 0 && isMemoryEnough(entity) && (entity.readBy ?? []).length > 0;
  if (entity.from !== undefined || needsNoStore) return null;
  for (const path of subject.writerPaths) {
    const written = writtenBy(drawn, path, awaited);
    if (holders.some((id) => written.has(id) || (!holdsData(drawn, id) && path.nodes.includes(id)))) continue;
    const skipped = holders.find((holder) =>
      path.nodes.some((id) =>
        edgesFrom(drawn, id).some((edge) => edge.target === holder && carriesWrites(drawn, edge)),
      ),
    );
    if (skipped !== undefined) return offRouteFailure(subject.analyzed, skipped, path.journey);
    const writer = quoteJourney(drawn, path.journey);
    const store = holders.length === 0 ? `the ${storeTypesOf(subject)}` : namesOf(drawn, holders);
    const missed = holders.length === 0 ? `reaches no ${storeTypesOf(subject)} for them` : `doesn't reach ${store}`;
    return failure(
      subject,
      [...path.nodes, ...written, ...holders, path.journey],
      `Nothing keeps the ${entity.plural}, because ${writer} ${missed}`,
      `Continue the route of ${writer} to ${store}, directly or through a consumer.`,
    );
  }
  return null;
}

/** A component can be sent the records, or fetch them. */
function getsRecords({ sketch, reached, writerPaths }: Subject, id: string): boolean {
  // A service's call to background work counts even if only a guess leaves it off the writer's route.
  const mayBeSent = (path: JourneyPath): boolean =>
    sketch.reading.paths.every(({ nodes }) => !nodes.includes(id)) && usedBy(sketch.drawn, path).has(id);
  return (
    reached.has(id) ||
    writerPaths.some(mayBeSent) ||
    writerPaths.some(({ nodes }) => nodes.includes(id)) ||
    edgesFrom(sketch.drawn, id).some(({ target, drawnOnly }) => drawnOnly !== true && reached.has(target))
  );
}

const fedStages = (subject: Subject): readonly string[] => subject.stages.filter((id) => getsRecords(subject, id));

function findSkippedStage(subject: Subject): CheckResult | null {
  const { entity, stages, sketch } = subject;
  if (stages.length === 0 || fedStages(subject).length > 0) return null;
  return failure(
    subject,
    stages,
    `Nothing sends ${namesOf(sketch.drawn, stages)} the data for the ${entity.plural}`,
    "Show how the data gets there: from a write, a queue, or a change stream.",
  );
}

/** Returns the components that get the entity's final records: the results of its stages, if it has any. */
function resultsOf(subject: Subject): ReadonlySet<string> {
  const { drawn } = subject.sketch;
  const stages = fedStages(subject);
  if (stages.length === 0) return subject.reached;
  const callers = [
    ...followReplies(
      drawn,
      stages.filter((id) => !holdsData(drawn, id)),
    ),
  ];
  const forwarded = callers.flatMap((id) =>
    edgesFrom(drawn, id).flatMap((edge) =>
      carriesWrites(drawn, edge) && subject.reached.has(edge.target) ? edge.target : [],
    ),
  );
  return followWrites(drawn, [...stages, ...forwarded], subject.awaited);
}

function findUnstoredResult(subject: Subject): CheckResult | null {
  const { entity, holders, sketch } = subject;
  const { drawn } = sketch;
  const stages = fedStages(subject).filter((id) => isIn(drawn, id, "external"));
  if (stages.length === 0 || holders.length === 0) return null;
  // A provider that a writer's request waits for replies to every service on the way.
  if (subject.writerPaths.some(({ nodes }) => stages.some((id) => nodes.includes(id)))) return null;
  const results = resultsOf(subject);
  if (holders.some((id) => results.has(id))) return null;
  const provider = namesOf(drawn, stages);
  return failure(
    subject,
    [...stages, ...holders],
    `The result from ${provider} never gets back to the ${entity.plural} in ${namesOf(drawn, holders)}`,
    `Have a worker call ${provider} and store its result, or draw a webhook from ${provider} to your service.`,
  );
}

function findUndelivered(subject: Subject): CheckResult | null {
  const { analyzed, entity, sketch, writerPaths } = subject;
  const { drawn } = sketch;
  const senders = writerPaths.flatMap(({ nodes }) => nodes.filter((id) => isIn(drawn, id, "server")));
  const sent = followWrites(drawn, [...senders, ...subject.reached], subject.awaited);
  for (const { to, isOptional = false } of entity.deliveries ?? []) {
    const recipients = idsOf(matchNodes(analyzed, to));
    const isDelivered = (id: string): boolean =>
      sent.has(id) || (!isIn(drawn, id, "source") && getsRecords(subject, id));
    if (recipients.some(isDelivered) || (isOptional && recipients.length === 0)) continue;
    const types = formatPatterns(analyzed, to);
    const recipient = recipients.length === 0 ? `a ${types}` : namesOf(drawn, recipients);
    return failure(
      subject,
      [...recipients, ...subject.writers],
      `Nothing delivers the ${entity.plural} to ${recipient}`,
      `Send the ${entity.plural} to ${recipient}, from the service that writes them or through a queue.`,
    );
  }
  return null;
}

/** A cache loads its entries on a miss, unless a stage computes them. An index or a table has no misses. */
function needsWriter(subject: Subject, id: string, carriers: readonly string[]): boolean {
  const { analyzed, entity, sketch } = subject;
  const node = sketch.drawn.nodes.get(id);
  if (node === undefined || !holdsData(sketch.drawn, id)) return false;
  if (!fillsAny(sketch.drawn, node, ["cache"])) return true;
  const dedicated = declaredRolesIn(analyzed, entity.via ?? []).flatMap(({ nodes }) => nodes);
  const hasBuilder = fedStages(subject).some((stage) => subject.isNamed(stage) || dedicated.includes(stage));
  // Derived data, such as a ranking, can't be loaded key by key from another cache.
  const hasOrigin = carriers.some((carrier) => !isIn(sketch.drawn, carrier, "cache"));
  return (
    entity.from !== undefined && (hasBuilder || !hasOrigin || (entity.via !== undefined && !hasTrait(node, "caches")))
  );
}

function checkRead(subject: Subject, reader: JourneyPath): CheckResult {
  const { entity, holders, sketch, writerPaths } = subject;
  const { drawn } = sketch;
  const results = resultsOf(subject);
  const [client] = reader.nodes;
  // A push to the client replaces a read, but gives a write's services nothing.
  const isRead = drawn.journeys.get(reader.journey)?.operation !== "write";
  const isPushedTo = isRead && writerPaths.every(({ nodes }) => nodes[0] !== client);
  const used = [...usedBy(drawn, reader)].filter((id) => id !== client || isPushedTo);
  const isSource = (id: string): boolean => {
    // A write only publishes to a queue.
    if (holdsData(drawn, id)) return subject.canHold(id) && (isRead || !isIn(drawn, id, "broker"));
    // Two journeys that both end by sending to a component exchange nothing there.
    const keepsRecords = isMemoryEnough(entity) && edgesFrom(drawn, id).length > 0;
    return keepsRecords || [...fedStages(subject), ...reader.nodes].includes(id);
  };
  const carriers = used.filter((id) => results.has(id) && isSource(id));
  const expected = holders.filter((id) => used.includes(id) && (subject.isAnswered || subject.isNamed(id)));
  const filled = entity.from === undefined ? subject.reached : results;
  const empty = expected.filter((id) => !filled.has(id) && needsWriter(subject, id, carriers));
  const isEmpty = empty.length > 0 && (subject.isAnswered || empty.length === expected.length);
  if (carriers.length > 0 && !isEmpty) return passedRead(subject, carriers, excluding(expected, empty));
  return missedRead(subject, reader, isEmpty ? empty : holders.filter((id) => used.includes(id)));
}

/** Names the holder that serves the read, or else the store behind it. A CDN only repeats their responses. */
function passedRead(subject: Subject, carriers: readonly string[], readHolders: readonly string[]): CheckResult {
  const { entity, holders, sketch } = subject;
  const { drawn } = sketch;
  const stores = carriers.filter((id) => holdsData(drawn, id) && drawn.nodes.get(id)?.kind !== "cdn");
  const filled = carriers.filter((id) => holders.includes(id));
  const source = [...filled, ...stores, ...carriers].slice(0, 1);
  const caches = filled.length > 0 ? [] : readHolders.filter((id) => isIn(drawn, id, "cache"));
  const origin = namesOf(drawn, source);
  const names = caches.length === 0 ? origin : `${namesOf(drawn, caches)}, and from ${origin} on a miss`;
  return { holds: true, at: [...caches, ...source], found: `The ${entity.plural} come from ${names}` };
}

/** @param unfilled The holders that the journey reads, but that the records never reach. */
function missedRead(subject: Subject, reader: JourneyPath, unfilled: readonly string[]): CheckResult {
  const { entity, holders, sketch } = subject;
  const { drawn } = sketch;
  const journey = quoteJourney(drawn, reader.journey);
  const stages = fedStages(subject);
  const at = [...reader.nodes, ...holders, ...stages, reader.journey, ...subject.writers];
  if (unfilled.length > 0) {
    const store = namesOf(drawn, unfilled);
    const origin = stages.length === 0 ? "" : ` from ${namesOf(drawn, stages)}`;
    return failure(
      subject,
      at,
      `${journey} reads ${store}, and nothing sends it the ${entity.plural}${origin}`,
      `Show how ${store} gets the ${entity.plural}: from a write, a worker, or a change stream.`,
    );
  }
  const read = reader.nodes.filter((id) => holdsData(drawn, id) && !isIn(drawn, id, "broker"));
  const stores = read.length === 0 ? "no data store" : `only ${namesOf(drawn, read)}`;
  const home = namesOf(drawn, holders);
  return failure(
    subject,
    at,
    `${journey} reads ${stores}, and ${home === "" ? `nothing gives it the ${entity.plural}` : `the ${entity.plural} are in ${home}`}`,
    `Have ${journey} read ${home || `a store that has the ${entity.plural}`}, or a cache or an index that gets its data.`,
  );
}
