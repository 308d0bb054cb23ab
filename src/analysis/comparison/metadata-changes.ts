import { checkSavedQuestion } from "#src/analysis/compile/check-saved-question.ts";
import { describePrices } from "#src/analysis/metrics/cost-text.ts";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { savedQuestionTitle } from "#src/analysis/what-if/saved-questions.ts";
import { annotationLabels } from "#src/core/design/annotations.ts";
import type { Annotation, Decision, Entity, Requirements, Scenario, Table } from "#src/core/design/document.ts";
import { endpointName, entityName, recordName } from "#src/core/design/names.ts";
import { requirementFields } from "#src/core/design/requirements.ts";
import { plainText } from "#src/core/design/text/markdown.ts";
import { capitalize } from "#src/core/util/format.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { VersionPair } from "./compared-version.ts";
import { type ChangeType, type DesignChange, findEditedRecords, recordsOnlyIn } from "./design-change.ts";
import { describeEntityChanges } from "./entity-changes.ts";

/** Finds changes to everything except the components, connections, and journeys. */
export function findMetadataChanges({ before, after, catalog }: VersionPair): readonly DesignChange[] {
  const [earlier, later] = [before.design, after.design];
  const scenarioName = (scenario: Scenario): string => {
    // An unnamed question's title changes with its effects, and the user knows the earlier title.
    const saved = earlier.scenarios.get(scenario.id);
    return `Saved scenario “${scenario.name || savedQuestionTitle(saved ? earlier : later, saved ?? scenario)}”`;
  };
  const broken = [...later.scenarios.values()].filter((scenario) => {
    const saved = earlier.scenarios.get(scenario.id);
    const wasValid = saved && checkSavedQuestion(earlier, catalog, saved) === null;
    return wasValid && checkSavedQuestion(later, catalog, scenario) !== null;
  });
  const brokenIds = new Set(broken.map(({ id }) => id));
  return [
    ...(earlier.name === later.name
      ? []
      : [changed("The design", `was renamed from ${earlier.name}`, { isSentence: true })]),
    ...(sameJson(earlier.about, later.about) ? [] : [changed("Summary, authors, or goals", "edited")]),
    ...requirementChanges(earlier.requirements, later.requirements),
    ...priceChanges(before, after),
    ...recordChanges(earlier.annotations, later.annotations, noteName, ({ text = "", points }) => [text, points], true),
    ...recordChanges(earlier.views, later.views, (view) => `View “${recordName(view)}”`),
    ...recordChanges(earlier.scenarios, later.scenarios, scenarioName, (each) => brokenIds.has(each.id) || each),
    ...broken.map((each) =>
      changed(scenarioName(each), "lost a target, so it has no answer", { isSentence: true, isStandalone: true }),
    ),
    ...recordChanges(earlier.decisions, later.decisions, decisionName),
    ...recordChanges(earlier.proposals, later.proposals, ({ name }) => `Proposal “${name}”`),
    // With constant content, this lists only the added and removed entities.
    ...recordChanges(earlier.entities, later.entities, entitySubject, () => null),
    ...findEditedRecords(
      earlier.entities,
      later.entities,
      (previous, entity) => describeEntityChanges(previous, entity, earlier, later),
      (entity) => ({ subject: entitySubject(entity), elementIds: [] }),
    ),
    ...recordChanges(earlier.endpoints, later.endpoints, (endpoint) => `Endpoint ${endpointName(endpoint)}`),
  ];
}

const entitySubject = (entity: Entity): string => `Entity ${entityName(entity)}`;

function changed(subject: string, description: string, overrides: Partial<DesignChange> = {}): DesignChange {
  return { changeType: "changed", subject, description, elementIds: [], ...overrides };
}

function requirementChanges(before: Requirements, after: Requirements): readonly DesignChange[] {
  return requirementFields.flatMap(({ name, title, unit }) => {
    const [previous, current] = [before[name], after[name]].map((value) =>
      value === undefined ? "not set" : formatSetting(value, unit),
    );
    return previous === current ? [] : [changed(title, `${previous} → ${current}`, { isStandalone: true })];
  });
}

function priceChanges(before: VersionPair["before"], after: VersionPair["after"]): readonly DesignChange[] {
  const [previous, current] = [before, after].map(({ design }) => describePrices(design.prices));
  const [customBefore, customAfter] = [before.design.prices?.own ?? {}, after.design.prices?.own ?? {}];
  return [
    ...(previous === current ? [] : [changed("Prices", `${previous} → ${current}`)]),
    ...(sameJson(customBefore, customAfter) ? [] : [changed("Prices", "custom prices changed")]),
  ];
}

/** Reports added, removed, and edited records by name, without the details of each edit. */
function recordChanges<Item extends { readonly id: string }>(
  before: Table<Item>,
  after: Table<Item>,
  nameOf: (item: Item) => string,
  content = (item: Item): unknown => item,
  isOnCanvas = false,
): readonly DesignChange[] {
  const identify = (item: Item) => ({ subject: nameOf(item), elementIds: isOnCanvas ? [item.id] : [] });
  const onlyIn = (changeType: ChangeType, table: Table<Item>, other: Table<Item>) =>
    recordsOnlyIn(table, other).map((item) => ({ changeType, description: "", ...identify(item) }));
  return [
    ...onlyIn("new", after, before),
    ...onlyIn("gone", before, after),
    ...findEditedRecords(
      before,
      after,
      (previous, item) => (sameJson(content(previous), content(item)) ? [] : ["edited"]),
      identify,
    ),
  ];
}

const maxChars = 48;

export function noteName({ type, text = "" }: Annotation): string {
  const normalized = plainText(text).replace(/\s+/g, " ").trim();
  const title = capitalize(annotationLabels[type]);
  if (normalized === "") return title;
  return `${title} “${normalized.length > maxChars ? `${normalized.slice(0, maxChars).trimEnd()}…` : normalized}”`;
}

function decisionName({ id, title, text, accepts }: Decision): string {
  return `${accepts === undefined ? "Decision" : "Accepted risk"}: ${title ?? text ?? id}`;
}
