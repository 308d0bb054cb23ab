import { type Command, Option } from "commander";
import { formats, readableFormats, tableNames } from "#src/io/formats/formats.ts";
import { imageBackgrounds, imageThemes } from "#src/io/svg/image-options.ts";
import { defaultPort, isPort } from "#src/server/startup.mjs";
import { importedInput } from "./import-options.ts";
import {
  createNumberParser,
  embedDesignOption,
  fontOption,
  loadOption,
  paperOption,
  parseDateOption,
  proposalOption,
} from "./option-values.ts";
import { print } from "./standard-streams.ts";

/** Adds the export and integration commands. Each one is imported lazily to keep startup fast. */
export function addExportCommands(root: Command): void {
  root
    .command("report")
    .description("write a design report of up to four pages, plus a large diagram, the proposals, and the views")
    .argument("<file>", `design file, ${importedInput}`)
    .requiredOption(
      "--out <file>",
      "output file: .md (with a separate SVG), .html, .pdf, or - for Markdown on standard output",
    )
    .addOption(proposalOption())
    .addOption(loadOption())
    .option("--scenario <id>", "ID of a scenario in the file")
    .option("--date <date>", "report date, as YYYY-MM-DD (default: SOURCE_DATE_EPOCH, or today)", parseDateOption)
    .option("--full", "add a 100× scaling plan, failure analysis, every setting, and other details")
    .addOption(embedDesignOption())
    .addOption(paperOption())
    .addOption(fontOption())
    .option("--force", "overwrite an existing file")
    .action(async (file: string, options) => (await import("./report-command.ts")).writeReport(file, options));
  root
    .command("render")
    .description("render a design as an image")
    .argument("<file>", `design file, ${importedInput}`)
    .requiredOption("--out <file>", "output file: .svg, .png, .pdf, or - for SVG on standard output")
    .addOption(proposalOption())
    .addOption(loadOption())
    .addOption(new Option("--theme <theme>", "color theme").choices(imageThemes).default("light"))
    .addOption(
      new Option("--background <color>", "background color (default: white, or canvas if dark)").choices(
        imageBackgrounds,
      ),
    )
    .option("--title [text]", "add a title (default text: the design's name)")
    .option("--view <name>", "draw one of the design's views (name or ID)")
    .option("--focus <name>", "draw only a component and its neighbors, or one journey (name or ID)")
    .addOption(
      new Option("--journey <id>", "draw a journey as a sequence diagram (name or ID)").conflicts(["focus", "legend"]),
    )
    .option("--all-numbers", "also label every connection with its rate")
    .option("--legend", "add a legend of the styles that the diagram uses")
    .addOption(embedDesignOption())
    .addOption(new Option("--scale <factor>", "scale factor for PNG output").choices(["1", "2", "3"]).default("2"))
    .addOption(fontOption())
    .option(
      "--without-font",
      "don't embed Inter in the SVG (saves about 15 kB, but text can look different without the font)",
    )
    .option("--force", "overwrite an existing file")
    .action(async (file: string, options) => (await import("./render-command.ts")).render(file, options));
  root
    .command("convert")
    .description("convert a file to another format")
    .argument(
      "<in>",
      `design file, image with an embedded design, text syntax, or a file or folder to import: ${readableFormats.map(({ title }) => title).join(", ")}`,
    )
    .argument(
      "<out>",
      `output file: .json, .line.txt, .svg, .png, .html, .md, .pdf, ${formats.map(({ extension }) => `.${extension}`).join(", ")}, or - for standard output`,
    )
    .addOption(proposalOption())
    .addOption(new Option("--table <name>", "table to export as CSV").choices(tableNames).default("parts"))
    .addOption(
      new Option(
        "--journey <id>",
        "write a journey as a sequence diagram in .mmd, .svg, or .png (name or ID)",
      ).conflicts("table"),
    )
    .addOption(embedDesignOption())
    .addHelpText(
      "after",
      formats
        .map(
          ({ title, extension, preserves, loses }) =>
            `\n${title} (.${extension})\n  ${preserves}\n  Not preserved: ${loses}`,
        )
        .join(""),
    )
    .option("--to <format>", "output format, as a file extension without the dot (overrides the file name)")
    .option("--force", "overwrite an existing file")
    .action(async (input: string, output: string, options) =>
      (await import("./convert-command.ts")).convert(input, output, options),
    );
  root
    .command("compare")
    .description(
      "compare the SLOs, max throughput, downtime, cost, and risks of two designs, or of a design's proposals",
    )
    .argument("<old>", "design, or file or folder to import, before the change")
    .argument("[new]", "design, or file or folder to import, after the change (default: the proposals of <old>)")
    .option("--out <file>", "output file: .md, .html, .pdf, or - for Markdown on standard output", "-")
    .option("--check", "exit with 1 if the change breaks an SLO that was met")
    .option("--strict", "like --check, and also exit with 1 if a component loses all its traffic")
    .option("--force", "overwrite an existing file")
    .action(async (oldFile: string, newFile: string | undefined, options) => {
      const { compare, compareWithProposals } = await import("./compare-command.ts");
      process.exitCode = await (newFile === undefined
        ? compareWithProposals(oldFile, options)
        : compare(oldFile, newFile, options));
    });
  root
    .command("schema")
    .description("print the JSON Schema for design files, for use in text editors")
    .action(async () => print((await import("#src/io/schema/json-schema.ts")).schemaText()));
  root
    .command("mcp")
    .description("run a Model Context Protocol (MCP) server for the files in one folder")
    .option("--folder <folder>", "the only folder to read and write (default: the current directory)")
    .action(async ({ folder }: { folder?: string }) => (await import("./mcp-command.ts")).runMcpCommand(folder));
  root
    .command("open")
    .description("serve the editor locally (the default command)")
    .argument("[file]", `design file to include in the printed link, ${importedInput}`)
    .option(
      "--port <number>",
      "port to listen on (browsers store designs separately for each port)",
      createNumberParser({ expected: "an integer from 1 to 65535", isValid: isPort }),
      Number(defaultPort),
    )
    .addOption(
      new Option("--watch", "follow the changes to a design or text file, and save edits back to it").conflicts([
        "rooms",
        "origin",
        "with",
        "update",
      ]),
    )
    .option("--rooms", "also run the collaboration relay (set PLIMSOLL_REDIS to share rooms between servers)")
    .option("--origin <url>", "public URL of the editor, if you use --rooms behind a proxy")
    .action(async (file: string | undefined, options) => (await import("./open-command.ts")).open(file, options));
}
