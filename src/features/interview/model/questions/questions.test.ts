import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { structuralRules } from "#src/analysis/risks/rules/structural-rules.ts";
import { excluding } from "#src/core/util/collections.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { loadModelAnswer } from "./load-model-answer.ts";
import { type Question, sharedRoleIds, type Test } from "./question.ts";
import { questionEntries } from "./question-catalog.ts";
import { loadSpec } from "./question-designs.ts";
import { entitiesOf, writersOf } from "./question-entities.ts";

/** Returns every design check in an interview question, including nested ones. */
function testsIn({ expects, curveBalls }: Question): readonly Test[] {
  const flatten = (test: Test): readonly Test[] => [test, ...("of" in test ? test.of.flatMap(flatten) : [])];
  return [
    ...expects.map((condition) => condition.test),
    ...curveBalls.flatMap((curveball) => curveball.expects),
  ].flatMap(flatten);
}

const categories = new Set([...catalog.values()].map(({ role }) => `*${role}`));
const rules = new Set([
  ...[...structuralRules, ...[...catalog.values()].flatMap((kind) => kind.rules)].map(({ id }) => id),
  "target.latency-missed",
  "retries.unstable",
]);

test.each(questionEntries)(
  "the question $id matches its index entry and refers only to known types, journeys, and rules",
  async (entry) => {
    const question = await questionOf(entry.id);
    expect([question.id, question.title, question.levels]).toEqual([entry.id, entry.title, entry.levels]);
    const journeys = [...(await loadSpec(question)).journeys.keys()];
    const roleIds = [...sharedRoleIds, ...(question.roles ?? []).map(({ id }) => id)];
    const known = new Set(["any", "own", ...catalog.keys(), ...categories, ...roleIds.map((id) => `@${id}`)]);
    const effects = question.curveBalls.flatMap((curveball) => curveball.effects ?? []);
    expect(effects.flatMap(({ parts = [] }) => parts).filter((selector) => !known.has(selector))).toEqual([]);
    for (const { via = [], deliveries = [] } of entitiesOf(question)) {
      const selectors = [...via, ...deliveries.flatMap(({ to }) => to)];
      expect(selectors.filter((selector) => !known.has(selector))).toEqual([]);
    }
    const hinted = [
      ...Object.keys(question.paths ?? {}),
      ...(question.roles ?? []).flatMap((role) => role.journeys ?? []),
    ];
    expect(hinted.filter((id) => !journeys.includes(id))).toEqual([]);
    for (const check of testsIn(question)) {
      const selectors =
        "parts" in check ? [...(check.parts ?? []), ...((check.type === "has" && check.after) || [])] : [];
      expect(selectors.filter((selector) => !known.has(selector))).toEqual([]);
      if ("journey" in check && check.journey !== undefined) expect(journeys).toContain(check.journey);
      if (check.type === "finding") expect(check.none.filter((rule) => !rules.has(rule))).toEqual([]);
    }
    expect(Object.values(question.facts).filter((fact) => fact?.isDecisive === true).length).toBeGreaterThanOrEqual(1);
  },
);

/** A sound design can serve these journeys without a data store. */
const statelessJourneys: Readonly<Record<string, readonly string[]>> = {
  "collaborative-editor": ["cursor"],
  "real-time-bidding": ["sign-in"],
  "ride-hailing": ["estimate"],
  "self-healing": ["request"],
  "unique-ids": ["generate", "batch"],
};

/** These entities come from outside the question's journeys. */
const givenEntities: Readonly<Record<string, readonly string[]>> = {
  "food-delivery": ["MenuItem"],
  "high-traffic-web": ["Product"],
  maps: ["Tile", "RoadSegment"],
  "microservices-platform": ["Product", "Account"],
  "nearby-places": ["Place", "PlaceDocument"],
  notifications: ["Preference"],
  "online-judge": ["Problem"],
  "rpc-services": ["Price"],
  "social-feed": ["Profile"],
  "three-tier-vpc": ["Product"],
  "video-streaming": ["Video", "Segment"],
};

const questions = await Promise.all(questionEntries.map(({ id }) => questionOf(id)));

test.each(questions.filter(({ kind }) => kind === "design"))(
  "the entities of $id cover its journeys and its API, and each has a writer unless it's given",
  async (question) => {
    const entities = entitiesOf(question);
    const journeys = [...(await loadSpec(question)).journeys.keys()];
    const users = entities.flatMap(({ writtenBy = [], readBy = [] }) => [...writtenBy, ...readBy]);
    expect(excluding(journeys, users)).toEqual(statelessJourneys[question.id] ?? []);

    const unwritten = entities.filter((entity) => writersOf(entity, question).length === 0);
    expect(unwritten.map(({ name }) => name)).toEqual(givenEntities[question.id] ?? []);

    const listed = (question.entities ?? []).filter(({ key }) => key !== undefined).map(({ name }) => name);
    const api = (await loadModelAnswer(question.id))?.api ?? [];
    const exposed = api.flatMap(({ entity }) => entity ?? []);
    expect(excluding(exposed, listed)).toEqual([]);
  },
);
