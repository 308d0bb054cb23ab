import { catalog } from "#library/catalog.ts";
import { findPresets } from "#src/core/component-api/find-presets.ts";
import { findKindByName, recognizeName } from "#src/core/inference/names/recognize-name.ts";
import { namesModel, namesProduct } from "../name-qualifiers.ts";
import type { Amounts, ParsedNode, ParseWarning, TextRange } from "../parsed-text.ts";
import { decodeLineBreaks } from "../quoted-text.ts";
import { mergeAmounts, readAmounts } from "../read-amounts.ts";
import { wordEnds } from "../read-suffixes.ts";
import { findUnknownAmount, unknownValue } from "../unknown-amount.ts";
import { designFields } from "./design-facts.ts";
import { isRuntime } from "./fact-phrases.ts";
import { findField } from "./setting-pairs.ts";

type TypeText = NonNullable<ParsedNode["typeText"]>;

interface SplitName {
  /** The number of characters before the amounts and the parentheses. */
  readonly rest: number;
  readonly amounts: Amounts;
  readonly typeText?: TypeText | undefined;
  readonly warnings: readonly ParseWarning[];
}

const maxParentheses = 4;

/** Returns the words before the first phrase that can be a fact. */
function subjectOf(text: string): string {
  return (
    text
      .slice(0, 200)
      .split(/\(|\s(?:(?:running |runs |hosted |deployed )?on\s|with\s|x?\d|self-|multi-|fargate)/i)[0]
      ?.trim() ?? ""
  );
}

/**
 * Removes the amounts and parentheses that follow a name. Parentheses that other words follow are part of the name.
 * @param offset the position of `text` in the source, which `pairs` refers to
 */
export function splitName(
  text: string,
  offset: number,
  pairs: readonly TextRange[],
  followsName: boolean,
  quoted: string | null,
): SplitName {
  const subject = quoted ?? subjectOf(text);
  let split = readTrailingAmounts(text, followsName, offset, subject);
  for (const { from, to } of pairs.slice(-maxParentheses).reverse()) {
    const inside = decodeLineBreaks(text.slice(from + 1 - offset, Math.min(to - offset, split.rest)));
    if (split.typeText !== undefined || inside.trim() === "" || offset + split.rest > to + 1) break;
    const inner = readParentheses(inside, from + 1, subject);
    const outer = readTrailingAmounts(text.slice(0, from - offset), followsName, offset, subject);
    split = {
      rest: outer.rest,
      typeText: inner.typeText,
      amounts: [inner.amounts, split.amounts].reduce(mergeAmounts, outer.amounts),
      warnings: [...outer.warnings, ...inner.warnings, ...split.warnings],
    };
  }
  return split;
}

/** Reads past unknown text, so that "8 racks" in "api x4 8 racks" doesn't make "x4" part of the name. */
function readTrailingAmounts(text: string, followsName: boolean, offset: number, subject: string): SplitName {
  const last = readAmounts(text, followsName, subject);
  const name = text.slice(0, last.rest);
  for (const end of /\d|-az\b/i.test(name) ? wordEnds(name) : []) {
    const [head, tail] = [name.slice(0, end), name.slice(end, end + 200)];
    if (name.includes(")", end)) break;
    const { amounts, rest } = readAmounts(head, followsName, subject);
    const unknown = findUnknownAmount(tail, offset + end);
    const followsFacts = amounts.facts !== undefined || /\d.*\)$/.test(head);
    if (rest === 0 || !(followsFacts || (unknown.length > 0 && rest < end))) continue;
    const warnings = unknown.length > 0 ? unknown : [unknownValue(tail.trimStart(), offset + end + 1)];
    if (rest < end || unknown.length > 0 || /^\s(?:with|on)\s/i.test(tail))
      return { amounts: mergeAmounts(amounts, last.amounts), rest, warnings };
  }
  return { ...last, warnings: [] };
}

/** Matches an item of a list. Its commas are in quotes, in JSON, or in a number. */
const listItem = /(?=\S)(?:"[^"]{0,400}"|\{[^{}]{0,4000}\}|\[[^[\]]{0,400}\]|(?<=\d),(?=\d)|[^,;])+/g;
const pair = /^(\p{L}[\p{L}\d ._/'-]{0,60}?|\d-\p{L}[\p{L} ]{0,40})\s?(?::\s|:(?=\d)|=)\s*(\S.*)$/su;
const fieldItem = /^(?:product name|monthly cost|ranges\.\w+): |^[a-z ]{1,40} trait(?:: \w+)?$| range: \[/i;

const isPreset = (text: string): boolean => findPresets(catalog.values(), text).length > 0;

function readParentheses(inside: string, offset: number, name: string): Omit<SplitName, "rest"> {
  const others: TypeText[] = [];
  const warnings: ParseWarning[] = [];
  let amounts: Amounts = {};
  let subject = name;
  // The numbers in a title such as "Sliding log, 1 second" aren't amounts.
  const isTitle = isPreset(inside.trim());
  for (const { 0: match, index } of inside.matchAll(isTitle ? /\S.*/gs : listItem)) {
    const item = match.trimEnd();
    const fact = readItem(item, subject);
    if (fact !== null) {
      amounts = mergeAmounts(amounts, fact);
      continue;
    }
    if (recognizeName(subject).kind === null || recognizeName(subjectOf(item)).kind !== null) subject = subjectOf(item);
    const leading = readLeadingFacts(isTitle ? "" : item);
    const [text, from] = [item.slice(leading.length), offset + index + leading.length];
    const read = isTitle
      ? { amounts: {}, rest: text.length, warnings: [] }
      : readTrailingAmounts(text, false, from, subject);
    amounts = [leading.amounts, read.amounts].reduce(mergeAmounts, amounts);
    const words = text.slice(0, read.rest);
    const unknown = isTitle || namesModel(name, words) ? [] : findUnknownAmount(words, from);
    // An unknown amount must not decide the type, as "2 gateways" would, or hide it, as "about 9 racks" would.
    const isAmount = unknown.some(({ at }) => findKindByName(words.slice(0, at.from - from)) === null);
    warnings.push(...read.warnings, ...(isAmount ? [unknownValue(words, from)] : unknown));
    if (words !== "" && !isAmount) others.push({ at: { from, to: from + read.rest }, text: words });
  }
  const [first] = others;
  const typeText = first && {
    at: { from: first.at.from, to: (others.at(-1) ?? first).at.to },
    text: others.map(({ text }) => text).join(", "),
    ...(amounts.facts !== undefined && warnings.length === 0 && { isAmongFacts: true as const }),
  };
  return { amounts, typeText, warnings };
}

/** Returns null unless the whole item consists of amounts, or is "key: value". */
function readItem(item: string, subject: string): Amounts | null {
  const [, key, value = ""] = pair.exec(item) ?? [];
  if (fieldItem.test(item)) return { facts: [{ text: item, key: key ?? item, value, isPair: true, isField: true }] };
  if (key && /^design$/i.test(subject) && findField(designFields, key))
    return { facts: [{ text: item, key, value, isPair: true }] };
  // "workers: 8" means "8 workers".
  for (const text of key === undefined ? [item] : [item, /^(?:true|yes)$/i.test(value) ? key : `${value} ${key}`]) {
    const { amounts, rest } = readAmounts(text.replace(/\s+/g, " "), true, subject);
    if (rest === 0) return amounts;
  }
  // In "redis:7", the number is an image tag.
  if (key === undefined || isPreset(item) || (/:\d/.test(item) && recognizeName(key).kind !== null)) return null;
  return { facts: [{ text: item, key, value, isPair: true }] };
}

/**
 * Reads the facts before a name, as in "multi-AZ postgres" and "16 GB redis".
 * @param readsPercentage true to also read "2% alerts queue"
 */
export function readLeadingFacts(
  name: string,
  readsPercentage = false,
): { readonly amounts: Amounts; readonly length: number } {
  const [first = ""] = name.split(" ", 1);
  // A runtime stays in the name, where it tells "java lambda" from "python lambda".
  if (isRuntime(first)) return { amounts: readAmounts(first, true, name).amounts, length: 0 };
  for (const end of /^(?:\S*\d|multi-?az|single-?az)/i.test(name) ? wordEnds(name) : []) {
    const [head, tail] = [name.slice(0, end), name.slice(end).trimStart()];
    // A leading "L4" or "T4" is part of the name.
    const { amounts, rest } = readAmounts(head, /^\d/.test(head), tail);
    const isFact = rest === 0 && amounts.facts !== undefined && !amounts.facts.some(({ key }) => key === "workers");
    const isPercentage = readsPercentage && rest === 0 && amounts.percentage !== undefined && !/^of\s/i.test(tail);
    // In "30 GB heap", the size is not a component's.
    const needsType = isPercentage || amounts.facts?.[0]?.key === "size";
    if ((isFact || isPercentage) && (!needsType || recognizeName(tail).kind !== null))
      return { amounts, length: name.length - tail.length };
  }
  return { amounts: {}, length: 0 };
}

/** Gives each fact its range in the source, for warnings. */
export function locateFacts(amounts: Amounts, text: string, offset: number): Amounts {
  const facts = amounts.facts?.map((fact) => {
    const index = text.lastIndexOf(fact.text);
    const [start, length] = index < 0 ? [0, text.trimEnd().length] : [index, fact.text.length];
    return { ...fact, at: { from: offset + start, to: offset + start + length } };
  });
  return facts === undefined ? amounts : { ...amounts, facts };
}

/** These words describe a deployment, so a reader expects them to change the results. */
export const deploymentWord =
  /\b(?:spot|preemptible|reserved|savings plan|graviton|arm64|gpus?|tpus?|serverless|provisioned|on-demand|fifo|fargate|premium|basic|standard|tier|optimized|gp[23]|io[12]|ssd|nvme|hdd|autoscal\w+|multi-region|ha|replica\w*|standby|sharded|windows|snapstart|infrequent|glacier)\b/i;

/** Warns about text in parentheses that looks like a fact, but only becomes part of the name. */
export function findIgnoredQualifier(name: string, { at, text, isAmongFacts }: TypeText): readonly ParseWarning[] {
  const isTier = namesProduct(name) && /^[bcdempst]\d{1,3}$/i.test(text);
  const isWorkerRuntime = isRuntime(text) && recognizeName(name).kind === "worker";
  const ignored = text
    .split(", ")
    // Inference reads a model, or the product that starts a list, from the name.
    .filter((item, index, items) => !namesModel(name, item) && !(index === 0 && items.length > 1 && namesProduct(item)))
    .join(", ");
  if (name === "" || ignored === "" || !(isAmongFacts || isTier || isWorkerRuntime || deploymentWord.test(ignored)))
    return [];
  return [
    {
      at,
      text: `“${ignored}” is only part of the name, and sets nothing. To keep it without this warning, put the name in quotes.`,
    },
  ];
}
