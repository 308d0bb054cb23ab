import { isNamedStandby } from "#src/analysis/sets/peer-key.ts";
import { hasAny, stemsOf, type Tokens, tokenize } from "#src/core/component-api/names/tokens.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { nodeName, recordName } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { roleOf } from "../sketch.ts";
import { productsIn } from "./parse-name.ts";
import { recognizeName } from "./recognize-name.ts";

// An interview question brings its own words for its roles and clients, so they can't be a fixed list of traits. The
// candidate corrects these guesses by confirming roles and paths.

interface HintedRole {
  readonly hints?: readonly string[];
}

/** Also matches "aggregation" and "aggregator" to "aggregate". */
const rootsOf = (text: string): Tokens =>
  new Set([...stemsOf(text)].map((stem) => stem.replace(/(?<=.{5}t)(?:ion|or)$/, "")));

export function hasHint(text: string, { hints = [] }: HintedRole): boolean {
  return hasAny(rootsOf(text), rootsOf(hints.join(" ")));
}

/** Returns true if the text has every word of the phrase. A component's type can supply some of them, but not all. */
export function hasPhrase(text: string, kind: string, phrase: string): boolean {
  const written = rootsOf(text);
  const implied = rootsOf(kind);
  const wanted = rootsOf(phrase);
  return hasAny(wanted, written) && [...wanted].every((root) => written.has(root) || implied.has(root));
}

/** Returns the candidates whose name or product has one of the role's hints, or else whose callers' labels do. */
export function guessNodesForRole(
  design: Design,
  candidates: readonly DesignNode[],
  role: HintedRole,
): readonly DesignNode[] {
  const named = candidates.filter(({ name = "", product = "" }) => hasHint(`${name} ${product}`, role));
  if (named.length > 0) return named;
  return candidates.filter(
    (node) =>
      (roleOf(node.kind) !== "server" || !hasPurposeInName(node)) &&
      edgesTo(design, node.id).some(({ name = "" }) => hasHint(name, role)),
  );
}

/** Returns the first of the third-party roles whose hint ends the node's name. */
export function guessThirdPartyRole<Role extends HintedRole>(
  { kind, name = "" }: DesignNode,
  roles: readonly Role[],
): Role | undefined {
  const words = [...tokenize(name)];
  // A single word can be a vendor with several products, such as Firebase.
  if (roleOf(kind) === "store" && words.length > 1) return undefined;
  const lastWord = words.findLast((word) => word === "queue" || word === "cache" || !technicalTerms.has(word));
  return roles.find((role) => hasHint(lastWord ?? name, role));
}

/** Returns whether two names share all, some, or none of their stems. */
export function compareNames(
  first: Pick<DesignNode, "id" | "name">,
  second: Pick<DesignNode, "id" | "name">,
): "same" | "similar" | "different" {
  const [one, other] = [stemsOf(recordName(first)), stemsOf(recordName(second))];
  if ([...one].join() === [...other].join()) return "same";
  return hasAny(one, other) ? "similar" : "different";
}

/** Words that name a technology or its deployment, and say nothing about what it's for. */
const technicalTerms: Tokens = tokenize(
  `a b the db database store storage cluster server service gateway api provider engine node primary main shared distributed
  managed sharded replicated amazon aws apache google azure cloud sql nosql relational graph object blob wide column
  value time series index data warehouse queue topic stream pub sub bus broker external third party cache
  master slave leader follower replica standby secondary shard read write in memory kv rdbms table bucket layer tier system and with`,
);

/** Returns the tokens in a name that say what the component is for: "orders" in "orders Postgres". */
function purposeOf({ name = "" }: DesignNode): readonly string[] {
  const products = productsIn(name);
  const productTokens = tokenize(
    products
      .flatMap(({ forms }) => forms)
      .join(" ")
      .toLowerCase(),
  );
  return [...tokenize(name.toLowerCase().replace(/key.value/, ""))].filter(
    (word) => !/^\d+$/.test(word) && !technicalTerms.has(word) && !productTokens.has(word),
  );
}

/** Returns true if the name says more than the component's type, as "orders Postgres" does and "Search index" doesn't. */
export function hasPurposeInName(node: DesignNode): boolean {
  return purposeOf(node).some((word, _, { length }) => length > 1 || !namesType(word, node));
}

const namesType = (word: string, { kind }: DesignNode): boolean =>
  tokenize(kind).has(word) || recognizeName(word).kind === kind;

/** These describe a system's general-purpose component, which can do any job. */
const generalPurposes =
  "metadata meta app application backend core central global local transactional oltp operational persistent persistence durable";
const generalMessages = "message event task job work request priority fifo input";

/** Returns true if the name gives a purpose, and `subject` doesn't mention it. */
export function statesOtherPurpose(node: DesignNode, subject: string): boolean {
  const words = purposeOf(node).filter((word) => node.kind === "authentication-service" || !namesType(word, node));
  return (
    words.length > 0 &&
    !hasHint(words.join(" "), {
      hints: [subject, generalPurposes, roleOf(node.kind) === "broker" ? generalMessages : ""],
    })
  );
}

/** Returns true if the name, a connection's label, or a written rationale says what the component is for. */
export function hasPurpose(design: Design, node: DesignNode): boolean {
  return (
    hasPurposeInName(node) ||
    (node.reason ?? "").trim() !== "" ||
    edgesTo(design, node.id).some(({ name = "" }) => name.trim() !== "")
  );
}

export const isNamedLike = ({ name = "" }: DesignNode, kind: string): boolean => recognizeName(name).kind === kind;

/** Returns true if the label starts with one of the verbs and adds no second action, as "get and set" does. */
const hasOnlyVerb =
  (verbs: string) =>
  ({ name = "" }: DesignEdge): boolean =>
    tokenize(verbs).has([...tokenize(name)][0] ?? "") && !/[,;/+&]|\b(?:and|or|then)\b/i.test(name);

export const isRead = hasOnlyVerb("read get fetch query lookup");
export const isInvalidation = hasOnlyVerb("invalidate evict purge");

const synchronousTokens: Tokens = tokenize("sync synchronous synchronously");

export const isLabeledSynchronous = ({ name = "" }: DesignEdge): boolean => hasAny(tokenize(name), synchronousTokens);

/** Returns true for an unlabeled connection to a component such as "Orders DB standby". */
export function leadsToStandby(design: Design, { name, target }: DesignEdge): boolean {
  return name === undefined && isNamedStandby(tokenize(nodeName(design, target)));
}

const standbyTokens: Tokens = tokenize("standby secondary second backup fallback failover replica");

/** Returns true for a name such as "Standby lock" or "Backup provider" that shares a word or a type with the primary. */
export function isNamedAsStandby(design: Design, id: string, primaryId: string): boolean {
  const words = tokenize(nodeName(design, id));
  const isSameKind = design.nodes.get(id)?.kind === design.nodes.get(primaryId)?.kind;
  return hasAny(words, standbyTokens) && (isSameKind || hasAny(words, tokenize(nodeName(design, primaryId))));
}
