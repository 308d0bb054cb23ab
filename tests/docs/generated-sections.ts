import type { Command } from "commander";
import { catalog } from "#library/catalog.ts";
import { readDesign } from "#src/api/api.ts";
import { createProgram } from "#src/cli/program.ts";
import type { SettingField, SettingSource } from "#src/core/design/setting-builders.ts";
import { categories, categoryTitles } from "#src/editor/shared/components/category-titles.ts";
import { formats } from "#src/io/formats/formats.ts";
import { jsonSchema } from "#src/io/schema/json-schema.ts";
import { linkLimits } from "#src/io/share-link/link.ts";
import { formatAnalysisResponse } from "#src/mcp/format-responses.ts";
import { inputs } from "#src/mcp/inputs.ts";
import { loadDesignArgument } from "#src/mcp/load-design.ts";
import { tools } from "#src/mcp/tools.ts";
import { securityHeadersFor } from "#src/server/security-headers.mjs";
import { formatKeyTable, listKeys } from "./design-file-keys.ts";
import { codeBlock, formatTable, inlineCode, readCodeBlocks, readText } from "./pages.ts";

/** Formats the settings of every component type. Common settings and sources are listed only once. */
function formatComponentTypes(): string {
  const kinds = [...catalog.values()];
  const fields = kinds.flatMap(({ form }) => form);
  const formatSource = ({ confidence, text }: SettingSource) => `*${confidence}*: ${text}`;
  const sources = [...new Set(fields.map(({ source }) => formatSource(source)))];
  const rowOf = ({ name, title, choices, unit, defaultValue, source }: SettingField) => [
    inlineCode(name),
    title,
    choices?.map(({ value }) => value).join(", ") ?? unit,
    `${JSON.stringify(defaultValue)} [${sources.indexOf(formatSource(source)) + 1}]`,
  ];
  const allRows = fields.map((field) => rowOf(field).join());
  const commonRows = (catalog.get("service")?.form ?? [])
    .map(rowOf)
    .filter((row) => allRows.filter((other) => other === row.join()).length > kinds.length / 2);
  const header = ["Setting", "Label", "Unit or values", "Default [source]"];
  return [
    "## Common settings",
    "Most types that serve requests have these settings. A type repeats one below if its default, source, or label differs.",
    formatTable(header, commonRows),
    ...categories.flatMap((category) => [
      `## ${categoryTitles[category]}`,
      ...kinds
        .filter((kind) => kind.category === category)
        .flatMap(({ id, title, summary, form }) => {
          const rows = form.map(rowOf).filter((row) => !commonRows.some((common) => common.join() === row.join()));
          return [
            `### ${title} (${inlineCode(id)})`,
            summary,
            ...(rows.length === 0 ? [] : [formatTable(header, rows)]),
          ];
        }),
    ]),
    "## Sources",
    sources.map((source, index) => `${index + 1}. ${source}`).join("\n"),
  ].join("\n\n");
}

function formatCommandHelp(command: Command, prefix = ""): readonly string[] {
  const name = `${prefix}${command.name()}`;
  if (command.commands.length > 0) return command.commands.flatMap((child) => formatCommandHelp(child, `${name} `));
  const help = command.configureHelp({ helpWidth: 120 }).helpOption(false).helpInformation();
  return [`### ${name}`, codeBlock("text", help)];
}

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

/** Formats a file of the library's public types as a code block, from the first occurrence of `start`. */
function formatApiTypes(file: string, start: string): string {
  const source = readText(`src/api/${file}`);
  return codeBlock("ts", source.slice(source.indexOf(start)));
}

const linkDestinations: Readonly<Record<keyof typeof linkLimits, string>> = {
  mail: "Email",
  chats: "Chat apps",
  documents: "Documents",
};

/** Generates each section of `docs/`, by the name in its `<!-- from: NAME -->` marker. */
export const generatedSections: Readonly<Record<string, () => string>> = {
  "file-keys": () => formatKeyTable(listKeys(jsonSchema())),
  kinds: formatComponentTypes,
  commands: () => formatCommandHelp(createProgram()).join("\n\n"),
  functions: () => formatApiTypes("types.ts", "/**"),
  results: () => formatApiTypes("result-types.ts", "export "),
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
        tool.argumentNames
          .map((key) => inlineCode(key) + (tool.required?.includes(key) ? " (required)" : ""))
          .join(", "),
        Object.keys(tool.outputs).map(inlineCode).join(", "),
      ]),
    ),
  inputs: () =>
    formatTable(
      ["Argument", "Description"],
      Object.entries(inputs).map(([name, { description }]) => [inlineCode(name), description]),
    ),
  answer: () => {
    const example = readDesign(readCodeBlocks("docs/design-file.md", "json").at(-1) ?? "");
    const { design } = loadDesignArgument({ design: example }, "");
    return codeBlock("text", formatAnalysisResponse(design, {}, false).lines.join("\n"));
  },
  headers: formatServerConfigs,
};
