import { catalog, kindDirectory } from "#library/catalog.ts";
import { productOfPreset, productsOf } from "#src/core/appearance/products-of.ts";
import type { Design, DesignNode, Journey, Settings } from "#src/core/design/document.ts";
import { confirmGuesses, isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { presetForName } from "#src/core/inference/names/preset-for-name.ts";
import { definedFields, descending } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { isMisread, writeFacts } from "./facts/write-facts.ts";
import { typeInParentheses } from "./name-qualifiers.ts";
import { baseNameOf } from "./node-name-index.ts";
import { noTarget, parseTextSyntax } from "./parse-text-syntax.ts";
import type { ParsedNode } from "./parsed-text.ts";
import { resolveNewNode } from "./plan-node.ts";
import { quoteText } from "./quoted-text.ts";
import { parseCallOptions } from "./read-label.ts";
import { writeJourneys, writeSettings } from "./write-amounts.ts";

/** The text for a component's first appearance, with (`typed`) and without (`untyped`) its type in parentheses. */
interface Mention {
  readonly typed: string;
  /** The text without the type. Null if it would parse to a different type or lose the product preset. */
  readonly untyped: string | null;
  /** The node that results from parsing the text without its type, before a type is inferred from its connections. */
  readonly read: DesignNode;
}

/** Writes components with unique names, so that each mention resolves to the right component. */
export class NodeWriter {
  readonly #names = new Map<string, string>();
  readonly #first = new Map<string, string>();

  /** @param inBlocks the journeys whose rates are written elsewhere */
  constructor(design: Design, isExplicit: boolean, inBlocks: readonly Journey[]) {
    const taken = new Set<string>();
    const mentions: Mention[] = [];
    const journeys = [...design.journeys.values()].filter((journey) => !inBlocks.includes(journey));
    const baseNames = new Set([...design.nodes.values()].map(({ name = "" }) => baseNameOf(name)));
    for (const node of design.nodes.values()) {
      const title = catalog.get(node.kind)?.title ?? node.kind;
      const name = (node.name ?? node.id).trim() === "" ? title : (node.name ?? node.id);
      let own = name;
      for (let number = 2; taken.has(normalizeForSearch(own)); number += 1) own = `${name} ${number}`;
      taken.add(normalizeForSearch(own));
      // Quote a name such as "API" if it could otherwise match "API (Go)".
      const plain = baseNames.has(normalizeForSearch(own)) ? quoteText(own) : writeName(own);
      this.#names.set(node.id, plain);
      const started = journeys.filter(({ source }) => source === node.id);
      const rates = writeJourneys(design, started, isExplicit);
      const mention = writeMention(node, own, plain, rates, isExplicit);
      // A worker with an explicit type gets no guessed speed, so the speed is written along with the type.
      const speed = ["productId", "concurrency"].filter((key) => node.guessed?.[key] === "worker");
      const pinned = node.kind === "worker" ? confirmGuesses(node, speed) : node;
      const { typed } = pinned === node ? mention : writeMention(pinned, own, plain, rates, isExplicit);
      mentions.push({ ...mention, typed });
    }
    const untyped = findInferable(design, mentions);
    for (const mention of mentions) {
      this.#first.set(mention.read.id, (untyped.has(mention.read.id) ? mention.untyped : null) ?? mention.typed);
    }
  }

  /** Returns the text for a repeated mention of a component. */
  repeatMention(id: string): string {
    return this.#names.get(id) ?? quoteText(id);
  }

  /**
   * Returns the text that introduces a component: its name, its numeric settings, and its type unless the name implies
   * it.
   */
  first(id: string): string {
    return this.#first.get(id) ?? this.repeatMention(id);
  }
}

function writeName(name: string): string {
  const component = parseSingleNode(name);
  // Quote the name unless it parses back unchanged, because a shortened name could match another component.
  const isPlain = component !== null && component.name === name && resolveNewNode(component).name === name;
  // Also quote a name that looks like a call option. After a comma, it would parse as part of the previous label.
  return isPlain && !noTarget.test(name) && !/^design$/i.test(name) && parseCallOptions(name) === null
    ? name
    : quoteText(name);
}

function writeMention(
  node: DesignNode,
  name: string,
  plain: string,
  rates: readonly string[],
  isExplicit: boolean,
): Mention {
  const { id, kind } = node;
  const settings = userSettings(node);
  const written = writeSettings(kind, settings).filter(([key, text]) => !isMisread(node, key, text));
  const chosen = findProduct(
    name,
    kind,
    settings,
    new Set(written.map(([key]) => key)),
    isExplicit ? presetIdsOf(node) : [],
  );
  const product = chosen?.isImplied ? null : chosen;
  const own = Object.fromEntries(written.map(([key]) => [key, settings[key] ?? null]));
  const implied: Partial<Settings> = {
    ...chosen?.preset,
    // A typed machine replaces the preset's size.
    ...(chosen?.preset["machine"] !== settings["machine"] && { cpusPerInstance: undefined, ramBytes: undefined }),
    ...own,
    ...(written.some(([, text]) => text.includes("read replica")) && { readFrom: "replicas" }),
  };
  const others = Object.keys(settings).filter((key) => !sameJson(settings[key], implied[key]));
  for (const key of others) own[key] = settings[key] ?? null;
  const facts = writeFacts(node, others);
  const amounts = [
    ...written.filter(([key]) => product?.preset[key] !== settings[key]).map(([, text]) => text),
    ...rates,
  ];
  const type = product?.title ?? (catalog.get(kind)?.title ?? kind).toLowerCase();
  const isGroup = kindDirectory.isContainer(kind);
  const inQuotes = quoteText(name);
  const textOf = (label: string, ...types: readonly string[]): string => {
    const items = [...types, ...facts];
    return [label, ...(items.length > 0 ? [`(${items.join(", ")})`] : []), ...amounts].join(" ");
  };
  const kindOf = (text: string): string | null => {
    const component = parseCallOptions(text) === null ? parseSingleNode(text) : null;
    const read = component === null ? null : resolveNewNode({ ...component, isGroup });
    return read?.name === name ? read.kind : null;
  };
  const typed =
    [textOf(plain, type), textOf(inQuotes, type)].find((text) => kindOf(text) === kind) ?? textOf(inQuotes, type);
  const read = { id, name, settings: own, ...definedFields({ parent: node.parent }) };
  if (isExplicit) return { typed, untyped: null, read: { ...read, kind } };
  const named = product === null ? kindOf(textOf(plain)) : null;
  // Without its type, a third party that has a rate can be read as a client.
  if (rates.length > 0 && catalog.get(named ?? "")?.role === "external" && kind !== "client")
    return { typed, untyped: null, read: { ...read, kind } };
  if (named !== null && plain !== inQuotes && !isGroup) {
    const isGuessable = isGuessed(node, "kind") && kindDirectory.checkSettings(named, own).length === 0;
    if (named === kind || isGuessable)
      return { typed, untyped: textOf(plain), read: { ...read, kind: named, guessed: { kind: "name" } } };
  }
  // Type inference never changes a group or a quoted name, so omit the type if the text already parses to the right
  // one.
  const fixed = [textOf(plain), textOf(inQuotes)].find(
    (text) => product === null && (isGroup || text.startsWith(inQuotes)) && kindOf(text) === kind,
  );
  return { typed: isGroup || plain === inQuotes ? (fixed ?? typed) : typed, untyped: null, read: { ...read, kind } };
}

/** Excludes the presets of other products, because settings can match by coincidence. */
function presetIdsOf(node: DesignNode): readonly string[] {
  const kind = catalog.get(node.kind);
  if (kind === undefined) return [];
  const products = node.product === undefined ? [undefined, ...productsOf(node, kind)] : productsOf(node, kind);
  return kind.presets
    .filter(({ title }) => products.some((product) => product === productOfPreset(title, kind)))
    .map(({ id }) => id);
}

/**
 * Finds the product preset that the user chose. Returns null if the text already lists all its settings. The text can
 * also omit a preset that the name implies.
 * @param ids the preset IDs to prefer to a product name. They're never omitted in favor of the name.
 */
function findProduct(
  name: string,
  kind: string,
  settings: Settings,
  written: ReadonlySet<string>,
  ids: readonly string[],
): { readonly title: string; readonly preset: Settings; readonly isImplied: boolean } | null {
  if (Object.keys(settings).every((key) => written.has(key))) return null;
  const isChosen = (preset: Readonly<Record<string, unknown>>): boolean => {
    const unwritten = Object.keys(preset).filter((key) => !written.has(key));
    return unwritten.length > 0 && unwritten.every((key) => sameJson(settings[key], preset[key]));
  };
  // A preset's title can include more than the product name, as in "Amazon DynamoDB, one partition".
  const titles = (catalog.get(kind)?.presets ?? [])
    .filter((preset) => isChosen(preset.settings))
    .flatMap(({ title }) => [title.replace(/\s?[,(].*/, ""), ...title.split(/[\s,()]+/)]);
  const products = [...ids, ...titles].flatMap((title) => {
    const { kind: given, preset = null } = typeInParentheses(name, title) ?? {};
    const isRead = given === kind && preset !== null && parseSingleNode(`a (${title})`)?.typeText?.text === title;
    return isRead && isChosen(preset) ? [{ title, preset }] : [];
  });
  const [best] = products.sort(descending((item) => Object.keys(item.preset).length));
  if (best === undefined) return null;
  return { ...best, isImplied: !ids.includes(best.title) && sameJson(best.preset, presetForName(name, kind)) };
}

/**
 * Returns the IDs of the components whose type can be omitted, because it can be inferred from their names and
 * connections.
 */
function findInferable(design: Design, mentions: readonly Mention[]): ReadonlySet<string> {
  const nodes = new Map(mentions.map(({ read }) => [read.id, read]));
  const inferable = new Set(mentions.flatMap(({ untyped, read }) => (untyped === null ? [] : [read.id])));
  const edges = new Map([...design.edges].map(([id, edge]) => [id, { guessed: {}, ...edge }]));
  const journeys = new Map(
    [...design.journeys].filter(([, { source, ratePerSecond }]) => nodes.has(source) && ratePerSecond !== undefined),
  );
  // An explicit type can change the type inferred for a neighbor, so the loop repeats until all inferred types are
  // correct.
  while (inferable.size > 0) {
    const inferred = inferTraffic({ ...design, nodes: new Map(nodes), edges, journeys }).nodes;
    const wrong = [...inferable].filter((id) => inferred.get(id)?.kind !== design.nodes.get(id)?.kind);
    if (wrong.length === 0) break;
    for (const id of wrong) {
      const { guessed: _guessed, ...node } = nodes.get(id) ?? { id };
      nodes.set(id, { ...node, kind: design.nodes.get(id)?.kind ?? "" });
      inferable.delete(id);
    }
  }
  return inferable;
}

/**
 * Parses text as one component between two arrows. Returns null if the text contains anything else or causes a warning.
 */
function parseSingleNode(text: string): ParsedNode | null {
  const { nodes, arrows, notes, warnings } = parseTextSyntax(`a -> ${text} -> b (c)`);
  const [, component] = nodes;
  const isAlone = nodes.length === 3 && arrows.length === 2 && notes.length + warnings.length === 0;
  return isAlone ? (component ?? null) : null;
}
