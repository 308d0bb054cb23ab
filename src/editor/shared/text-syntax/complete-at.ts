import { recognizeName } from "#src/analysis/inference/names/recognize-name.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { Draft } from "#src/io/text-syntax/design-draft.ts";
import { namesProduct, typeInParentheses } from "#src/io/text-syntax/name-qualifiers.ts";
import { NodeNameIndex } from "#src/io/text-syntax/node-name-index.ts";
import { quotedIfNeeded } from "#src/io/text-syntax/parse-text-syntax.ts";
import type { ParsedNode, TextRange } from "#src/io/text-syntax/parsed-text.ts";
import { planNode } from "#src/io/text-syntax/plan-node.ts";
import { findProposalBlocks } from "#src/io/text-syntax/proposals/find-blocks.ts";
import { plainKind, suggestNextNodes } from "../components/node-suggestions.ts";
import {
  type Choice,
  callChoices,
  catalogChoices,
  choicesFor,
  headerChoices,
  journeyChoices,
  memberChoices,
} from "./completion-choices.ts";
import { entityChoices } from "./entity-choices.ts";
import { parseLine } from "./parse-line.ts";

export interface Completion extends Choice {
  /** The range to replace. */
  readonly at: TextRange;
  readonly insertText: string;
  /** The part of `insertText` to select afterward: a value to type over, or else only the caret's position. */
  readonly selected: TextRange;
}

interface Request {
  /** The caret's line up to the caret. */
  readonly head: string;
  readonly otherText: string;
  readonly design: Design;
  readonly isWholeDesign: boolean;
}

/** The unfinished text before the caret, its replacements, and the bracket that they need. */
type Candidates = readonly [word: string, choices: readonly Choice[], closing?: string];

const maxChoices = 40;
/** Each type, product, or name is checked with the parser, so these lists are shorter. */
const maxNames = 8;
/** Matches a setting's value, or else the position before a closing brace or at the end. */
const placeholder = /(?<=^[^{]*: )(?:[\d$]|none)[^){]*(?=\)?$)|(?<=^view )\w+|(?=(?: \})?$)/;

/**
 * Lists the completions at the caret, best first.
 * @param isWholeDesign true if the text states the whole design. Names then come only from the text, because the design
 * can contain the half-typed word.
 */
export function completeAt(text: string, caret: number, design: Design, isWholeDesign = false): readonly Completion[] {
  const lineStart = text.slice(0, caret).lastIndexOf("\n") + 1;
  const tail = text.slice(caret);
  const otherText = text.slice(0, lineStart) + tail.replace(/.*/, "");
  const head = text.slice(lineStart, caret);
  const [word, choices, closing = ""] = findCandidates(
    { head, otherText, design, isWholeDesign },
    text.slice(0, caret),
  );
  const at = { from: caret - word.length, to: caret + tail.search(/(?![.-]?[\p{L}\d])/u) };
  const suffix = /^[^(\n]*[)}]/.test(tail) ? "" : closing;
  // A finished word has no list, so that Tab and the arrow keys keep their usual jobs.
  const typed = text.slice(at.from, at.to);
  const texts = choices.map(textOf);
  if (texts.includes(typed) || texts[0]?.toLowerCase() === typed.toLowerCase()) return [];
  return [...Map.groupBy(choices.slice(0, maxChoices), ({ title }) => title.toLowerCase()).values()]
    .flatMap((same) => same.slice(0, 1))
    .map((choice) => {
      const insertText = textOf(choice) + suffix;
      return { ...choice, at, insertText, selected: findPlaceholder(insertText, choice.sample) };
    });
}

function findPlaceholder(text: string, sample: string | undefined): TextRange {
  const from = sample === undefined ? text.search(placeholder) : text.indexOf(sample);
  const value = sample ?? placeholder.exec(text)?.[0] ?? "";
  return { from, to: from + value.length };
}

const textOf = ({ title, insertText = title }: Choice): string => insertText;

/** Keeps the choices in which a word starts with the typed text. Those that start with it come first. */
function matching(word: string, choices: readonly Choice[]): readonly Choice[] {
  const escaped = word.replace(/\W/g, "\\$&");
  return [`^(?:"|Amazon |AWS )?${escaped}`, `[ .]${escaped}`].flatMap((source) => {
    const pattern = new RegExp(source, "i");
    return choices.filter(({ title }) => pattern.test(title));
  });
}

const none: Candidates = ["", []];

function findCandidates(request: Request, textBefore: string): Candidates {
  const isInProposal = findProposalBlocks(textBefore).at(-1)?.isOpen === true;
  if (!isInProposal) return findStatementCandidates(request, textBefore);
  const statement = request.head.replace(/^.*(?:proposal "[^"]*" ?\{|;)/, "").trimStart();
  // The text after a keyword gets the completions of a whole line.
  const head = statement.replace(/^(?:remove|rename|change|reset) /, "");
  const [word, choices, closing] = findStatementCandidates({ ...request, head }, textBefore);
  const keywords = word.length > 1 && word === statement ? matching(word, proposalChoices) : [];
  return [word, [...keywords, ...choices], closing ?? ""];
}

const proposalChoices: readonly Choice[] = [
  { title: "remove", hint: "a component, connection, journey, or entity", insertText: "remove " },
  { title: "rename", hint: "api to Gateway", insertText: "rename " },
  { title: "change", hint: "a type or product: db to DynamoDB", insertText: "change " },
  { title: "reset", hint: "a setting: api (instances)", insertText: "reset " },
  { title: "note", hint: "the reason for the proposal", insertText: 'note "Reason"', sample: "Reason" },
];

function blockChoices(head: string): readonly Choice[] {
  if (/^view?$/.test(head)) return [{ title: "view", hint: "new view", insertText: "view Name { }" }];
  const proposal = { title: "proposal", hint: "new proposal", insertText: 'proposal "Name" { }', sample: "Name" };
  return head.startsWith("prop") ? [proposal] : [];
}

function findStatementCandidates(request: Request, textBefore: string): Candidates {
  const { head, otherText, design, isWholeDesign } = request;
  const member = /(?:^|[\n;]) *view [^{}>\n]+\{(?:[^{}>]*[,;\n])? *([^{}>,;\n]*)$/.exec(textBefore)?.[1];
  if (member !== undefined) return [member, matching(member, memberChoices(design))];
  const [typed = "", entities = [], closing = ""] = entityChoices(head, otherText, isWholeDesign ? null : design) ?? [];
  const matches = matching(typed, entities);
  if (matches.length > 0) return [typed, matches, closing];
  if (/^journey [^{]*$/i.test(head)) {
    const unwritten = journeyChoices(design).filter(({ title }) => !otherText.includes(`${title}:`));
    const blocks = matching(head, unwritten);
    // A name follows "from".
    const values = /\bfrom [^,]*$/.test(head) ? undefined : /: .*/.exec(head)?.[0];
    if (blocks.length === 0 && values !== undefined) return phraseCandidates(values, headerChoices);
    return [head, blocks, isWholeDesign ? " }" : ""];
  }
  const item = /\((?:[^()]*,)? *(?:machine: )?([^(),]*)$/.exec(head)?.[1];
  // A stand-in at the caret shows what the parser expects there. As any value does, "x1" gives an unknown name a type.
  const { nodes, arrows, notes } = parseLine(
    item === undefined ? `${head}q` : `${head.slice(0, head.length - item.length)}x1)`,
  );
  const component = nodes.at(-1);
  if (component === undefined || notes.length > 0) return none;
  if (component.labelAt) return phraseCandidates(head.slice(component.labelAt.from), callChoices);
  if (item !== undefined) return [item, itemChoices(item, component, request), ")"];
  const [, subject = "", machine = ""] = /^(.*) on ([\w.-]*)$/.exec(head) ?? [];
  const hosted = parseLine(subject).nodes.at(-1);
  if (hosted) return [machine, matching(machine, choicesFor(resolve({ ...hosted, instances: 1 }, design)[0]).machines)];
  const word = head.slice(component.at.from);
  if (component.at.to <= head.length || word.endsWith(" ")) return none;
  const caller = nodes[arrows.at(-1)?.from?.at(-1)?.nodeIndex ?? -1];
  if (word === "" && !/[>→⇢⇒,] $/.test(head)) return none;
  const followsLabel = nodes.at(-2)?.labelAt && head.endsWith(`, ${word}`);
  const keywords = blockChoices(head);
  return [
    word,
    [...matchingPhrases(word, followsLabel ? callChoices : keywords), ...nameChoices(word, caller, request)],
  ];
}

/** Completes the longest ending of a label that starts an option, such as "on wr" in "charge on wr". */
function phraseCandidates(label: string, phrases: readonly Choice[]): Candidates {
  const endings = [...label.matchAll(/(?<=: | (?=\S))/g)].map(({ index }) => label.slice(index));
  const word = endings.find((ending) => matchingPhrases(ending, phrases).length > 0);
  return word === undefined ? none : [word, matchingPhrases(word, phrases)];
}

/** A phrase's sample value is only a placeholder, so "red" doesn't find "on miss of redis", nor "1" "10%". */
function matchingPhrases(word: string, phrases: readonly Choice[]): readonly Choice[] {
  const startsSample = (text: string): boolean => text.toLowerCase().startsWith(word.toLowerCase());
  return matching(word, phrases)
    .filter(({ minLength = 0 }) => word.length >= minLength)
    .filter(({ sample = "" }) => word === "" || !sample.split(" ").some(startsSample));
}

function itemChoices(item: string, component: ParsedNode, { head, design }: Request): readonly Choice[] {
  const [node] = resolve(component, design);
  const { settings, machines } = choicesFor(node);
  if (head.endsWith(`machine: ${item}`)) return matching(item, machines);
  const hasType = component.typeText !== undefined || namesProduct(component.name);
  const types = matching(item, hasType || item === "" ? [] : catalogChoices())
    .slice(0, maxNames)
    .filter(({ title, kind }) => typeInParentheses(component.name, title)?.kind === kind);
  return matching(item, [...types.filter(({ hint }) => hint === "Type"), ...settings, ...types, ...machines]);
}

function nameChoices(word: string, caller: ParsedNode | undefined, request: Request): readonly Choice[] {
  const { head, otherText, design, isWholeDesign } = request;
  if (word === "" && !isWholeDesign) {
    const [from, withCaller = design] = caller ? resolve(caller, design) : [];
    // The last suggestion is a plain box, which needs a name.
    return suggestNextNodes(withCaller, from?.id ?? null, "")
      .slice(0, -1)
      .map(quoted);
  }
  const lines = [head.slice(0, head.length - word.length), ...otherText.split("\n")];
  const written = lines
    .filter((line) => line.toLowerCase().includes(word.toLowerCase()))
    .slice(0, maxChoices)
    .flatMap((line) =>
      parseLine(line)
        .nodes.filter(({ name }) => name !== "" && name !== caller?.name)
        .map(({ at }) => ({ title: line.slice(at.from, at.to), hint: "in this design" })),
    );
  const known = matching(word, catalogChoices())
    .slice(0, maxNames)
    .filter(({ title, kind }) => recognizeName(title).kind === kind && parseLine(title).nodes[0]?.name === title);
  if (isWholeDesign) return [...matching(word, written), ...known];
  const nodes = [...design.nodes.values()].map((node) => ({
    title: recordName(node),
    hint: "on canvas",
    kind: node.kind,
  }));
  const existing = matching(word, nodes).slice(0, maxNames).map(quoted);
  const choices = [...existing, ...matching(word, written), ...known];
  const plainBox = { title: `"${word.replaceAll('"', "")}"`, hint: "plain box, set type later", kind: plainKind };
  return choices.length === 0 ? [] : [...choices, plainBox];
}

const quoted = (choice: Choice): Choice => ({ ...choice, insertText: quotedIfNeeded(choice.title) });

/** Finds or adds the node for one mention, which is much faster than planning its line. */
function resolve(component: ParsedNode, design: Design): readonly [DesignNode, Design] {
  const draft = new Draft(design);
  const { id } = planNode(component, null, draft, new NodeNameIndex(design.nodes.values(), new Set()), () => {});
  return [draft.nodes.get(id) ?? { id, kind: plainKind }, draft.design];
}
