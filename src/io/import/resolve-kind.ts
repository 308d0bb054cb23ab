import { catalog, kindDirectory } from "#library/catalog.ts";
import { productsOfKind } from "#src/analysis/appearance/products-of.ts";
import { matchNames } from "#src/analysis/inference/names/match-names.ts";
import { namesStaticSite, parseName, productsIn } from "#src/analysis/inference/names/parse-name.ts";
import { roleOf } from "#src/analysis/inference/sketch.ts";
import { type NameEntry, splitWords } from "#src/core/component-api/names/name-table.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { namesProduct } from "../text-syntax/name-qualifiers.ts";
import type { ImportedComponent, KindGuess } from "./imported-graph.ts";
import { holdsData, kindOf, pieceKinds, weighClues } from "./weigh-clues.ts";

export interface ResolvedKind {
  readonly kind: string;
  readonly product?: string;
  /** True if only the name could give the type, so inference may change it as it does for a typed component. */
  readonly isGuessed: boolean;
}

interface Hint {
  readonly kind: string;
  /** The products that the hint names, best match first. */
  readonly products: readonly NameEntry[];
  /** True for an image that isn't a known product. Its name is no better evidence than the component's own. */
  readonly isCustomImage: boolean;
}

/** Types whose products are languages, frameworks, and platforms, which can run any code. */
const runtimeKinds: ReadonlySet<string> = new Set(["service", "web-server", "client", "orchestrator"]);

/** Chooses a component's type and product from its declared type, hints, name, and fallback, in that order. */
export function resolveKind(component: ImportedComponent): ResolvedKind {
  if (component.isGroup === true) return { kind: groupKind(component), isGuessed: false };
  const { name, clues } = component;
  const evidence = clues === undefined ? component : weighClues(name, clues);
  const hints = (evidence.hints ?? []).flatMap((hint) => parseHint(hint) ?? []);
  const declared = componentKind(component.kind);
  const named = kindOf(name);
  const fallback = componentKind(evidence.fallbackKind);
  const kind = declared ?? chooseKind(hints, named, fallback, name) ?? "undecided";
  const product = hints.flatMap(({ products }) => products).find((entry) => runs(kind, entry))?.spelling;
  // A server icon or a language doesn't say whether the code serves requests, nor a cylinder whether Redis is a broker.
  const hasSeveralUses = clues !== undefined && (kind === "cache" || namesStaticSite(name));
  const isOpen = kind === "worker" ? hints.every((hint) => hint.kind !== kind) : hasSeveralUses;
  const isGuessed = declared === null && ((fallback === null && hints.length === 0) || (isOpen && named === kind));
  return { kind, ...definedFields({ product }), isGuessed };
}

/** Returns the reason to confirm a component's type, or undefined if its source, icon, or name states that type. */
export function findKindGuess(component: ImportedComponent, kind: string): KindGuess | undefined {
  const { name, clues, isGroup, kindGuess } = component;
  const { hints = [], fallbackKind } = clues === undefined ? component : weighClues(name, clues);
  if (component.kind !== undefined || isGroup === true) return kindGuess;
  if ([fallbackKind, "service", "undecided"].includes(kind)) return undefined;
  if (hints.map(parseHint).some((hint) => hint?.kind === kind && !hint.isCustomImage)) return undefined;
  const alternative = parseName(name).entries.find(
    (entry) => entry.scope !== "preset-only" && (componentKind(entry.kind) ?? kind) !== kind,
  )?.kind;
  return name.split(/[()[\]:\n]| for /i).some((phrase) => statesKind(phrase, kind))
    ? undefined
    : { reason: "Only a word in its name suggests this type", ...definedFields({ alternative }) };
}

/** "Orders DB" and "Redis 2" state their types, but "relay", "image proxy", and "Postgres schema" only suggest one. */
function statesKind(phrase: string, kind: string): boolean {
  const [last, other] = matchNames(
    splitWords(phrase).filter((word) => !/^(?:[a-z]|v?\d+|cluster|primary)$/.test(word)),
  );
  const entry = last?.entries.find((candidate) => candidate.kind === kind);
  if (entry === undefined) return false;
  if (kind === "client") return !/^(?:app|web|front|UI)/.test(entry.spelling);
  const spelling = splitWords(entry.spelling).join("-");
  const isPlain = other === undefined && entry.scope === "last-word" && roleOf(kind) !== "server";
  return isPlain || entry.nameClass === "product" || [kind, "db", "database", "replica"].includes(spelling);
}

function componentKind(kind: string | null | undefined): string | null {
  return kind && kindDirectory.has(kind) && !kindDirectory.isContainer(kind) ? kind : null;
}

function groupKind({ kind, hints = [], name, fallbackKind }: ImportedComponent): string {
  const candidates = [kind, ...[...hints, name].map((text) => parseName(text).containerKind), fallbackKind];
  return candidates.find((candidate) => kindDirectory.isContainer(candidate ?? "")) ?? "boundary";
}

function runs(kind: string, entry: NameEntry): boolean {
  const type = catalog.get(kind);
  return entry.kind === kind || (type !== undefined && productsOfKind(type).includes(entry.spelling));
}

function chooseKind(
  hints: readonly Hint[],
  named: string | null,
  fallback: string | null,
  name: string,
): string | null {
  const isRuntime = ({ kind, products }: Hint) => runtimeKinds.has(kind) && (products.length > 0 || kind === "service");
  const decisive = hints.find((hint) => !hint.isCustomImage && !isRuntime(hint));
  if (decisive !== undefined) return named !== null && isRefinedBy(named, decisive) ? named : decisive.kind;
  const runtime = hints.find((hint) => !hint.isCustomImage)?.kind ?? null;
  // A browser framework runs on a server if the source deploys it.
  const code = runtime === "orchestrator" ? "service" : runtime === "client" && fallback !== null ? null : runtime;
  const label = named ?? hints.find(({ isCustomImage }) => isCustomImage)?.kind ?? null;
  const base = code !== null && (fallback === null || fallback === "service") ? code : (fallback ?? code);
  if (label === null || base === null) return label ?? base;
  if (label === "service" || (roleOf(label) === "source" && roleOf(base) !== "source"))
    return base === "service" && label !== "service" && /(?:front[ _-]?end|ui|web)$/i.test(name) ? "web-server" : base;
  if (roleOf(base) !== "server") return label;
  // A platform in a name, such as "ecs", says only where the code runs.
  if (label === "auto-scaling-group" && productsIn(name).length > 0) return base;
  // Code that's named for its subject, such as "payment" or "ledger", is neither a third party nor a data store.
  const isSubject =
    roleOf(label) === "external" || label === "client-side-cache" || (code !== null && holdsData(label));
  return isSubject ? base : label;
}

/** Returns true if the name says how the hint's product is used, as "queue" does for Redis and "lb" for NGINX. */
function isRefinedBy(named: string, { kind, products }: Hint): boolean {
  if (products.some((entry) => entry.kind === named)) return true;
  if (pieceKinds.test(named)) return products.some((entry) => runs(named, entry));
  // A generic icon, such as a cylinder, leaves the exact type to the name.
  return products.length === 0 && roleOf(kind) === "store" && holdsData(named);
}

/** Matches the name of a tool that only accompanies a product, such as "mongo-express" or "postgres-backup". */
const companion = /[-_](?:ui|admin|console|commander|express|insight|dashboards?|operator|backup|cli|client|init)$/i;

function parseHint(hint: string): Hint | null {
  const isImage = !/\s/.test(hint) && /[/:@]/.test(hint) && hint === hint.replace(/^[A-Z]/, "");
  // The first technology in a list is what the component is. The others are what it uses.
  const names = isImage ? imageNames(hint) : [hint.split(/[,;+]| \/ | and | with /)[0] ?? ""];
  const [first = ""] = names;
  if (/[-_]exporter$/i.test(first)) return { kind: "monitoring", products: [], isCustomImage: false };
  if (companion.test(first) && productsIn(first.replace(companion, "")).length > 0)
    return { kind: "service", products: [], isCustomImage: false };
  const parsed = names.flatMap((name) => {
    const text = name === "node" ? "Node.js" : name;
    const kind = kindOf(text);
    if (kind === null) return [];
    // In "kafka-consumer", Kafka is only what the worker uses.
    const products = namesProduct(text) ? productsIn(text) : [];
    return [{ kind, products, isCustomImage: isImage && products.length === 0 }];
  });
  return parsed.find(({ products }) => products.length > 0) ?? parsed[0] ?? null;
}

/** Returns an image's name without its registry, tag, and digest, and then with its namespace, as in "mssql server". */
function imageNames(reference: string): readonly string[] {
  const [path = ""] = reference.split("@");
  const segments = path.replace(/:[^/]*$/, "").split("/");
  const [name = "", namespace] = segments.toReversed();
  return namespace !== undefined && /^(?:server|database|community-server|free|express)$/.test(name)
    ? [name, `${namespace} ${name}`]
    : [name];
}
