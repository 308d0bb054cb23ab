import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { draw, readDesign, report } from "#src/api/api.ts";
import { writePdf } from "#src/cli/render/pdf.ts";
import { renderImage } from "#src/cli/render-command.ts";
import { designFileSchema } from "#src/core/design/design-schema.ts";
import { designToValue, printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { recordOf } from "#src/core/design/schema-builders.ts";
import { tableNames } from "#src/io/formats/formats.ts";
import { fillTextFields } from "#tests/support/io/fill-text-fields.ts";
import { decodeBytes } from "#tests/support/leaks/decode-bytes.ts";
import { editedDesign, markedDesign, randomlyEditedDesigns } from "#tests/support/leaks/edited-designs.ts";
import { expectNoLeaks } from "#tests/support/leaks/expect-no-leaks.ts";
import {
  findDesignFileLeaks,
  findEmbeddedLeaks,
  findLeaks,
  findLinkLeaks,
  type Output,
  type Subject,
  subjectOwners,
} from "#tests/support/leaks/find-leaks.ts";
import { markersIn } from "#tests/support/leaks/markers.ts";
import { connectClient } from "#tests/support/mcp/connect-client.ts";
import { runInProcess } from "#tests/support/run-in-process.ts";
import { bySize, isFullSize } from "#tests/support/sample-size.ts";

type Options = Readonly<Record<string, string | boolean>>;

interface Export {
  readonly command: "render" | "report" | "convert";
  readonly format: string;
  readonly subject: Subject;
  readonly options?: Options;
}

const { client, folder } = await connectClient({ renderImage, writePdf });
const optionNames = { view: "view", focus: "focus", proposal: "proposal", sequence: "journey" } as const;
const toolFormats = ["drawio", "excalidraw", "mmd", "dsl", "yaml", "csv"];
const fullExtensions: Readonly<Record<string, string>> = { json: "plimsoll.json", txt: "line.txt" };
const reportFormats = ["md", "html", "pdf"];
const embeddingFormats = ["svg", "png", "html", "pdf", "drawio", "excalidraw"];

function exportsOf(command: Export["command"], formats: string[], subjects: Subject[], options = {}): Export[] {
  return formats.flatMap((format) => subjects.map((subject) => ({ command, format, subject, options })));
}

/** A PNG, a PDF, or a report takes about a second, so the small size has each of them once. */
const cliExports: readonly Export[] = [
  ...exportsOf("render", ["svg"], ["design", "view", "focus", "proposal", "sequence"]),
  ...exportsOf("render", ["png", "pdf"], bySize({ small: ["view"], full: ["design", "view", "proposal", "sequence"] })),
  ...exportsOf("report", reportFormats, bySize({ small: ["design"], full: ["design", "proposal"] })),
  ...exportsOf("report", bySize({ small: ["html"], full: reportFormats }), ["design"], { full: true }),
  ...exportsOf("convert", ["svg", ...toolFormats], ["design", "proposal"]),
  ...exportsOf("convert", bySize({ small: [], full: ["png", ...reportFormats] }), ["design", "proposal"]),
  ...exportsOf("convert", ["mmd", "png"], ["sequence"]),
  ...tableNames.slice(1).flatMap((table) => exportsOf("convert", ["csv"], ["design"], { table })),
];

const mcpExports: readonly Export[] = [
  ...exportsOf("render", ["svg"], ["design", "view", "focus", "proposal", "sequence"]),
  ...exportsOf("render", ["png"], ["focus"]),
  ...exportsOf("report", bySize({ small: ["html"], full: reportFormats }), ["proposal"]),
  ...exportsOf("convert", toolFormats, bySize({ small: ["design"], full: ["design", "proposal"] })),
  ...exportsOf("convert", ["drawio"], ["view"]),
];

const isReport = ({ command, format }: Export): boolean => command !== "render" && reportFormats.includes(format);

/** The small size embeds in one subject of each format. */
function embeddingExports(exports: readonly Export[]): readonly Export[] {
  const all = exports.filter(({ format, command }) => {
    const isImagePdf = command === "render" && format === "pdf";
    return embeddingFormats.includes(format) && !isImagePdf;
  });
  const isLast = (each: Export) => all.findLast(({ format }) => format === each.format) === each;
  return all.filter((each) => isFullSize || each.format === "svg" || isLast(each));
}

test("the design has a word in every text field of the schema", async () => {
  const { proposals, ...entries } = designFileSchema.pipe[1].entries;
  const fields = new Set<string>();
  function record(path: string): string {
    fields.add(path.replace(/\.\d+/g, ""));
    return "";
  }
  // Some fields exist only in one variant of a record, which the value selects.
  for (const value of [undefined, designToValue(markedDesign.design)]) fillTextFields(recordOf(entries), value, record);
  fillTextFields(proposals, undefined, record, "proposals");
  // The app writes these. A proposal's change has copies of the other tables' records.
  const generated = /^(\$schema|nodes\.kind|proposals\.(basis|change|skipped|wording))|\.drawnName\.name$/;
  const typed = [...fields].filter((field) => !generated.test(field));
  expect(typed).toContain("nodes.description");

  const markers = [...markersIn(await decodeBytes(Buffer.from(printDesignFile(markedDesign.design))))];
  const marked = new Set(markers.map(({ field }) => field));
  expect(typed.filter((field) => !marked.has(field))).toEqual([]);
});

const randomDesigns = await randomlyEditedDesigns(bySize({ small: 3, full: 6 }));

describe.each([editedDesign, ...randomDesigns])("after $title", (edited) => {
  const file = `${edited.title}.plimsoll.json`;
  const stored = printDesignFile(edited.design);
  writeFileSync(join(folder, file), stored);
  /** At the small size, the random designs go through only the library's images and the design files. */
  const checksEveryFormat = isFullSize || edited === editedDesign;

  function optionsOf(subject: Subject): Options {
    return subject === "design" ? {} : { [optionNames[subject]]: edited.idOf(subjectOwners[subject]) };
  }

  /** Returns every file that an export writes, because a Markdown report comes with an image. */
  async function collect(format: string, write: (path: string) => Promise<void>): Promise<readonly Output[]> {
    const target = mkdtempSync(join(folder, "out-"));
    const name = `out.${fullExtensions[format] ?? format}`;
    await write(join(target, name));
    expect(readdirSync(target)).toContain(name);
    return readdirSync(target).map((fileName) => ({
      format: extname(fileName).slice(1),
      bytes: readFileSync(join(target, fileName)),
      fileName,
    }));
  }

  function exportWithCli({ command, format, subject, options }: Export, embedsDesign = false) {
    const flags = Object.entries({ ...optionsOf(subject), ...options }).flatMap(([name, value]) =>
      value === true ? [`--${name}`] : [`--${name}`, String(value)],
    );
    return collect(format, async (path) => {
      const args = [command, join(folder, file), ...(command === "convert" ? [path] : ["--out", path]), ...flags];
      const { status, stderr } = await runInProcess(embedsDesign ? [...args, "--embed-design"] : args);
      if (status !== 0) throw new Error(stderr);
    });
  }

  async function callExportTool(options: Options): Promise<string> {
    const result = await client.callTool({ name: "export_design", arguments: { file, ...options } });
    if (result.isError) throw new Error(JSON.stringify(result.content));
    return String(Reflect.get(result.structuredContent ?? {}, "content"));
  }

  function exportWithMcp({ format, subject }: Export, embedsDesign = false) {
    const options = { ...optionsOf(subject), ...(embedsDesign && { embedDesign: true }) };
    return collect(format, async (out) => void (await callExportTool({ ...options, out })));
  }

  const entryPoints = [
    { name: "the CLI", exports: cliExports, run: exportWithCli },
    { name: "MCP", exports: mcpExports, run: exportWithMcp },
  ];

  const describeExport = ({ command, format, subject, options = {} }: Export): string =>
    [command, format, subject, ...Object.entries(options).flat()].join(" ");

  describe.each(checksEveryFormat ? entryPoints : [])("$name", ({ exports, run }) => {
    test("exports only visible words by default", async () => {
      for (const each of exports) {
        for (const output of await run(each))
          await expectNoLeaks(describeExport(each), findLeaks(edited, each.subject, output, isReport(each)));
      }
    });

    test("embeds a design without erased words, comments, or other proposals on request", async () => {
      for (const each of embeddingExports(exports)) {
        for (const output of await run(each, true))
          await expectNoLeaks(describeExport(each), findEmbeddedLeaks(edited, each.subject, output));
      }
    });
  });

  const asOutput = (format: string, text: string): Output => ({ format, bytes: Buffer.from(text) });
  const subjects: readonly Subject[] = checksEveryFormat
    ? ["design", "view", "focus", "proposal", "sequence"]
    : ["design", "proposal"];

  test("the library exports only visible words by default", async () => {
    for (const subject of subjects) {
      const svg = draw(JSON.parse(stored), optionsOf(subject));
      await expectNoLeaks(`draw ${subject}`, findLeaks(edited, subject, asOutput("svg", svg)));
    }
    if (!checksEveryFormat) return;
    const html = await report(JSON.parse(stored), { as: "html" });
    await expectNoLeaks("report html", findLeaks(edited, "design", asOutput("html", html), true));
    const markdown = await report(JSON.parse(stored), { as: "markdown", ...optionsOf("proposal") });
    await expectNoLeaks("report md", findLeaks(edited, "proposal", asOutput("md", markdown), true));
  });

  test("the library embeds a design without erased words, comments, or other proposals on request", async () => {
    for (const subject of subjects) {
      const options = { ...optionsOf(subject), embedDesign: true };
      const svg = draw(JSON.parse(stored), options);
      await expectNoLeaks(`draw ${subject}`, findEmbeddedLeaks(edited, subject, asOutput("svg", svg)));
    }
    if (!checksEveryFormat) return;
    const options = { as: "html", ...optionsOf("proposal"), embedDesign: true } as const;
    const html = await report(JSON.parse(stored), options);
    await expectNoLeaks("report html", findEmbeddedLeaks(edited, "proposal", asOutput("html", html)));
  });

  test("a link from MCP has only what it opens on", async () => {
    for (const subject of checksEveryFormat ? (["design", "view", "proposal"] as const) : (["proposal"] as const)) {
      const link = await callExportTool({ format: "link", ...optionsOf(subject) });
      const preview = draw(JSON.parse(stored), optionsOf(subject));
      await expectNoLeaks(`link ${subject}`, findLinkLeaks(edited, subject, link, preview));
    }
  });

  test("MCP refuses a view for a format that would have the whole design", async () => {
    await expect(callExportTool({ format: "mmd", ...optionsOf("view") })).rejects.toThrow("doesn't apply to .mmd");
  });

  test("a design file keeps its IDs, and has no other erased word", async () => {
    const gatewayId = `"${edited.idOf("gateway")}"`;
    for (const { name, run } of entryPoints) {
      for (const format of ["json", "txt"]) {
        const [output = expect.unreachable()] = await run({ command: "convert", format, subject: "design" });
        if (format === "json") expect(output.bytes.toString()).toContain(gatewayId);
        await expectNoLeaks(`${format} from ${name}`, findDesignFileLeaks(edited, output));
      }
    }
    const read = JSON.stringify(readDesign(stored));
    expect(read).toContain(gatewayId);
    await expectNoLeaks("readDesign", findDesignFileLeaks(edited, asOutput("json", read)));
  });
});
