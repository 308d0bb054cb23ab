import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { ascending } from "#src/core/util/collections.ts";
import type { Logos } from "../logos/find-logo.ts";

export const tableNames = ["parts", "connections", "journeys", "risks", "costs", "assumptions"] as const;

export type TableName = (typeof tableNames)[number];

export interface ExportInput {
  readonly design: Design;
  /** Null if the design can't be analyzed. */
  readonly report: AnalysisReport | null;
  /** The pages of a draw.io file. Defaults to the main diagram and every view. */
  readonly diagrams?: readonly Design[] | undefined;
  readonly table?: TableName;
  /** Leaves auto-sized instance counts out of the formats that need no report. Defaults to false. */
  readonly omitsAutoSizes?: boolean;
  /** Leaves guesses and defaults out of labels. Defaults to true if the design has no traffic. */
  readonly isSketch?: boolean | undefined;
  /** Without these, an icon in a drawing is its type's glyph. */
  readonly logos?: Logos | undefined;
  /** Makes a drawing carry the design's data, so that importing it restores the design. */
  readonly embedDesign?: boolean | undefined;
}

/**
 * Describes a format's reader without importing it, which would add every reader to the editor's initial bundle. The
 * reader is a folder in this directory:
 * - `detect.ts` recognizes the format's text.
 * - `read-graph.ts` reads the architecture in it.
 * - `reader.ts`, if the format can embed a design, opens that design.
 */
interface ReaderEntry {
  readonly folder: string;
  /** Formats are detected in ascending order, so a format with a looser syntax needs a higher number. */
  readonly order: number;
  /** The extensions to look for in a folder. */
  readonly fileTypes: readonly string[];
}

export interface ReadableFormat extends ReaderEntry {
  readonly title: string;
}

/** An export format for another tool. Its writer is loaded on demand. */
export interface Format {
  readonly title: string;
  readonly extension: string;
  readonly preserves: string;
  readonly loses: string;
  /** Describes what a design needs for this export to work. Set if `write` can return null. */
  readonly needs?: string;
  readonly write: (input: ExportInput) => Promise<string | null>;
  /** Returns one sentence for each kind of visible detail that this design loses, beyond `loses`. */
  readonly describeLosses?: (input: ExportInput) => Promise<readonly string[]>;
  readonly reader?: ReaderEntry;
  /** "one" if the design can be a view's diagram, and "many" if `write` reads `diagrams`. Others have the whole system. */
  readonly views?: "one" | "many";
  /** True if `write` reads `embedDesign`. */
  readonly canEmbedDesign?: true;
}

const drawingContents =
  "The diagram with counts, conditions, styles, icons, images, and notes. If you include the design, importing it again restores settings and journeys.";

const registry: readonly [Format, ...(Format | { readonly title: string; readonly reader: ReaderEntry })[]] = [
  {
    title: "Mermaid",
    extension: "mmd",
    views: "one",
    preserves:
      "Components with their types, products, and counts, zones, and connections with their modes and conditions, as text that GitHub and wikis can render.",
    loses: "Positions, colors, request rates, and other settings.",
    needs:
      "a design with at most 500 connections, which is Mermaid's flowchart limit. For larger designs, export an SVG",
    write: async ({ design, report, isSketch }) => {
      const { writeMermaid } = await import("./mermaid/write.ts");
      const { catalog } = await import("#library/catalog.ts");
      return writeMermaid(design, catalog, report, { isSketch });
    },
    reader: { folder: "mermaid", order: 9, fileTypes: [".txt", ".md", ".mdx", ".mmd"] },
  },
  {
    title: "draw.io",
    extension: "drawio",
    views: "many",
    preserves: drawingContents,
    loses: "Gauges and metrics.",
    canEmbedDesign: true,
    describeLosses: async (input) => (await import("./drawio/write.ts")).describeDrawioLosses(input),
    write: async (input) => (await import("./drawio/write.ts")).writeDrawio(input),
    reader: { folder: "drawio", order: 1, fileTypes: [".drawio", ".xml"] },
  },
  {
    title: "Excalidraw",
    extension: "excalidraw",
    views: "one",
    preserves: drawingContents,
    loses: "Gauges and metrics.",
    canEmbedDesign: true,
    describeLosses: async (input) => (await import("./excalidraw/export-losses.ts")).describeExcalidrawLosses(input),
    write: async (input) => (await import("./excalidraw/write.ts")).writeExcalidraw(input),
    reader: { folder: "excalidraw", order: 2, fileTypes: [".excalidraw"] },
  },
  {
    title: "Structurizr",
    extension: "dsl",
    preserves:
      "People, containers, and relationships with their types, products, counts, modes, and conditions. Zones are deployment nodes. Views are container views.",
    loses: "Rates, other settings, and positions.",
    write: async (input) => (await import("./structurizr/write.ts")).writeStructurizr(input),
    reader: { folder: "structurizr", order: 5, fileTypes: [".dsl"] },
  },
  {
    title: "Docker Compose",
    extension: "compose.yaml",
    preserves:
      "A skeleton with one service per runnable component, including replicas and dependencies. Importing it again restores all components and connections.",
    loses: "Rates, settings, and positions.",
    write: async (input) => (await import("./compose/write.ts")).writeCompose(input),
    reader: { folder: "compose", order: 7, fileTypes: [".yaml", ".yml", ".env"] },
  },
  {
    title: "Spreadsheet",
    extension: "csv",
    preserves: "One analysis table as plain numbers with 6 significant digits. Column names include the unit.",
    loses: "The diagram.",
    needs: "a design that can be analyzed",
    write: async (input) => (await import("./csv/write.ts")).writeCsv(input),
  },
  { title: "Terraform JSON", reader: { folder: "terraform", order: 3, fileTypes: [".tfstate"] } },
  { title: "Terraform source", reader: { folder: "hcl", order: 3.5, fileTypes: [".tf", ".tofu", ".tfvars"] } },
  { title: "Jaeger or OTLP traces", reader: { folder: "traces", order: 4, fileTypes: [".jsonl", ".ndjson"] } },
  { title: "Kubernetes", reader: { folder: "kubernetes", order: 6, fileTypes: [] } },
  { title: "PlantUML", reader: { folder: "plantuml", order: 8, fileTypes: [".puml", ".plantuml", ".pu"] } },
  { title: "D2", reader: { folder: "d2", order: 10, fileTypes: [".d2"] } },
];

/** The formats that have a writer, in menu order. */
export const formats: readonly [Format, ...Format[]] = [
  registry[0],
  ...registry.slice(1).filter((entry): entry is Format => "write" in entry),
];

/** The formats that have a reader, in detection order. */
export const readableFormats: readonly ReadableFormat[] = registry
  .flatMap(({ title, reader }) => (reader === undefined ? [] : [{ title, ...reader }]))
  .sort(ascending(({ order }) => order));

/** The file types that can be opened: design files, images and reports that embed one, and every reader's types. */
export const readableFileTypes: readonly string[] = [
  ...[".json", ".jsonc", ".png", ".svg", ".html"],
  ...readableFormats.flatMap(({ fileTypes }) => fileTypes),
];
