import { kindDirectory } from "#library/catalog.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design, DesignEdge, DesignNode, Journey, JsonValue, Problem } from "#src/core/design/document.ts";
import { currentVersion } from "#src/core/design/file/format-version.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { upgradeRecord } from "#src/core/design/file/upgrade-design.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { emptyContainerSize } from "#src/core/design/node-sizes.ts";
import { listedCalls, withListedCalls } from "#src/core/design/route.ts";
import { appendTo, idsOf, joinNonEmpty } from "#src/core/util/collections.ts";
import { Draft } from "../design-draft.ts";
import { planHolding, planUses } from "../entities/plan-entities.ts";
import type { ParsedDeclarations, ParsedText, Statement, TextError, TextRange } from "../parsed-text.ts";
import { decodeLineBreaks } from "../quoted-text.ts";
import { defaultIdOf, type Facts, fieldsOf, fromFacts, guessKeyOf, mapReferences, toFacts } from "./record-facts.ts";

type TableName = "nodes" | "edges" | "journeys";

/** A record before `upsertRecords` validates it. */
type Unchecked = DesignNode & DesignEdge & Journey;

interface Declared {
  /** The design with the declared records. The rest of the text is an edit of it. */
  readonly design: Design;
  /** `design` without the records that still need inference. */
  readonly stored: Design;
  readonly rest: ParsedText;
  /** The declared connections, in the order of their lines. */
  readonly edgeIds?: readonly string[];
  readonly error: TextError | null;
}

/** Adds a text's declarations to a design without any inference. A record with the same name or ends is updated. */
export function planDeclarations(parsed: ParsedText, before: Design): Declared {
  const unchanged = { design: before, stored: before, rest: parsed };
  if (parsed.declarations === undefined) return { ...unchanged, error: null };
  const { statements, notes } = parsed.declarations;
  const planner = new DeclarationPlanner(before, parsed.declarations);
  const error = parsed.declarations.error ?? planner.errors[0] ?? null;
  if (error !== null) return { ...unchanged, error };
  const { draft } = planner;
  const tables = {
    nodes: [...draft.nodes.values()],
    edges: [...draft.edges.values()],
    journeys: [...draft.journeys.values()],
    entities: [...draft.entities.values()],
  };
  // A declaration can say anything that a design file can, such as a cycle of groups, so it needs the same checks.
  const read = readDesignValue(
    { format: "plimsoll", version: currentVersion, ...draft.fields, ...tables },
    kindDirectory,
  );
  const result = read.ok ? upsertRecords(before, { records: draft.changes(), kinds: kindDirectory }) : read;
  if (!result.ok) {
    const [{ code, message, expected, path }] = [result.problem].flat() as [Problem];
    const [, table, index] = /^\$\.(\w+)\[(\d+)/.exec(path) ?? [];
    const id = tables[table as TableName]?.[Number(index)]?.id;
    const { at } =
      statements.find((each) => each.subject === table && planner.ids.get(each) === id) ?? parsed.declarations;
    return { ...unchanged, error: { at, code, message, expected } };
  }
  const design = result.value;
  const nodes = [...parsed.nodes];
  const declaredNotes = notes.map(({ at, text, owner = "" }) => {
    const id = planner.references.nodes.get(owner);
    const mention = { at, name: owner, isQuoted: true, isForcedNew: false, isGroup: false };
    return { at, text: decodeLineBreaks(text), ...(id && { nodeIndex: nodes.push({ ...mention, id }) - 1 }) };
  });
  const stored = { nodes: new Map(design.nodes), edges: new Map(design.edges), journeys: new Map(design.journeys) };
  for (const [table, id] of planner.uninferred) stored[table].delete(id);
  for (const { id, source, target } of design.edges.values())
    if (!stored.nodes.has(source) || !stored.nodes.has(target)) stored.edges.delete(id);
  const rest = { ...parsed, nodes, notes: [...declaredNotes, ...parsed.notes] };
  const edgeIds = statements.flatMap((each) => (each.subject === "edges" && planner.ids.get(each)) || []);
  return { design, stored: { ...design, ...stored }, rest, edgeIds, error };
}

/** Returns the facts that a declaration can't state, such as a position. */
export function diagramFacts(record: object, table: TableName): Facts {
  const declarable = new Set(["guessed", ...fieldsOf(table).map(({ name }) => name)]);
  return new Map([...toFacts(record)].filter(([path]) => !path.includes(".") && !declarable.has(path)));
}

class DeclarationPlanner {
  readonly draft: Draft;
  readonly errors: TextError[] = [];
  readonly ids = new Map<Statement, string>();
  /** The ID for each name or "@ID" in the text. */
  readonly references = { nodes: new Map<string, string>(), journeys: new Map<string, string>() };
  readonly uninferred: (readonly [TableName, string])[] = [];
  /** The declared connections' IDs, by their ends. */
  readonly #between = new Map<string, string[]>();
  /** The records that no statement has updated yet, by table and name, or by their ends. */
  readonly #unmatched: Map<string, { readonly id: string }[]>;
  readonly #version: number;
  readonly #isEdit: boolean;
  readonly #matchesNames: boolean;

  constructor(before: Design, { statements, holdings, version, isEdit, matchesNames }: ParsedDeclarations) {
    this.draft = new Draft(before);
    this.#version = version;
    this.#isEdit = isEdit;
    this.#matchesNames = matchesNames === true;
    for (const table of isEdit ? (["nodes", "journeys"] as const) : []) {
      for (const { id, name } of before[table].values()) if (name) this.references[table].set(name, id);
      for (const id of before[table].keys()) this.references[table].set(`@${id}`, id);
    }
    const named = (table: "nodes" | "journeys") =>
      [...before[table].values()].map(({ id, name = `@${id}` }) => ({ id, key: `${table} ${name}` }));
    const edges = [...before.edges.values()].map(({ id, source, target }) => ({
      id,
      key: `edges ${source} ${target}`,
    }));
    this.#unmatched = Map.groupBy([...named("nodes"), ...named("journeys"), ...edges], ({ key }) => key);
    // A statement can refer to a later one, so the IDs come first.
    for (const statement of statements) {
      const { subject, names: [name = ""] = [], facts } = statement;
      if (subject !== "nodes" && subject !== "journeys") continue;
      const id = this.#assignId(statement, subject, name, name);
      this.references[subject].set(`@${facts.get("id") ?? id}`, id);
      if (name !== "") this.references[subject].set(name, id);
    }
    for (const { at, store, entities } of holdings) {
      const id = store === null ? undefined : (this.references.nodes.get(store) ?? this.#reject({ at }, store));
      planHolding(this.draft, id, entities, true);
    }
    let journeyId = "";
    for (const statement of statements) {
      const { subject } = statement;
      if (subject === "design") this.#setDesignFacts(statement);
      else if (subject === "calls") this.#addCall(statement, journeyId);
      else journeyId = this.#addRecord(statement, subject);
    }
  }

  #assignId(statement: Statement, table: TableName, key: string, slug: string): string {
    const { draft } = this;
    const wanted = String(statement.facts.get("id") ?? defaultIdOf(slug));
    const isTaken = draft[table].has(wanted) || (table === "edges" && draft.nodes.has(wanted));
    const matchesId = this.#isEdit && (!this.#matchesNames || statement.facts.has("id"));
    const matched = matchesId ? wanted : this.#unmatched.get(`${table} ${key}`)?.shift()?.id;
    let id = matched ?? (isTaken ? null : wanted);
    while (id === null) {
      const next = draft.newId(wanted);
      if (!draft[table].has(next)) id = next;
    }
    if (!draft[table].has(id)) draft[table].set(id, { id } as Unchecked);
    this.ids.set(statement, id);
    return id;
  }

  #setDesignFacts({ facts }: Statement): void {
    const { requirements, prices: { own: ownBefore = {}, ...pricesBefore } = {} } = this.draft.design;
    const old = toFacts({ requirements, prices: pricesBefore, own: ownBefore });
    const { prices, own, ...fields } = fromFacts(new Map([...old, ...facts])) as Record<string, object>;
    if (facts.size > 0) this.draft.fields = { ...fields, prices: { ...prices, ...(own && { own }) } };
  }

  #endsOf({ names }: Statement): readonly string[] {
    return names.map((name) => this.references.nodes.get(name) ?? "");
  }

  #reject({ at }: Pick<Statement, "at">, name: string): undefined {
    const message = `The design block doesn't declare “${name}”.`;
    this.errors.push({ at, code: "missing-reference", message, expected: "a declaration, or no mention of it" });
  }

  #rejectUse(at: TextRange, message: string): void {
    this.errors.push({ at, code: "missing-reference", message, expected: "an entity from a “holds” line" });
  }

  #edgesBetween(source: string, target = ""): readonly string[] {
    if (!this.#isEdit) return this.#between.get(`${source} ${target}`) ?? [];
    return idsOf([...this.draft.edges.values()].filter((edge) => edge.source === source && edge.target === target));
  }

  #addCall(statement: Statement, journeyId: string): void {
    const { names, facts } = statement;
    const [caller = "", target] = this.#endsOf(statement);
    const resolved = mapReferences(
      facts,
      (_, name) => this.references.nodes.get(name) ?? this.#reject(statement, name),
    );
    const { edge: number = 1, ...call } = fromFacts(resolved);
    const edge = this.#edgesBetween(caller, target)[Number(number) - 1];
    const journey = this.draft.journeys.get(journeyId);
    if (journey === undefined || caller === "" || (edge === undefined && names[1] !== "")) {
      this.#reject(statement, joinNonEmpty(names, " -> "));
      return;
    }
    const calls = [...(listedCalls(journey, caller) ?? []), ...(edge === undefined ? [] : [{ edge, ...call }])];
    this.draft.journeys.set(journeyId, withListedCalls(journey, caller, calls));
  }

  #addRecord(statement: Statement, table: TableName): string {
    const { facts, rules, inference } = statement;
    const [source = "", target = ""] = this.#endsOf(statement);
    if (table === "edges" && !(source && target)) this.#reject(statement, statement.names[source ? 1 : 0] ?? "");
    const ends = `${source} ${target}`;
    const id = this.ids.get(statement) ?? this.#assignId(statement, table, ends, `${source}-to-${target}`);
    if (table === "edges") appendTo(this.#between, ends, id);
    const { kind = "", settings = {} } = fromFacts(facts);
    let isOutdated =
      inference === "outdated" || (kind !== "" && kindDirectory.checkSettings(String(kind), settings).length > 0);
    const resolve = (isGuess: boolean) =>
      mapReferences(new Map([...facts].filter(([path]) => rules.has(path) === isGuess)), (of, name) => {
        const found = this.references[of].get(name);
        if (found === undefined && isGuess) isOutdated = true;
        return found ?? (isGuess ? undefined : this.#reject(statement, name));
      });
    // A component needs a type and a journey needs its rate, so those guesses stay.
    const guesses = [...resolve(true)].filter(([path]) => !isOutdated || (table !== "edges" && !path.includes(".")));
    const old: Partial<Unchecked> = { ...(this.draft.before[table].get(id) as Unchecked | undefined) };
    const { settings: _settings, guessed: _guessed, route: _route, uses: _uses, ...kept } = old;
    const keepsShape = table === "edges" && old.source === source && old.target === target;
    const oldFacts = this.#isEdit
      ? diagramFacts(keepsShape ? old : kept, table)
      : toFacts({ ...kept, settings: (old.kind ?? "") === kind ? userSettings(old) : {} });
    const record: Record<string, JsonValue> = {
      ...(kindDirectory.isContainer(String(kind)) && { size: emptyContainerSize }),
      ...fromFacts(new Map([...oldFacts, ...guesses, ...resolve(false)])),
      ...(table === "edges" && { source, target }),
      ...(inference !== "off" && {
        guessed: Object.fromEntries(guesses.map(([path]) => [guessKeyOf(path), rules.get(path) ?? ""])),
      }),
      id,
    };
    const format = { version: this.#version, kinds: kindDirectory };
    this.draft[table].set(id, upgradeRecord(table, record as unknown as Unchecked, format) as Unchecked);
    if (statement.uses) planUses(this.draft, id, statement.uses, ({ at, text }) => this.#rejectUse(at, text));
    if (inference === null || isOutdated) this.uninferred.push([table, id]);
    return id;
  }
}
