import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design, Endpoint, Entity, Journey } from "#src/core/design/document.ts";
import { endpointName, entityName, nodeNames } from "#src/core/design/names.ts";
import { storeFit } from "#src/core/inference/owner-kinds.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import type { Phase } from "../questions/question.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { designAfter, lastDesign } from "../recording/replay.ts";
import { type Assessment, assessChecklist, type Check } from "../round/assessment.ts";
import type { Round } from "../round/interview-round.ts";
import { hasStep } from "../round/phases.ts";

/**
 * Returns the design as it was when a step was locked, or the latest design if it isn't locked. The inspector can still
 * edit entities and endpoints afterward, but by then the candidate has seen the model answer.
 */
export function lockedDesign({ start, events }: Pick<Recording, "start" | "events">, step: string): Design {
  const index = events.findIndex((event) => event.type === "locked" && event.step === step);
  return designAfter(start, index === -1 ? events : events.slice(0, index));
}

const shared = { area: "solution-design", from: "mid", source: "computed", at: [] } as const;

const skipped = (round: Round, phase: Phase) => ({ isMet: round.locked.has(phase) ? false : null, isSkipped: true });

/** Checks the keys in the locked answer, and the stores in the latest design, because they're drawn later. */
export function assessEntities(
  recording: Recording,
  round: Round,
  design: Design = lastDesign(recording),
): readonly Assessment[] {
  if (!hasStep(recording, "entities")) return [];
  const answered = [...lockedDesign(recording, "entities").entities.values()];
  const unanswered: Check = {
    ...skipped(round, "entities"),
    evidence: "You didn't list any entities.",
    advice: "List the main records that the system stores, each with its key.",
    cause: "no entities",
  };
  const step = { ...shared, phase: "entities" } as const;
  return [
    {
      ...step,
      id: "entities keys",
      title: "Every entity has a key",
      ...(answered.length === 0 ? unanswered : checkKeys(answered)),
    },
    {
      ...step,
      id: "entities stores",
      title: "Every entity has a store",
      ...(design.entities.size === 0 ? unanswered : checkStores(design, recording.start)),
    },
    ...assessChecklist(round, "entities", recording.question.answer?.entityChecklist ?? [], {
      ...step,
      advice: "Choose each entity's key and fields for the way that the journeys read and write it.",
      cause: answered.length === 0 ? "no entities" : "entities checklist",
    }),
  ];
}

function checkKeys(entities: readonly Entity[]): Check {
  const keyless = entities.filter(({ key = "" }) => key.trim() === "");
  const advice = "Give each entity a key that identifies one record and suits its most common lookup.";
  if (keyless.length > 0) return { isMet: false, evidence: `${describeLack(keyless)} no key.`, advice };
  const keys = entities.map((entity) => `${entityName(entity)} by ${entity.key}`);
  return { isMet: true, evidence: `You identify ${formatNameList(keys)}.`, advice };
}

function checkStores(design: Design, start: Design): Check {
  const advice = "Assign each entity to the component that stores it.";
  const storeOf = ({ store = "" }: Entity) => design.nodes.get(store);
  const entities = [...design.entities.values()];
  const unstored = entities.filter((entity) => {
    const store = storeOf(entity);
    return store === undefined || storeFit(store) === "impossible";
  });
  if (unstored.length === 0) {
    const stores = unique(entities.flatMap(({ store }) => store ?? []));
    const names = formatNameList(nodeNames(design, stores));
    return { isMet: true, evidence: `Your data is in ${names}.`, advice, at: stores };
  }
  if ([...design.nodes.keys()].every((id) => start.nodes.has(id)))
    return { isMet: null, evidence: "This is checked after you draw the design.", advice };
  const at = idsOf([...design.nodes.values()].filter((node) => storeFit(node) === "usual"));
  // A skipped assignment doesn't show that the data model is wrong, if the design has somewhere to put the data.
  if (at.length > 0 && unstored.every((entity) => storeOf(entity) === undefined)) {
    const names = formatNameList(unstored.map(entityName));
    return { isMet: null, evidence: `You didn't say where you store ${names}.`, advice, at };
  }
  return { isMet: false, evidence: `${describeLack(unstored)} no store.`, advice, at };
}

function describeLack(entities: readonly Entity[]): string {
  return `${formatNameList(entities.map(entityName))} ${entities.length === 1 ? "has" : "have"}`;
}

interface JourneyCoverage {
  readonly journey: Journey;
  readonly endpoints: readonly Endpoint[];
}

/** Lists the endpoints of each journey in `spec`. Journeys that the candidate added need none. */
export function journeyCoverage(spec: Design, { endpoints }: Pick<Design, "endpoints">): readonly JourneyCoverage[] {
  return [...spec.journeys.values()].map((journey) => ({
    journey,
    endpoints: [...endpoints.values()].filter((endpoint) => endpoint.journey === journey.id),
  }));
}

/** Checks the locked answer against the question's journeys. */
export function assessApi(recording: Recording, round: Round): readonly Assessment[] {
  if (!hasStep(recording, "api")) return [];
  const design = lockedDesign(recording, "api");
  const coverage = journeyCoverage(specOf(recording, design), design);
  const writes = coverage.filter(({ journey }) => journey.operation === "write");
  const isEmpty = design.endpoints.size === 0;
  const unanswered: Check = {
    ...skipped(round, "api"),
    evidence: "You didn't define any endpoints.",
    advice: "Define an endpoint or event for each journey.",
    cause: "no endpoints",
  };
  const step = { ...shared, phase: "api" } as const;
  const writeCheck = isEmpty ? { ...unanswered, isMet: null } : checkWrites(writes);
  return [
    {
      ...step,
      id: "api journeys",
      title: "Every journey has an endpoint",
      ...(isEmpty ? unanswered : checkCoverage(coverage, unanswered.advice)),
    },
    ...(writes.length === 0 ? [] : [{ ...step, id: "api writes", title: "No write uses GET", ...writeCheck }]),
    ...assessChecklist(round, "api", recording.question.answer?.apiChecklist ?? [], {
      ...step,
      advice: "Say what each endpoint takes and returns, and how it handles retries, long lists, and authentication.",
      cause: isEmpty ? "no endpoints" : "api checklist",
    }),
  ];
}

const listJourneys = (coverage: readonly JourneyCoverage[]): string =>
  formatNameList(coverage.map(({ journey: { id, name = id } }) => `“${name}”`));

const listEndpoints = (endpoints: readonly Endpoint[]): string => formatNameList(endpoints.map(endpointName));

function checkCoverage(coverage: readonly JourneyCoverage[], advice: string): Check {
  const missing = coverage.filter(({ endpoints }) => endpoints.length === 0);
  if (missing.length === 0) return { isMet: true, evidence: `Your API covers ${listJourneys(coverage)}.`, advice };
  const evidence = `${listJourneys(missing)} ${missing.length === 1 ? "has" : "have"} no endpoint.`;
  return { isMet: false, evidence, advice, cause: "api journeys" };
}

/** A write journey can include a GET, such as polling a job's status, as long as another endpoint makes the write. */
function checkWrites(writes: readonly JourneyCoverage[]): Check {
  const advice = "Use POST, PUT, PATCH, or DELETE for a request that changes data.";
  const covered = writes.filter(({ endpoints }) => endpoints.length > 0);
  if (covered.length === 0)
    return { isMet: null, evidence: "No endpoint is linked to a journey that writes.", advice, cause: "api journeys" };
  const getOnly = covered.filter(({ endpoints }) => endpoints.every(({ method }) => method === "GET"));
  if (getOnly.length === 0) {
    const writers = covered.flatMap(({ endpoints }) => endpoints.filter(({ method }) => method !== "GET"));
    return { isMet: true, evidence: `Writes use ${listEndpoints(writers)}.`, advice };
  }
  const subject = `${listJourneys(getOnly)} ${getOnly.length === 1 ? "changes" : "change"} data`;
  const gets = listEndpoints(getOnly.flatMap(({ endpoints }) => endpoints));
  const evidence = `${subject} through ${gets}. Browsers and proxies can cache, prefetch, or repeat a GET.`;
  return { isMet: false, evidence, advice };
}
