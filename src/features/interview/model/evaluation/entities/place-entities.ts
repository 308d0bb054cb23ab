import { followWrites, holdsData, isFed, isJob } from "#src/analysis/inference/entities/follow-writes.ts";
import {
  type Contents,
  type EntityKeywords,
  guessContents,
  mentions,
} from "#src/analysis/inference/entities/guess-contents.ts";
import { compareNames } from "#src/analysis/inference/names/role-hints.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { listedHolders } from "#src/core/design/entities/holders.ts";
import { entityName, journeyName } from "#src/core/design/names.ts";
import { callsFrom, edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { Question, QuestionEntity, SharedRoleId } from "../../questions/question.ts";
import {
  durableStores,
  entitiesOf,
  lineageOf,
  mayMean,
  placementId,
  synonymsOf,
  writersOf,
} from "../../questions/question-entities.ts";
import { isIn, nodesOf, sourcesOf } from "../node-queries.ts";
import { fillsAny } from "../roles/shared-roles.ts";
import type { Confirmations, JourneyPath } from "../sketch-reading.ts";
import { awaitedBy, usedBy, writtenBy } from "./journey-stores.ts";

/** Where one of the question's entities lives in a diagram. */
export interface Placement {
  readonly entity: QuestionEntity;
  /** The journeys that write it, or the entity that it's derived from. */
  readonly writers: readonly string[];
  /** The candidate's answer, or else the suggestion. */
  readonly holders: readonly string[];
  readonly isAnswered: boolean;
  /** The components that its writes reach. */
  readonly reached: ReadonlySet<string>;
  /** Returns true if the component is named for the entity. */
  isNamed(id: string): boolean;
  /** Returns false if the component is a store for other data, even though the entity's writes may reach it. */
  canHold(id: string): boolean;
  suits(id: string): boolean;
}

interface Diagram {
  readonly design: Design;
  readonly question: Question;
  readonly paths: readonly JourneyPath[];
  readonly confirmations: Confirmations | undefined;
}

/** The facts that a suggestion ranks a component by. */
interface Option {
  readonly node: DesignNode;
  readonly contents: Contents;
  readonly suits: boolean;
  readonly isWritten: boolean;
  readonly isRead: boolean;
}

type Rule = (option: Option) => boolean;

export function placeEntities(diagram: Diagram): readonly Placement[] {
  const entities = entitiesOf(diagram.question);
  const placed = new Map<QuestionEntity, Placement>();
  // An entity is placed after the one that it's derived from.
  for (const entity of entities.flatMap((each) => lineageOf(each, diagram.question).toReversed())) {
    const origin = [...placed.values()].find((other) => other.entity.id === entity.from);
    if (!placed.has(entity)) placed.set(entity, placeEntity(diagram, entity, origin));
  }
  return entities.flatMap((entity) => placed.get(entity) ?? []);
}

/** Returns the components that the candidate can choose as a holder, in the diagram's order. */
export function possibleHolders(design: Design, entity: QuestionEntity): readonly string[] {
  const types = [...(entity.stores ?? []), ...(entity.namedStores ?? [])];
  const isStore = ({ id, kind }: DesignNode): boolean =>
    holdsData(design, id) && !isIn(design, id, "broker") && !["cdn", "reverse-proxy", "monitoring"].includes(kind);
  return idsOf([...design.nodes.values()].filter((node) => isStore(node) || fillsAny(design, node, types)));
}

function placeEntity(diagram: Diagram, entity: QuestionEntity, origin: Placement | undefined): Placement {
  const { design, question, paths } = diagram;
  const awaited = awaitedBy(paths);
  const pathsOf = (journeys: readonly string[]) => paths.filter(({ journey }) => journeys.includes(journey));
  const writers = writersOf(entity, question);
  const findWritten = (ignored?: readonly string[]): readonly string[] => [
    ...pathsOf(writers).flatMap((path) => [...writtenBy(design, path, awaited, ignored)]),
    ...(origin?.reached ?? []),
    ...(origin?.writers.length === 0 ? followWrites(design, outsideWriters(diagram, entity, origin), awaited) : []),
  ];
  const written = new Set(findWritten());
  const onWritePath = awaitedBy(pathsOf(writers));
  const used = pathsOf(entity.readBy ?? []).flatMap((path) => [...usedBy(design, path)]);
  const read = new Set([...used, ...used.flatMap((id) => primaryOf(design, id) ?? [])]);
  const words = keywordsOf(diagram, entity);
  const answer = answerFor(diagram, entity);
  const contentsOf = memoize((node: DesignNode): Contents => {
    // A service is named for the records that it handles, so only a hint says that it holds them.
    const own = holdsData(design, node.id) ? words.own : (entity.hints ?? []);
    const contents = guessContents(design, node, { ...words, own });
    // One index can serve several derived entities, so being named for another doesn't rule this one out.
    const isShared = origin !== undefined && contents === "taken" && fillsAny(design, node, ["search-index", "cache"]);
    const isFilled = isOutput(design, node, isShared ? "unrelated" : contents, words, awaited);
    return contents !== "named" && isFilled ? "open" : contents;
  });
  const hasContents = (id: string, ...wanted: readonly Contents[]): boolean =>
    nodesOf(design, [id]).some((node) => wanted.includes(contentsOf(node)));
  const usualTypes = entity.stores ?? durableStores;
  const allTypes = [...usualTypes, ...(entity.namedStores ?? [])];
  const suits = (node: DesignNode): boolean => {
    const isChosen = contentsOf(node) === "named" || answer?.includes(node.id) === true || isStateful(design, node);
    return fillsAny(design, node, isChosen ? allTypes : usualTypes);
  };
  const possible = nodesOf(design, possibleHolders(design, entity));
  const options = possible
    .filter((node) => holdsData(design, node.id) || suits(node))
    .map((node): Option => {
      const { id } = node;
      // Without a writer, a store is in use if its records get to a reader.
      const sources = writers.length === 0 && origin === undefined ? followWrites(design, [id], awaited) : [id];
      return {
        node,
        contents: contentsOf(node),
        suits: suits(node),
        isWritten: written.has(id) || (!holdsData(design, id) && onWritePath.has(id)),
        isRead: [...sources].some((each) => read.has(each)),
      };
    });
  const rules = origin ? rulesForCopy(origin) : rulesForSource(design, options, words, writers.length > 0);
  const primaries = options.filter(({ node }) => primaryOf(design, node.id) === undefined);
  const holders =
    answer ?? confirmedSuggestion(diagram, entity) ?? suggestHolders(design, primaries, rules, usualTypes);
  const given = writers.length === 0 && origin === undefined ? holders.filter((id) => isIn(design, id, "store")) : [];
  const keepers = holders.filter((id) => options.some(({ node, isWritten }) => node.id === id && isWritten));
  const sources = given.length > 0 || writers.length > 0 || origin ? [...given, ...keepers] : holders;
  const sideStores = [...written].filter(
    (id) => !holders.includes(id) && hasContents(id, "unrelated", "taken") && isOnlyMaintained(design, id, awaited),
  );
  return {
    entity,
    writers,
    holders,
    isAnswered: answer !== undefined,
    reached: new Set([...findWritten(keepers.length > 0 ? sideStores : []), ...followWrites(design, sources, awaited)]),
    isNamed: (id) => hasContents(id, "named"),
    canHold: (id) =>
      holders.includes(id) ||
      hasContents(id, "named", "open") ||
      isIn(design, id, "replica", "broker") ||
      (origin?.holders.includes(id) ?? false),
    suits: (id) => nodesOf(design, [id]).some((node) => fillsAny(design, node, allTypes)),
  };
}

/** Returns true if jobs use a database, but only with other databases. A job that relays an outbox also publishes. */
function isOnlyMaintained(design: Design, id: string, awaited: ReadonlySet<string>): boolean {
  const jobs = sourcesOf(design, id).filter((job) => isJob(design, job.id, awaited));
  const targets = jobs.flatMap((job) => edgesFrom(design, job.id).map(({ target }) => target));
  const isDatabase = (node: DesignNode): boolean => fillsAny(design, node, ["database"]);
  return jobs.length > 0 && edgesFrom(design, id).length === 0 && nodesOf(design, targets).every(isDatabase);
}

/** Returns the store that a replica copies, if any. A replica has nothing else, so drawing one must not move an entity. */
export function primaryOf(design: Design, id: string): string | undefined {
  const edges = edgesTo(design, id);
  if (isIn(design, id, "replica")) return edges.find(({ source }) => isIn(design, source, "store"))?.source;
  const kind = design.nodes.get(id)?.kind;
  const replication = edges.filter(({ settings }) => settings?.["mode"] === "replication");
  return replication.find(({ source }) => design.nodes.get(source)?.kind === kind)?.source;
}

/** A service that calls nothing keeps its data in memory. */
function isStateful(design: Design, node: DesignNode): boolean {
  return isIn(design, node.id, "server") && !holdsData(design, node.id) && edgesFrom(design, node.id).length === 0;
}

/** Returns true if the component that fills a store says more about its contents than its name does. */
function isOutput(
  design: Design,
  node: DesignNode,
  contents: Contents,
  { own }: EntityKeywords,
  awaited: ReadonlySet<string>,
): boolean {
  const feeders = sourcesOf(design, node.id).filter(({ id }) => holdsData(design, id) || !awaited.has(id));
  const isOnlyOutput = ({ id }: DesignNode): boolean =>
    isIn(design, id, "broker") || (isFed(design, id) && edgesFrom(design, id).length === 1);
  return (
    feeders.some(({ id }) => isIn(design, id, "store", "replica")) ||
    feeders.some((feeder) => isIn(design, feeder.id, "server") && mentions(feeder, own)) ||
    (contents === "unrelated" && feeders.some(isOnlyOutput))
  );
}

/** If no journey writes an entity, any service that calls its store may, unless it only serves the copy's readers. */
function outsideWriters({ design, paths }: Diagram, copy: QuestionEntity, origin: Placement): readonly string[] {
  const onlyReads = (id: string): boolean => {
    const callers = paths.filter(({ nodes }) => nodes.includes(id));
    return callers.length > 0 && callers.every(({ journey }) => copy.readBy?.includes(journey));
  };
  return idsOf(origin.holders.flatMap((id) => sourcesOf(design, id))).filter(
    (id) => isIn(design, id, "server") && !onlyReads(id),
  );
}

function keywordsOf({ design, question }: Diagram, entity: QuestionEntity): EntityKeywords {
  const entities = entitiesOf(question);
  const rootOf = (each: QuestionEntity) => lineageOf(each, question).at(-1);
  const isRelative = (other: QuestionEntity): boolean => rootOf(other) === rootOf(entity);
  const relatives = entities.filter(isRelative);
  const readers = relatives.flatMap(({ readBy = [] }) => readBy);
  const related = [
    ...relatives.flatMap(synonymsOf),
    ...[...readers, ...writersOf(entity, question)].map((id) => journeyName(design, id)),
    ...readers.flatMap((id) => question.paths?.[id]?.hints ?? []),
  ];
  return {
    own: entity.isUnnamed ? (entity.hints ?? []) : synonymsOf(entity),
    related: entity.hints === undefined ? null : related,
    others: entities.filter((other) => !isRelative(other)).flatMap(({ hints = [] }) => hints),
    system: question.title,
  };
}

/** Returns the stores that the candidate chose, in the interview or with a line such as `orders db holds Order`. */
function answerFor(
  { design, question, confirmations }: Diagram,
  entity: QuestionEntity,
): readonly string[] | undefined {
  const chosen = new Map(Object.entries(confirmations?.roles ?? {})).get(placementId(entity));
  if (chosen !== undefined) return chosen.filter((id) => design.nodes.has(id));
  const listed = [...design.entities.values()]
    .filter((own) => matchEntity(entityName(own), question)?.id === entity.id)
    .flatMap(listedHolders);
  return listed.length === 0 ? undefined : unique(listed);
}

/** The review also evaluates earlier snapshots of the diagram, which can lack the confirmed stores. */
function confirmedSuggestion(
  { design, confirmations }: Diagram,
  entity: QuestionEntity,
): readonly string[] | undefined {
  const holders = new Map(Object.entries(confirmations?.suggestedStores ?? {})).get(placementId(entity));
  return holders?.every((id) => design.nodes.has(id)) ? holders : undefined;
}

/** Returns the only entity that a name means: by its whole name, by a word of it, and then by a hint. */
function matchEntity(name: string, question: Question): QuestionEntity | undefined {
  const { entities = [] } = question;
  const byName = (wanted: string) =>
    entities.filter((each) =>
      [each.name, each.plural, each.id].some((own) => compareNames({ id: name }, { id: own }) === wanted),
    );
  const byHint = entitiesOf(question).filter((each) => mayMean(name, each));
  const [match, rival] = [byName("same"), byName("similar"), byHint].find(({ length }) => length > 0) ?? [];
  return rival === undefined ? match : undefined;
}

/** Ranks the homes of an entity that isn't derived, likeliest first. */
function rulesForSource(
  design: Design,
  options: readonly Option[],
  words: EntityKeywords,
  hasWriters: boolean,
): readonly Rule[] {
  const isUsed: Rule = ({ isWritten, isRead }) => (hasWriters ? isWritten : isRead);
  const usedAs =
    (contents: Contents, suits: boolean): Rule =>
    (option) =>
      isUsed(option) && option.contents === contents && option.suits === suits;
  const hasNamedCaller: Rule = ({ node }) => sourcesOf(design, node.id).some((caller) => mentions(caller, words.own));
  const isSuitable: Rule = (option) => isUsed(option) && option.suits && !isIn(design, option.node.id, "cache");
  // An unnamed cache or index is a copy of the database that its service also calls.
  const isBesideCopy: Rule = ({ node }) =>
    sourcesOf(design, node.id).some(({ id }) =>
      callsFrom(design, id).some(({ target }) =>
        options.some((other) => other.node.id === target && usedAs("open", false)(other)),
      ),
    );
  return [
    usedAs("named", true),
    usedAs("open", true),
    (option) => usedAs("unrelated", true)(option) && hasWriters && hasNamedCaller(option),
    ({ node, contents, suits }) => contents === "named" && suits && holdsData(design, node.id),
    usedAs("named", false),
    (option) => isSuitable(option) && isBesideCopy(option),
    usedAs("open", false),
    usedAs("unrelated", true),
    isSuitable,
  ];
}

/** Ranks the homes of a derived copy, likeliest first. Without a store of its own, it's computed from its origin. */
function rulesForCopy(origin: Placement): readonly Rule[] {
  const isOrigin: Rule = ({ node }) => origin.holders.includes(node.id);
  const isOpen: Rule = (option) => option.isRead && (option.contents === "open" || isOrigin(option));
  return [
    (option) => option.isRead && option.suits && option.contents === "named" && !isOrigin(option),
    (option) => isOpen(option) && option.suits && option.isWritten,
    ({ isRead, contents }) => isRead && contents === "named",
    (option) => isOpen(option) && option.isWritten,
    ({ suits, contents, isWritten }) => suits && contents === "named" && isWritten,
    (option) => isOpen(option) && option.suits,
    isOrigin,
  ];
}

/** Returns the components that meet the first rule that any meets. Among unnamed ones, the entity's first type wins. */
function suggestHolders(
  design: Design,
  options: readonly Option[],
  rules: readonly Rule[],
  types: readonly SharedRoleId[],
): readonly string[] {
  const stores = options.filter(({ node }) => holdsData(design, node.id));
  // A location service in front of a location cache isn't the store itself.
  const isFront = ({ node }: Option): boolean =>
    !holdsData(design, node.id) &&
    callsFrom(design, node.id).some(({ target }) =>
      stores.some((store) => store.node.id === target && store.suits && ["named", "open"].includes(store.contents)),
    );
  const eligible = options.filter((option) => !isFront(option));
  const best = rules.map((rule) => eligible.filter(rule)).find(({ length }) => length > 0) ?? [];
  const nodes = best.map(({ node }) => node);
  const inStores = nodes.filter(({ id }) => holdsData(design, id));
  if (best.some(({ contents }) => contents === "named")) {
    // Beside a store, a broker or a worker only passes the records on.
    const hasStore = nodes.some(({ id }) => isIn(design, id, "store", "cache"));
    return idsOf(nodes.filter(({ id, kind }) => !hasStore || !(kind === "worker" || isIn(design, id, "broker"))));
  }
  const byType = types.map((type) => nodes.filter((node) => fillsAny(design, node, [type])));
  return idsOf([...byType, inStores].find(({ length }) => length > 0) ?? nodes);
}
