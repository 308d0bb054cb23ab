import { readDesign } from "#src/api/api.ts";
import { createProgram } from "#src/cli/program.ts";
import { formats } from "#src/io/formats/formats.ts";
import { jsonSchema } from "#src/io/schema/json-schema.ts";
import { linkLimits } from "#src/io/share-link/link.ts";
import { exampleOf } from "#src/io/text-syntax/facts/text-phrase.ts";
import { callPhrases } from "#src/io/text-syntax/phrases/call-phrases.ts";
import { journeyPhrases } from "#src/io/text-syntax/phrases/journey-phrases.ts";
import { componentPhrases } from "#src/io/text-syntax/read-amounts.ts";
import type { PhraseWording } from "#src/io/text-syntax/read-suffixes.ts";
import { formatAnalysisResponse } from "#src/mcp/format-responses.ts";
import { inputs } from "#src/mcp/inputs.ts";
import { loadDesignArgument } from "#src/mcp/load-design.ts";
import { tools } from "#src/mcp/tools.ts";
import { securityHeadersFor } from "#src/server/security-headers.mjs";
import { formatCommandReference } from "./command-reference.ts";
import { formatComponentTypes } from "./component-types.ts";
import { formatKeyTables, listKeys } from "./design-file-keys.ts";
import { accuracyExamples } from "./examples/accuracy.ts";
import { answerExamples } from "./examples/answer.ts";
import { sharingExamples } from "./examples/sharing.ts";
import { sketchingExamples } from "./examples/sketching.ts";
import { trafficExamples } from "./examples/traffic.ts";
import { codeBlock, formatTable, inlineCode, readCodeBlockAbove, readCodeBlocks, readText } from "./pages.ts";

function formatServerConfigs(): string {
  const key = "Content-Security-Policy";
  const { [key]: defaultPolicy, ...otherHeaders } = securityHeadersFor("/");
  const [embedPolicy, simulatorPolicy] = ["/embed.html", "/assets/simulation.worker-a.js"].map(
    (path) => securityHeadersFor(path)[key],
  );
  const formatHeaders = (format: (name: string, value: string) => string) =>
    Object.entries(otherHeaders)
      .map(([name, value]) => format(name, value))
      .join("\n");
  return [
    codeBlock(
      "nginx",
      `map $uri $plimsoll_policy {\n  default "${defaultPolicy}";\n  ~/embed\\.html$ "${embedPolicy}";\n  ~/assets/simulation\\.worker- "${simulatorPolicy}";\n}\nserver {\n  root /srv/plimsoll;\n  add_header ${key} $plimsoll_policy always;\n  add_header Cache-Control "no-cache";\n${formatHeaders((name, value) => `  add_header ${name} "${value}" always;`)}\n}`,
    ),
    codeBlock(
      "caddy",
      `plimsoll.example.com {\n  root * /srv/plimsoll\n  file_server\n  map {path} {policy} {\n    ~/embed\\.html$ "${embedPolicy}"\n    ~/assets/simulation\\.worker- "${simulatorPolicy}"\n    default "${defaultPolicy}"\n  }\n  header ${key} {policy}\n  header Cache-Control "no-cache"\n${formatHeaders((name, value) => `  header ${name} "${value}"`)}\n}`,
    ),
  ].join("\n\n");
}

/** Formats a file of the library's public types as a code block without modifiers, from the first occurrence of `start`. */
function formatApiTypes(files: readonly string[], start: string): string {
  const declarations = files
    .map((file) => readText(`src/api/${file}`))
    .map((source) => source.slice(source.indexOf(start)))
    .join("\n")
    .replace(/\b(?:export|declare|readonly) /g, "")
    .replace(/\/\*\* (.*) \*\//g, "// $1")
    .replace(/^ *(?:\/\*\*|\*\/)\n/gm, "")
    .replace(/^( *) \* /gm, "$1// ");
  return codeBlock("ts", declarations);
}

const commandOptionNames = new Set(
  createProgram().commands.flatMap(({ options }) => options.map((option) => option.attributeName())),
);

/** The arguments that select a design. docs/reference/mcp.md lists them under "Inputs". */
const designArguments = ["design", "file", "rate", "samplingRate", "page", "profiles", "with"];

function formatArguments(names: readonly string[], required: readonly string[] = []): string {
  const hasInputs = designArguments.every((name) => names.includes(name));
  const others = names
    .filter((name) => !hasInputs || !designArguments.includes(name) || required.includes(name))
    .map((name) => inlineCode(name) + (required.includes(name) ? " (required)" : ""));
  return [...(hasInputs ? ["[Inputs](#inputs)"] : []), ...others].join(", ");
}

const linkDestinations: Readonly<Record<keyof typeof linkLimits, string>> = {
  mail: "Email",
  chats: "Chat apps",
  documents: "Documents",
};

function formatPhrases(phrases: readonly PhraseWording[]): string {
  const byMeaning = Map.groupBy(phrases, ({ meaning }) => meaning);
  const rows = [...byMeaning].map(([meaning, same]) => [same.map(exampleOf).map(inlineCode).join(", "), meaning]);
  return formatTable(["Text", "Meaning"], rows);
}

const referenceSections: Readonly<Record<string, () => string>> = {
  "file-keys": () => formatKeyTables(listKeys(jsonSchema())),
  "call-phrases": () => formatPhrases(callPhrases),
  "journey-phrases": () => formatPhrases(journeyPhrases),
  "component-phrases": () =>
    formatPhrases(componentPhrases.filter(({ key }) => callPhrases.every((call) => call.key !== key))),
  kinds: formatComponentTypes,
  commands: () => formatCommandReference(createProgram()),
  functions: () => formatApiTypes(["types.ts"], "/**"),
  results: () =>
    formatApiTypes(
      ["result", "risk", "data", "likely", "simulation", "what-if", "plan", "calibration", "estimate", "catalog"].map(
        (name) => `${name}-types.ts`,
      ),
      "export ",
    ),
  formats: () =>
    formatTable(
      ["Format", "Extension", "Includes", "Omits"],
      formats.map(({ title, extension, preserves, loses }) => [title, inlineCode(`.${extension}`), preserves, loses]),
    ),
  links: () =>
    formatTable(
      ["Destination", "Max link length (characters)"],
      (Object.keys(linkLimits) as (keyof typeof linkLimits)[]).map((key) => [
        linkDestinations[key],
        linkLimits[key].toLocaleString("en-US"),
      ]),
    ),
  tools: () =>
    formatTable(
      ["Tool", "Description", "Arguments", "Result fields"],
      Object.entries(tools).map(([name, tool]) => [
        inlineCode(name),
        tool.description,
        formatArguments(tool.argumentNames, tool.required),
        Object.keys(tool.outputs).map(inlineCode).join(", "),
      ]),
    ),
  inputs: () =>
    formatTable(
      ["Argument", "Description"],
      Object.entries(inputs)
        .filter(([name]) => !commandOptionNames.has(name))
        .map(([name, { description }]) => [inlineCode(name), description]),
    ),
  answer: () => {
    const example = readDesign(readCodeBlocks("docs/reference/design-file.md", "json").at(-1) ?? "");
    const { design } = loadDesignArgument({ design: example }, "");
    return codeBlock("console", formatAnalysisResponse(design, {}, false).lines.slice(0, 5).join("\n"));
  },
  headers: formatServerConfigs,
};

const workedExamples = {
  ...sketchingExamples,
  ...trafficExamples,
  ...answerExamples,
  ...sharingExamples,
  ...accuracyExamples,
};

/** Generates the section of a page that has the marker `<!-- from: NAME -->`. */
export function generateSection(page: string, name: string): string {
  const section = referenceSections[name]?.() ?? workedExamples[name]?.(readCodeBlockAbove(page, name), page);
  if (section === undefined) throw new Error(`${page} has the section "${name}", which has no generator.`);
  return section;
}
