import { storeFit } from "#src/analysis/inference/owner-kinds.ts";
import { isSearchName, namedKind } from "#src/analysis/inference/rules/node-types.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { recordName } from "#src/core/design/names.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { planDeclarations } from "./declarations/plan-declarations.ts";
import { Draft } from "./design-draft.ts";
import type { HoldingCandidate } from "./entities/holding-reader.ts";
import { NodeNameIndex, nameKeyOf } from "./node-name-index.ts";
import type { ParsedNode, ParsedText, ParseWarning } from "./parsed-text.ts";
import { undecided } from "./plan-node.ts";
import { planNodes } from "./plan-nodes.ts";
import { quoteText } from "./quoted-text.ts";

interface FoundHoldings {
  /** The offsets of the statements in which "holds" is a keyword. */
  readonly starts: ReadonlySet<number>;
  readonly warnings: readonly ParseWarning[];
}

/** Returns the candidate that each component is part of, if any. Both lists are in the order of the text. */
function candidatesOf(nodes: readonly ParsedNode[], candidates: readonly HoldingCandidate[]) {
  let index = 0;
  return nodes.map(({ at }) => {
    while (at.from > (candidates[index]?.at.to ?? at.from)) index += 1;
    const candidate = candidates[index];
    return candidate !== undefined && at.from >= candidate.at.from ? candidate : undefined;
  });
}

/**
 * Decides which statements list a store's entities. In any other, such as "seat holds redis", the word is part of a name.
 * @param parsed the text, read without the keyword
 */
export function findHoldings(parsed: ParsedText, before: Design): FoundHoldings {
  const { holdingCandidates: candidates = [] } = parsed;
  const owners = candidatesOf(parsed.nodes, candidates);
  const { design } = planDeclarations(parsed, before);
  const others = parsed.nodes.filter((_, index) => owners[index] === undefined);
  const otherNames = new Set([...design.nodes.values(), ...others].map(nameKeyOf));
  const wholeNames = new Set(owners.filter((_, index) => isHoldsName(parsed.nodes[index], otherNames)));
  const nodes = parsed.nodes.map((node, index) => {
    const store = owners[index]?.store;
    return store ? { ...store.component, isGroup: false } : node;
  });
  const draft = new Draft(design);
  const nameIndex = new NodeNameIndex(design.nodes.values(), new Set());
  const { ids } = planNodes({ nodes, arrows: parsed.arrows }, draft, nameIndex, () => {}, limits.nodes);
  const known = new Set([...design.nodes.keys(), ...ids.filter((_, index) => owners[index] === undefined)]);
  const callers = new Set(parsed.arrows.flatMap(({ from }) => from ?? []).map(({ nodeIndex }) => ids[nodeIndex]));
  for (const { source } of draft.calls) callers.add(source);
  const storeIds = new Map(owners.map((owner, index) => [owner, ids[index]]));

  const starts = new Set<number>();
  const warnings: ParseWarning[] = [];
  for (const candidate of candidates.filter((each) => !wholeNames.has(each))) {
    const { at, store, entities } = candidate;
    const node = store === null ? undefined : draft.nodes.get(storeIds.get(candidate) ?? "");
    const isKnown = node !== undefined && known.has(node.id);
    // The type of "orders" in "api -> orders" isn't decided yet.
    const isUntyped = node !== undefined && isUnnamed(node) && !callers.has(node.id);
    const mayBeStore = store?.component.isQuoted || (isUntyped && (isKnown || isSearchName(recordName(node))));
    const isStore = store === null || mayBeStore || (node !== undefined && storeFit(node) === "usual");
    if (isStore && entities.length > 0) starts.add(at.from);
    else if (isKnown && isStore) warnings.push({ at, text: unreadList, isNote: true });
    else if (isKnown && store !== null && entities.length > 0) warnings.push(noteNoStore(candidate, recordName(node)));
  }
  return { starts, warnings: warnings.slice(0, limits.problems) };
}

function isUnnamed(node: DesignNode): boolean {
  return node.kind === undecided || (node.guessed?.["kind"] === "position" && namedKind(node) === null);
}

function isHoldsName(node: ParsedNode | undefined, names: ReadonlySet<string>): boolean {
  return node !== undefined && / holds\b/.test(node.name) && names.has(normalizeForSearch(node.name));
}

const unreadList = "This line adds a component. To list a store's entities, write “holds Order by user_id, User”.";

function noteNoStore({ at, store }: HoldingCandidate, name: string): ParseWarning {
  const text = `${name} isn't a data store, so this line adds a component. If ${name} keeps the data, put it in quotes.`;
  const quickFix = { label: `${name} holds it`, at: store?.component.at ?? at, replacement: quoteText(name) };
  return { at, text, isNote: true, quickFix };
}
