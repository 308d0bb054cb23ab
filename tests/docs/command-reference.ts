import type { Command, Option } from "commander";
import { codeBlock } from "./pages.ts";

type Entry = readonly [term: string, description: string];

const leavesOf = (command: Command): readonly Command[] =>
  command.commands.length === 0 ? [command] : command.commands.flatMap(leavesOf);

const nameOf = (command: Command): string =>
  command.parent === null ? command.name() : `${nameOf(command.parent)} ${command.name()}`;

const optionsOf = (command: Command): readonly Option[] => command.options.filter(({ hidden }) => !hidden);

function formatEntries(entries: readonly Entry[]): string {
  const width = Math.max(...entries.map(([term]) => term.length));
  return entries.map(([term, description]) => `  ${term.padEnd(width)}  ${description}`).join("\n");
}

/** Formats the help of every command. An argument or option that several commands share is described only once. */
export function formatCommandReference(program: Command): string {
  const help = program.createHelp();
  const commands = leavesOf(program);
  const optionEntry = (option: Option): Entry => [
    option.flags,
    option.long === "--json" ? "print one JSON object" : help.optionDescription(option),
  ];
  const entriesOf = (command: Command): readonly Entry[] => [
    ...command.registeredArguments.map((argument): Entry => [argument.name(), help.argumentDescription(argument)]),
    ...optionsOf(command).map(optionEntry),
  ];
  const repeats = [...Map.groupBy(commands.flatMap(entriesOf), String).values()].filter(({ length }) => length > 1);
  // If a term has several descriptions, the most common one comes last and wins.
  const shared = new Map(repeats.sort((a, b) => a.length - b.length).flat());
  const isShared = ([term, description]: Entry) => shared.get(term) === description;
  const sections = commands.flatMap((command) => {
    const usage = [
      nameOf(command),
      command.helpOption(false).usage().replace("[options]", "").trim(),
      ...optionsOf(command)
        .filter((option) => isShared(optionEntry(option)))
        .map(({ long, mandatory }) => (mandatory ? long : `[${long}]`)),
    ].filter((segment) => segment !== "");
    return [
      `### ${nameOf(command)}`,
      `${command.description().replace(/^./, (first) => first.toUpperCase())}.`,
      codeBlock(
        "console",
        `${usage.join(" ")}\n${formatEntries(entriesOf(command).filter((entry) => !isShared(entry)))}`,
      ),
    ];
  });
  return [
    "### Shared arguments and options",
    codeBlock("console", formatEntries([...shared].sort()).replace(/^ +/gm, "")),
    ...sections,
  ].join("\n\n");
}
