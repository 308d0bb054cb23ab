import { compareNames } from "#src/analysis/inference/names/role-hints.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design, Endpoint, Entity, Journey } from "#src/core/design/document.ts";
import { endpointName, entityName } from "#src/core/design/names.ts";
import { parseEndpoint } from "#src/core/design/text/parse-endpoint.ts";
import { parseEntity } from "#src/core/design/text/parse-entity.ts";
import { excluding, findById, onlyItem } from "#src/core/util/collections.ts";
import type { Question } from "../questions/question.ts";
import { entitiesOf, mayMean } from "../questions/question-entities.ts";
import type { Check } from "../round/assessment.ts";
import { quoteNames } from "./features.ts";
import { clearBest, journeyScore } from "./match-journey.ts";
import { stemsOf } from "./match-topics.ts";
import { noteLines } from "./scope-notes.ts";

/** Returns the entities in the notes, after those that were added in the inspector. */
function listEntities(design: Design): readonly Entity[] {
  const noted = noteLines(design, "Entities")
    .map((line) => line.replace(/^([\w ]+) (?:[-–—=→]|->) /, "$1: "))
    .flatMap((line) => line.split(/[:({[]/.test(line) ? /(?<=[)}]), (?=\w+ ?[({])/ : ","))
    .map(parseEntity)
    .flatMap((parsed) => (parsed.ok ? { id: "", ...parsed.value } : []));
  return [...design.entities.values(), ...noted];
}

/** Skips a label before the method, as in "Book a ride: POST /rides". */
function listEndpoints(design: Design): readonly Endpoint[] {
  const noted = noteLines(design, "API")
    .map((line) => parseEndpoint(line.replace(/^(.+?)[\s:]+((?:GET|POST|PUT|PATCH|DELETE) \/.*)/, "$2 $1")))
    .flatMap((parsed) => (parsed.ok ? { id: "", ...parsed.value } : []));
  return [...design.endpoints.values(), ...noted];
}

/** Names the entities that the question's journeys write or read, but that the notes lack. Derived copies can wait. */
export function checkEntities(design: Design, question: Question): Check | null {
  const noted = listEntities(design).map(entityName);
  const needed = entitiesOf(question).filter(({ key, from }) => key !== undefined && from === undefined);
  if (noted.length === 0 || needed.length === 0) return null;
  // "User" is a hint for many stores. If it's the name of an entity, it isn't a synonym for another.
  const isTaken = (name: string): boolean =>
    question.entities?.some((entity) => compareNames({ id: name }, entity) === "same") ?? false;
  const missing = needed.filter(
    (entity) => !noted.some((name) => mayMean(name, isTaken(name) ? { ...entity, hints: [] } : entity)),
  );
  const advice = "List the records that each journey writes or reads before you choose their stores.";
  if (missing.length === 0) return { isMet: true, evidence: "You list every entity that the journeys need.", advice };
  const names = formatNameList(missing.map(({ name }) => name));
  return { isMet: false, evidence: `Your entities have nothing like ${names}, which the journeys need.`, advice };
}

/** A list of names is a usual first step, so a missing key leaves the check unassessed. */
export function checkKeys(design: Design): Check | null {
  const entities = listEntities(design);
  if (entities.length === 0) return null;
  const advice = "Give each entity a key that identifies one record and suits its most common lookup.";
  const keyless = entities.filter(({ key }) => !key).map(entityName);
  if (keyless.length > 0)
    return { isMet: null, evidence: `Decide which key you use to look up ${formatNameList(keyless)}.`, advice };
  const keys = entities.map((entity) => `${entityName(entity)} (${entity.key})`);
  return { isMet: true, evidence: `Each entity has a key: ${formatNameList(keys)}.`, advice };
}

const writePath =
  /\/(?:create|add|send|update|delete|remove|cancel|submit|set|save|shorten|reserve)(?:[A-Z_-]\w+)?(?:\?|$)/;

/** In "/posts/{id}/likes?cursor=", the last literal segment names the resource. */
const resourceOf = (path: string): string => path.replace(/[?(].*|\/[{:<][^/]*/g, "").replace(/.*\//, "");

/** Returns true if the question gives the journey this resource: in its model API, or as an entity that it writes. */
function ownsResource({ id }: Journey, { method, path = "" }: Endpoint, question: Question): boolean {
  const isGet = method === "GET";
  const modeled = (question.answer?.api ?? []).filter(
    (each) => each.journey === id && (each.method === "GET") === isGet,
  );
  const written = isGet ? [] : entitiesOf(question).filter(({ writtenBy }) => writtenBy?.includes(id));
  const names = [...modeled.map((each) => resourceOf(each.path)), ...written.map(({ name }) => name)];
  const stems = stemsOf(resourceOf(path)).join();
  return stems !== "" && names.some((name) => stemsOf(name).join() === stems);
}

/** A POST can also read, as a search does, so its method only favors the journeys that write. */
function journeyOf(endpoint: Endpoint, journeys: readonly Journey[], question: Question): Journey | undefined {
  const { method, path = "", summary = "", journey: linked } = endpoint;
  if (linked !== undefined) return findById(journeys, linked);
  const isRead = method === "GET" && !writePath.test(path);
  const eligible = journeys.filter(({ operation }) => !isRead || operation !== "write");
  const owner = onlyItem(eligible.filter((journey) => ownsResource(journey, endpoint, question)));
  if (owner !== undefined) return owner;
  return clearBest(eligible, (journey) => {
    const score =
      4 * journeyScore(resourceOf(path), journey, question) + journeyScore(`${path} ${summary}`, journey, question);
    return journey.operation === "write" && method !== "RPC" ? 2 * score : score;
  });
}

/** Words can mislead, so an endpoint is missing only if every line is understood and each has its own journey. */
export function checkEndpoints(design: Design, spec: Design, question: Question): Check | null {
  const count = design.endpoints.size + noteLines(design, "API").length;
  const journeys = [...spec.journeys.values()];
  if (count === 0 || journeys.length === 0) return null;
  const covered = listEndpoints(design).map((endpoint) => journeyOf(endpoint, journeys, question));
  const missing = excluding(journeys, covered);
  const generalAdvice = "Give each feature an endpoint.";
  if (missing.length === 0) return { isMet: true, evidence: "Your API covers every journey.", advice: generalAdvice };
  const names = quoteNames(spec, missing);
  if (count + missing.length === journeys.length) {
    const advice = withModelEndpoints(`Add an endpoint for ${names}.`, missing, question);
    return { isMet: false, evidence: `Your API has no endpoint for ${names}.`, advice };
  }
  const unread = `I can't tell which endpoint serves ${names}, so your API isn't assessed.`;
  return { isMet: null, evidence: withModelEndpoints(unread, missing, question), advice: generalAdvice };
}

function withModelEndpoints(lead: string, unmatched: readonly Journey[], { answer }: Question): string {
  const endpoints = (answer?.api ?? []).filter(({ journey }) => findById(unmatched, journey));
  const names = endpoints.map(({ method, path }) => `${method} ${path}`);
  return names.length === 0 ? lead : `${lead} The model answer uses ${names.join(", ")}.`;
}

/** A write journey can include a GET, such as polling a job's status, as long as another endpoint makes the write. */
export function checkWrites(design: Design, spec: Design): Check | null {
  const advice = "Use POST, PUT, PATCH, or DELETE for a request that changes data.";
  const endpoints = listEndpoints(design);
  const writers = endpoints.filter(({ method }) => method !== "GET");
  const lacksWriter = (id = ""): boolean =>
    spec.journeys.get(id)?.operation === "write" && !writers.some(({ journey }) => journey === id);
  const unsafe = endpoints.find(
    ({ method, path = "", journey }) => method === "GET" && (writePath.test(path) || lacksWriter(journey)),
  );
  if (!unsafe) return writers.length === 0 ? null : { isMet: true, evidence: "No GET changes data.", advice };
  const evidence = `${endpointName(unsafe)} changes data, but browsers and proxies can cache, prefetch, or repeat a GET.`;
  return { isMet: false, evidence, advice };
}
