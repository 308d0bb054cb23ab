import { withExplicitRates } from "#src/analysis/compile/journey-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { withoutImages } from "#src/core/design/images.ts";
import { limits } from "#src/core/design/limits.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { descending, excluding, indexById, keyBy, unique } from "#src/core/util/collections.ts";
import { capitalize, formatCount } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { outgoingDesign } from "#src/io/outgoing-design.ts";
import { type AnalyzedDesign, analyzeForEvaluation, connectedJourneys, roleOf } from "../evaluation/analyzed-design.ts";
import { evaluateDesign } from "../evaluation/evaluate-design.ts";
import { fillsAny, sharedRoles } from "../evaluation/roles/shared-roles.ts";
import { openSketch } from "../questions/prompt-question.ts";
import type { Condition, Question, QuestionEntity } from "../questions/question.ts";
import { durableStores, transientStores } from "../questions/question-entities.ts";
import { readQuestion } from "../reading/read-question.ts";
import { answerForTopic, targetTopics } from "../round/topics.ts";
import { type Goal, goalsToQuestion } from "./goals.ts";

/** Records that must get from the journeys that produce them to those that need them. */
interface DataFlow {
  readonly name: string;
  /** Empty if the records come from outside the question's journeys. */
  readonly producedBy: readonly string[];
  readonly neededBy: readonly string[];
  readonly isTransient?: boolean;
}

/**
 * Returns a question file whose reference is the design, and the checks that the design itself misses. Goals are about
 * sizes and costs, so with goals an answer is evaluated as drawn.
 */
export function designToQuestion(
  request: {
    readonly design: Design;
    readonly goals: readonly Goal[];
  },
  droppedIds: readonly string[] = [],
): Result<{ readonly text: string; readonly misses: readonly string[] }, string> {
  const design = toReference(request.design);
  const analyzed = analyzeForEvaluation(design, []);
  const reports = analyzed === null ? [] : connectedJourneys(analyzed);
  if (analyzed === null || reports.length === 0) return fail("A question needs a journey with a rate and a route.");
  const spec = { ...design, journeys: indexById(reports.flatMap(({ id }) => design.journeys.get(id) ?? [])) };
  const base = goalsToQuestion(spec, withReferenceIds(request.goals, request.design, design));
  const names = (ids: readonly string[]): string => joinWithAnd(ids.map((id) => journeyPhrase(design, id)));
  const hourly = (rate: number): string => `${formatCount(rate * 3600)} requests`;
  const load = reports.map(({ id, offeredPerSecond }) => `${hourly(offeredPerSecond)} for ${names([id])}`);
  const data = findDataFlows(analyzed, names);
  const calls = findThirdPartyCalls(analyzed, names).filter(({ id }) => !droppedIds.includes(id));
  const scope = [
    ...data.map(({ name, neededBy }) =>
      neededBy.length > 0 ? `${capitalize(names(neededBy))} must read ${name}.` : `The ${name} must be stored.`,
    ),
    ...calls.map(({ says }) => `${says}.`),
  ].join(" ");
  const slos = targetTopics.map((topic) => [topic, { says: answerForTopic(topic, base, spec) ?? "" }] as const);
  const publicIds = journeysAt(analyzed, "read", (id) => design.nodes.get(id)?.kind === "cdn");
  const question: Question = {
    ...base,
    asks: `${base.asks} It must support ${names([...spec.journeys.keys()])}.`,
    facts: {
      ...Object.fromEntries(slos.filter(([, { says }]) => says !== "")),
      load: { says: `The peak hour has ${joinWithAnd(load)}.`, isDecisive: true },
      ...(scope !== "" && { scope: { says: scope } }),
    },
    numbers: reports
      .toSorted(descending(({ offeredPerSecond }) => offeredPerSecond))
      .slice(0, 3)
      .map(({ id, offeredPerSecond: value }) => {
        return {
          id,
          asks: `Peak rate of ${names([id])}`,
          unit: "per second",
          value,
          from: `${hourly(value)} ÷ 3,600 s`,
        };
      }),
    ...(request.goals.length === 0 && openSketch),
    paths: Object.fromEntries(
      reports.map(({ id }) => [id, { isPublic: publicIds.includes(id), hints: findHints(analyzed, data, id) }]),
    ),
    entities: data.map(toEntity),
    expects: [...base.expects, ...calls],
  };
  const missed = evaluateDesign({ design, question, spec }).conditions.filter(({ result }) => result.holds === false);
  // A guessed route can differ in an interview. A call that even the reference then lacks is no fair requirement.
  const unfair = calls.flatMap(({ id }) => (missed.some((one) => one.id === id) ? id : []));
  if (unfair.length > 0) return designToQuestion(request, [...droppedIds, ...unfair]);
  const reference = { design: designToValue(design), misses: missed.map(({ id }) => id.replace("common ", "")) };
  const text = `${JSON.stringify({ ...question, reference }, null, 2)}\n`;
  const read = readQuestion(text);
  if (!read.ok) return fail(`The design exceeds a question's limits: ${read.problem[0]?.message}`);
  return succeed({ text, misses: unique(missed.map(({ result }) => `${result.found}.`)) });
}

/** Returns what a review shows of a reference: its components and traffic. */
function toReference(stored: Design): Design {
  const shared = outgoingDesign(stored, { type: "link" });
  return withExplicitRates(withoutImages({ ...shared, annotations: new Map(), scenarios: new Map() }));
}

/** A renamed journey has a new ID in the reference, but the same position. A deleted one loses its goals. */
function withReferenceIds(goals: readonly Goal[], stored: Design, reference: Design): readonly Goal[] {
  const storedIds = [...stored.journeys.keys()];
  const referenceIds = [...reference.journeys.keys()];
  return goals.flatMap((goal): readonly Goal[] => {
    if (!("journey" in goal)) return [goal];
    const journey = referenceIds[storedIds.indexOf(goal.journey)];
    return journey === undefined ? [] : [{ ...goal, journey }];
  });
}

function journeysAt(
  { analysis, report }: AnalyzedDesign,
  wanted: string | null,
  isAt: (id: string) => boolean,
): string[] {
  const { model, resolved } = analysis.compiled;
  const visits = model.routines.filter(
    ({ node, edge, operation }) =>
      edge === null && operation === (wanted ?? operation) && isAt(ownerId(resolved.nodes[node]?.node.id ?? "")),
  );
  return report.journeys.flatMap(({ id }, index) => (visits.some(({ journey }) => journey === index) ? id : []));
}

/** Without a writer to follow, route inference would take any store. The names of the journey's own services guide it. */
function findHints(analyzed: AnalyzedDesign, data: readonly DataFlow[], journey: string): readonly string[] {
  if (!data.some(({ producedBy, neededBy }) => producedBy.length === 0 && neededBy.includes(journey))) return [];
  return [...analyzed.design.nodes.values()]
    .filter((node) => node.kind === "service" && journeysAt(analyzed, null, (id) => id === node.id).join() === journey)
    .flatMap(({ name = "" }) => name.toLowerCase().split(" ", 1)[0] || []);
}

/** Names the data after its writers, because the name of a store would give away the reference. */
function findDataFlows(analyzed: AnalyzedDesign, names: (ids: readonly string[]) => string): readonly DataFlow[] {
  const { design } = analyzed;
  const durable = indexById(
    [...design.nodes.values()].filter((node) => fillsAny(design, node, ["database", "blob-store"])),
  );
  const databases = indexById([...durable.values()].filter((node) => fillsAny(design, node, ["database"])));
  const readers = journeysAt(analyzed, "read", (id) => databases.has(id));
  const writers = journeysAt(analyzed, "write", (id) => databases.has(id));
  const toFlow = (producedBy: string[], neededBy: string[]): DataFlow => {
    const name = producedBy.length === 0 ? "stored records" : `records from ${names(producedBy)}`;
    return { name: name.slice(0, limits.labelLength), producedBy, neededBy };
  };
  const flows = [...design.nodes.values()].flatMap((store) => {
    if (!["store", "replica"].includes(roleOf(analyzed, store.id) ?? "") && store.kind !== "cache") return [];
    const producedBy = journeysAt(analyzed, "write", (id) => id === store.id);
    // A cache is the source of the data if its writers, or else its reader, use no database.
    const isCopy = store.kind === "cache" && producedBy.some((id) => writers.includes(id));
    const excluded = isCopy ? [...producedBy, ...readers] : producedBy;
    const neededBy = excluding(
      journeysAt(analyzed, "read", (id) => id === store.id),
      excluded,
    );
    if (producedBy.length === 0 || neededBy.length === 0) return [];
    return [{ ...toFlow(producedBy, neededBy), ...(!durable.has(store.id) && { isTransient: true }) }];
  });
  // A journey that shares no database with another still needs one.
  const sharing = flows.flatMap((flow) => (flow.isTransient ? [] : [...flow.producedBy, ...flow.neededBy]));
  for (const id of unique([...readers, ...writers]))
    if (!sharing.includes(id)) flows.push(writers.includes(id) ? toFlow([id], []) : toFlow([], [id]));
  const durableLast = flows.toSorted(descending(({ isTransient = false }) => Number(isTransient)));
  return [...keyBy(durableLast, ({ producedBy, neededBy }) => `${producedBy} ${neededBy}`).values()];
}

function toEntity({ name, producedBy, neededBy, isTransient }: DataFlow, index: number): QuestionEntity {
  return {
    id: `data-${index + 1}`,
    name,
    plural: name,
    isUnnamed: true,
    writtenBy: producedBy,
    readBy: neededBy,
    stores: isTransient ? [...durableStores, ...transientStores] : durableStores,
  };
}

/** An answer can use any vendor, and can call it sync or async. */
function findThirdPartyCalls(
  analyzed: AnalyzedDesign,
  names: (ids: readonly string[]) => string,
): readonly Condition[] {
  const { design } = analyzed;
  const roles = ["payment-provider", "notification-provider", "third-party"] as const;
  const providers = Map.groupBy([...design.nodes.values()], (node) =>
    roles.find((role) => fillsAny(design, node, [role])),
  );
  return roles.flatMap((role) =>
    journeysAt(analyzed, null, (id) => providers.get(role)?.some((node) => node.id === id) === true).map(
      (journey, index): Condition => ({
        id: `${role}-${index + 1}`,
        dimension: "structure",
        from: "mid",
        says: `${names([journey])} calls a ${sharedRoles[role].name}`,
        test: { type: "has", parts: [`@${role}`, "@partner"], journey, reached: "either" },
      }),
    ),
  );
}
