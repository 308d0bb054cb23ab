import { type Command, Option } from "commander";
import { numberRules } from "#src/api/options.ts";
import type { ImportOptions } from "#src/api/types.ts";
import { collect, createNumberParser } from "./option-values.ts";

/** The options of every command that reads a design. They apply only to files in another tool's format. */
export interface ImportFlags extends Omit<ImportOptions, "profiles" | "files" | "update"> {
  readonly profile?: readonly string[];
  readonly with?: readonly string[];
  readonly update?: string;
}

export const importedInput = "or a file or folder to import (convert lists the options)";

const createOptions = (): readonly Option[] => [
  new Option("--rate <req/s>", "peak request rate, which inference splits into reads and writes")
    .argParser(createNumberParser(numberRules.rate))
    .conflicts(["reads", "writes"]),
  new Option("--reads <req/s>", "peak rate of reads").argParser(createNumberParser(numberRules.reads)),
  new Option("--writes <req/s>", "peak rate of writes").argParser(createNumberParser(numberRules.writes)),
  new Option("--sampling-rate <fraction>", "fraction of requests traced (default: as recorded, or 1)").argParser(
    createNumberParser(numberRules.samplingRate),
  ),
  new Option(
    "--page <page>",
    "number or name of the page or environment (default: the architecture, or production)",
  ).argParser((text) => (Number.isNaN(Number(text)) ? text : createNumberParser(numberRules.page)(text))),
  new Option("--profile <name>", "Compose profile to enable (repeatable)").argParser(collect),
  new Option("--with <file>", "another file to merge, such as an override or traces (repeatable)").argParser(collect),
  new Option("--update <design>", "apply the import to this design, and keep its edits and positions"),
];

/** Adds the import options to the commands that read a design. To keep the help short, only two of them list the options. */
export function addImportOptions({ commands }: Command): void {
  for (const command of commands) {
    const isListed = ["convert", "compare"].includes(command.name());
    if (!isListed && !command.registeredArguments.some(({ description }) => description.endsWith(importedInput)))
      continue;
    for (const option of createOptions()) command.addOption(option.helpGroup("Import options:").hideHelp(!isListed));
  }
}
