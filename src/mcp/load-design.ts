import { basename, dirname, posix } from "node:path";
import { kindDirectory } from "#library/catalog.ts";
import { fitRates } from "#src/analysis/editing/rates/fit-rates.ts";
import { formatUnread } from "#src/analysis/metrics/text/describe-unread.ts";
import { DesignError, throwInvalidValue, unwrapOrThrow } from "#src/api/design-error.ts";
import { findByName, namedItems, namedJourneys } from "#src/api/find-by-name.ts";
import { toOpenOptions } from "#src/api/options.ts";
import { recordReadWarnings } from "#src/api/read-warnings.ts";
import type { ImportOptions } from "#src/api/types.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { newerReleaseHint, suggestsNewerRelease } from "#src/core/design/file/newer-release.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { once } from "#src/core/util/once.ts";
import { findInputFiles } from "#src/disk/find-input-files.ts";
import { isWithin } from "#src/disk/is-within.ts";
import { findNearMiss } from "#src/io/files/explain-unsupported.ts";
import { identifyFile } from "#src/io/files/identify-file.ts";
import type { OpenedDesign } from "#src/io/files/opened-design.ts";
import { summarizeImport } from "#src/io/import/summarize-import.ts";
import { openFiles } from "#src/io/open-file.ts";
import { schemaText } from "#src/io/schema/json-schema.ts";
import { isProse } from "#src/io/text-syntax/detect-sketch.ts";
import { fingerprintOf, isFolder, pathWithin, readRegularFile } from "./file-access.ts";

export interface DesignArguments extends Pick<ImportOptions, "rate" | "samplingRate" | "page" | "profiles"> {
  readonly design?: object | string;
  readonly file?: string;
  readonly with?: readonly string[];
}

export interface LoadedDesign {
  readonly design: Design;
  /** Notes to include in the response. */
  readonly messages: readonly string[];
  /** Set if the design came from a file. */
  readonly fingerprint?: string;
}

const maxSummaryRows = 3;
const maxNotes = 5;

/**
 * Loads the design from a tool call's `design` or `file` argument.
 * @param fileArgument the name of the `file` argument in errors
 */
export function loadDesignArgument(args: DesignArguments, folder: string, fileArgument = "file"): LoadedDesign {
  const { design, file } = args;
  if (design === undefined)
    return file === undefined
      ? throwInvalidValue("$", "no design was provided", `a "design" or "${fileArgument}" argument`)
      : loadFile(file, args, folder, fileArgument);
  const loaded =
    typeof design === "string"
      ? loadText(design, args)
      : { design: fitRates(unwrapOrThrow(readDesignValue(design, kindDirectory))), messages: [] };
  const unread = [...(file === undefined ? [] : [fileArgument]), ...(args.with?.length ? ["with"] : [])];
  const notes = unread.map((name) => `Note: "${name}" wasn't read, because "design" is set.`);
  return { ...loaded, messages: [...notes, ...loaded.messages] };
}

function loadText(text: string, options: DesignArguments): LoadedDesign {
  const input = { path: "-", bytes: Buffer.from(text) };
  const { format, isDesign, isLoadTest } = identifyFile(input);
  // Unlike a file, this argument is text syntax by default, so it can be as short as "api".
  const isIdentified =
    format !== null ||
    isDesign ||
    isLoadTest ||
    /^\s*(?:\{|\[\s*\{)/.test(text) ||
    findNearMiss(text) !== undefined ||
    isProse(text);
  const opened = openFiles([isIdentified ? input : { ...input, path: "-.line.txt" }], toOpenOptions(options));
  if (opened.ok) return summarize(opened.value, []);
  throw new DesignError(
    opened.problem.problems.map(({ line, ...problem }) =>
      line === undefined ? problem : { ...problem, message: `Line ${line}: ${problem.message}` },
    ),
  );
}

function loadFile(file: string, args: DesignArguments, folder: string, argument: string): LoadedDesign {
  const main = pathWithin(folder, argument, file);
  const others = (args.with ?? []).map((name) => pathWithin(folder, "with", name));
  const contents = new Map(
    [main, ...others].filter((target) => !isFolder(target)).map((target) => [target.path, readRegularFile(target)]),
  );
  const input = findInputFiles(
    [main.path, ...others.map(({ path }) => path)],
    (path) => contents.get(path) ?? new Uint8Array(),
    (path) => isWithin(folder, path),
  );
  const content = contents.get(main.path);
  const opened = openFiles(input.files, toOpenOptions(args, input));
  if (!opened.ok) {
    const { file: path, problems } = opened.problem;
    const isMain = path === "" || (content !== undefined && path === basename(main.path));
    const name = isMain ? file : posix.join(content === undefined ? file : dirname(file), path);
    throw new Error(problems.map((problem) => describeFileError(name, problem)).join("\n"));
  }
  const notices = input.notice === null ? [] : [`Note: ${input.notice}`];
  return { ...summarize(opened.value, notices), ...(content && { fingerprint: fingerprintOf(content) }) };
}

function summarize(opened: OpenedDesign, messages: readonly string[]): LoadedDesign {
  const { design, notes, imported } = opened;
  recordReadWarnings(design, opened);
  return {
    design,
    messages: [
      ...messages,
      ...(imported ? summarizeImport(imported.source, imported.preview, design, maxSummaryRows) : []),
      ...(imported && design.journeys.size === 0 && design.edges.size > 0
        ? ['No traffic is set. Pass "rate" to compute metrics.']
        : []),
      ...notes.slice(0, maxNotes).map(({ message }) => `Note: ${message}`),
      ...(notes.length > maxNotes ? [`Showing ${maxNotes} of ${notes.length} notes.`] : []),
    ],
  };
}

/** Replaces names with IDs in the arguments for which the library takes only an ID. */
export function withIds<Args extends object>(design: Design, args: Args): Args {
  const components = namedItems(design.nodes, "component");
  const scenarios = namedItems(design.scenarios, "scenario");
  const tables = { component: components, adjust: components, journey: namedJourneys(design), scenario: scenarios };
  const ids = Object.entries(tables).flatMap(([key, items]) => {
    const noun = key === "adjust" ? "component" : key;
    return key in args ? [[key, findByName(key, Reflect.get(args, key), items, `a ${noun}`).id]] : [];
  });
  return { ...args, ...Object.fromEntries(ids) };
}

/** Returns the lines that start a response: unread input, the file's fingerprint, and the notes. */
export function formatLoadNotes({ design, fingerprint, messages }: LoadedDesign): readonly string[] {
  const file = fingerprint === undefined ? [] : [`File fingerprint: ${fingerprint}`];
  return [...formatUnread(design), ...file, ...messages];
}

/** The keys and allowed values of the design file format, which reveal nothing about a file. */
const schemaTerms = once(() => new Set(schemaText().match(/(?<=")[\w$-]+(?=")/g)));

const messagesByCode: Readonly<Record<Problem["code"], string>> = {
  syntax: "The JSON is incomplete or invalid here",
  shape: "A value is missing, repeated, or of the wrong type",
  "unknown-key": "Unknown key",
  "unknown-kind": "Unknown component type",
  "duplicate-id": "The ID is already used",
  "bad-id": "The ID is invalid",
  "missing-reference": "Nothing has this ID",
  "bad-value": "The value is invalid",
  "unsupported-version": "This release of Plimsoll can't read the file's version",
  "too-large": "The value is too large",
  "not-allowed": "This isn't allowed",
  "unbounded-call-loop": "The calls form a loop that never ends",
};

/**
 * Formats an error in a file as `file:line:column: path: message; expected value`, without any of the file's text. The
 * response goes to a model's provider, and the file can contain secrets.
 */
function describeFileError(file: string, problem: Problem): string {
  const { code, path, line, column, message, expected } = problem;
  const position = [file, line, column].filter((item) => item !== undefined).join(":");
  // The importers never quote their input. The design reader does, and only it reports a JSON path or a column.
  if (path === "$" && column === undefined) return `${position}: ${message.replace(/\.$/, "")}; expected ${expected}`;
  const hint = [expected, expected.replace(/, such as .*/s, "")].find(quotesOnlySchemaTerms);
  const cause = suggestsNewerRelease(problem) ? `. ${newerReleaseHint.replace(/\.$/, "")}` : "";
  return `${position}: ${knownPrefixOf(path)}: ${messagesByCode[code]}${cause}${hint === undefined ? "" : `; expected ${hint}`}`;
}

function quotesOnlySchemaTerms(text: string): boolean {
  return [...text.matchAll(/"((?:[^"\\]|\\.)*)"/g)].every(([, word = ""]) => schemaTerms().has(word));
}

/** Cuts a JSON path before the first key that the format doesn't define. */
function knownPrefixOf(path: string): string {
  let prefix = "$";
  for (const [step, key] of path.slice(1).matchAll(/\[\d+\]|\.([\w$]+)/gy)) {
    if (key !== undefined && !schemaTerms().has(key)) break;
    prefix += step;
  }
  return prefix;
}
