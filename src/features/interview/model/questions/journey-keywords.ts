import { analyticsKinds, messageBrokerKinds } from "#library/families.ts";
import type { Design, Journey } from "#src/core/design/document.ts";
import { onlyItem, unique } from "#src/core/util/collections.ts";
import { mapJourneys } from "./map-design.ts";
import type { Question, QuestionEntity, SharedRoleId, Test } from "./question.ts";
import { entitiesOf, isMemoryEnough, writersOf } from "./question-entities.ts";

/** The component types that only some journeys use. Any journey can use a database or a service. */
const kindsByRole: Readonly<Partial<Record<SharedRoleId, readonly string[]>>> = {
  cache: ["cache"],
  "blob-store": ["object-storage", "file-storage"],
  "search-index": ["search-index"],
  "analytics-store": [...analyticsKinds],
  queue: [...messageBrokerKinds],
  worker: [...messageBrokerKinds],
  "connection-holder": ["websocket-gateway"],
  "payment-provider": ["payment-provider", "external-api"],
  "notification-provider": ["notification-provider"],
  partner: ["external-api"],
};

export const flattenTest = (test: Test): readonly Test[] => ("of" in test ? test.of.flatMap(flattenTest) : [test]);

/** Returns the shared roles that a test's selectors name, directly or through one of the question's roles. */
export function sharedRolesIn({ roles = [] }: Question, parts: readonly string[]): readonly string[] {
  return parts.flatMap((selector) => {
    const role = roles.find(({ id }) => selector === `@${id}`);
    return role === undefined ? selector.replace("@", "") : [...role.types, ...(role.namedTypes ?? [])];
  });
}

/** Returns the ID of the role or shared role that must store an entity, if there's no choice. */
const onlyStoreOf = ({ role, stores = [] }: QuestionEntity): string | undefined => role ?? onlyItem(stores);

function keywordsOf(question: Question, { id: journey, operation }: Journey): readonly string[] {
  const written = entitiesOf(question).filter((entity) => writersOf(entity, question).includes(journey));
  const read = entitiesOf(question).filter(({ readBy }) => readBy?.includes(journey));
  const { hints = [], isPublic = false } = question.paths?.[journey] ?? {};
  const roles = (question.roles ?? []).filter(({ journeys }) => journeys?.includes(journey));
  const tests = question.expects
    .flatMap(({ test }) => flattenTest(test))
    .filter((test) => "journey" in test && test.journey === journey);
  const needed = tests.flatMap((test) => {
    if (test.type === "has" && test.atMost === undefined)
      return [...sharedRolesIn(question, test.parts), ...(test.reached === "later" ? ["queue"] : [])];
    if (test.type !== "figure" || test.figure !== "visits" || !test.atMost) return [];
    // Some requests do reach the origin of a CDN, and writes that must avoid a database belong in a cache.
    const limited = sharedRolesIn(question, test.parts ?? []);
    return [
      ...limited.filter((id) => id === "blob-store"),
      ...(operation === "write" && limited.includes("database") ? ["cache"] : []),
    ];
  });
  const used = entitiesOf(question).filter((entity) => written.includes(entity) || read.includes(entity));
  const stores = used.flatMap((entity) => onlyStoreOf(entity) ?? []);
  const required = [...needed, ...stores, ...roles.flatMap(({ types }) => types)];
  // A journey needs the type "cache" only if no database would do, because its writes then skip unnamed databases.
  const isInMemory = ![
    ...tests.flatMap((test) => (test.type === "has" ? test.parts : [])),
    ...roles.flatMap(({ types }) => types),
  ].some((id) => id.endsWith("database"));
  const isDurable = written.some((entity) => !isMemoryEnough(entity));
  const kinds = required.flatMap((id) =>
    id === "cache" && (!isInMemory || isDurable) ? [] : (kindsByRole[id as SharedRoleId] ?? []),
  );
  // As keywords, these two words would stand for component types.
  const words = [...hints, ...roles.flatMap((role) => role.hints ?? [])].filter(
    (word) => word !== "cache" && word !== "cdn",
  );
  const traits = [
    ...read.flatMap((entity) => ["stored-data", ...writersOf(entity, question).map((id) => `from-${id}`)]),
    ...(tests.some((test) => test.type === "figure" && test.figure === "visits") && operation === "write"
      ? ["in-memory"]
      : []),
  ];
  return unique([...words, ...kinds, ...traits, ...(isPublic ? ["cdn"] : [])]);
}

/** Adds what the question knows about each journey as keywords, which path inference matches to the diagram. */
export function withJourneyKeywords(design: Design, question: Question): Design {
  if (question.roles === undefined) return design;
  return mapJourneys(design, (journey) => ({ ...journey, keywords: keywordsOf(question, journey) }));
}
