import { compareNames } from "#src/analysis/inference/names/role-hints.ts";
import type { ModelAnswer } from "./model-answer.ts";
import type { Question, QuestionEntity, Role, SharedRoleId } from "./question.ts";

export const durableStores: readonly SharedRoleId[] = [
  "database",
  "blob-store",
  "analytics-store",
  "search-index",
  "coordinator",
];

/** These also suit records that need no durable copy. */
export const transientStores: readonly SharedRoleId[] = ["cache", "queue", "service"];

/** Returns the entities that a diagram is checked for. */
export function entitiesOf({ entities = [] }: Question): readonly QuestionEntity[] {
  return entities.filter(({ writtenBy = [], readBy = [] }) => writtenBy.length + readBy.length > 0);
}

/** Returns an entity, followed by those that it's derived from. */
export function lineageOf(entity: QuestionEntity, { entities = [] }: Question): readonly QuestionEntity[] {
  const lineage = new Set([entity]);
  for (const { from } of lineage) {
    const origin = entities.find(({ id }) => id === from);
    if (origin !== undefined) lineage.add(origin);
  }
  return [...lineage];
}

/** Returns the journeys that write an entity, or the one that it's derived from. */
export function writersOf(entity: QuestionEntity, question: Question): readonly string[] {
  return [...new Set(lineageOf(entity, question).flatMap(({ writtenBy = [] }) => writtenBy))];
}

/** A `role` event with this ID says where the entity lives. */
export function placementId({ id, role }: QuestionEntity): string {
  return role ?? `holds-${id}`;
}

/** Names the role or the entity's store that a `role` event is about. */
export function roleName(question: Question, id: string): string {
  const role = question.roles?.find((each) => each.id === id);
  const entity = entitiesOf(question).find((each) => placementId(each) === id);
  return role?.name ?? (entity === undefined ? id : `store for the ${entity.plural}`);
}

export function synonymsOf({ name, plural, hints = [] }: QuestionEntity): readonly string[] {
  return [name, plural, ...hints];
}

/** Returns true if a name shares a word with an entity's names or hints. */
export function mayMean(name: string, entity: QuestionEntity): boolean {
  return synonymsOf(entity).some((word) => compareNames({ id: name }, { id: word }) !== "different");
}

export function isMemoryEnough({ stores = durableStores, namedStores = [] }: QuestionEntity): boolean {
  return [...stores, ...namedStores].includes("cache") || stores.includes("service");
}

/** Adds what follows from the entities: the roles of their stores, and the model answer's table. */
export function withEntityFields(question: Question): Question {
  const { entities, roles, answer } = question;
  if (entities === undefined) return question;
  const added = new Map<string, Role>();
  for (const entity of entities) {
    const id = entity.role;
    if (id !== undefined && !added.has(id) && !roles?.some((role) => role.id === id))
      added.set(id, storeRole(id, entity, question));
  }
  const needsTable = answer !== undefined && answer.entities === undefined;
  return {
    ...question,
    ...(roles && { roles: [...added.values(), ...roles] }),
    ...(needsTable && { answer: { ...answer, entities: entityTable(entities) } }),
  };
}

function storeRole(id: string, entity: QuestionEntity, question: Question): Role {
  const { stores = durableStores, namedStores, hints, writtenBy = [], readBy = [] } = entity;
  const journeys = [...new Set([...writtenBy, ...readBy])];
  return {
    id,
    name: id.replaceAll("-", " "),
    types: stores,
    ...(namedStores && { namedTypes: namedStores }),
    ...(hints && { hints }),
    journeys: journeys.length > 0 ? journeys : writersOf(entity, question),
  };
}

function entityTable(entities: readonly QuestionEntity[]): NonNullable<ModelAnswer["entities"]> {
  return entities.flatMap(({ name, key, fields = [], store = "" }) =>
    key === undefined ? [] : { name, key, fields, store },
  );
}
