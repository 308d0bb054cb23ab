import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import type { Annotation, Design, Entity } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { entityName, journeyLabel } from "#src/core/design/names.ts";
import { escapeNote } from "#src/core/design/text/markdown.ts";
import { splitFields } from "#src/core/design/text/split-fields.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { drawnSteps, isSameStep, numberedJourneyOf, withStoredSteps } from "./drawn-steps.ts";
import { describeStepEdges, numberedSteps } from "./numbered-steps.ts";

export type TableSource = Pick<Annotation, "shows" | "of">;

const designs = new WeakMap<Design, WeakMap<Design, Design>>();
const tables = new WeakMap<Annotation, Annotation>();

/**
 * Updates the text of the annotations that show an entity, the endpoints, or the steps. One whose source is
 * missing keeps its stored text. Unchanged records keep their identity. Pass `whole` if `design` is a part of it.
 */
export function withLiveTables(design: Design, catalog: Catalog, whole = design): Design {
  const parts = designs.getOrInsertComputed(whole, () => new WeakMap<Design, Design>());
  return parts.getOrInsertComputed(design, () => {
    const annotations = mapRecords(design.annotations, (stored) => {
      const text = liveText(whole, catalog, stored);
      if (text === undefined || text === stored.text) return stored;
      if (tables.get(stored)?.text !== text) tables.delete(stored);
      return tables.getOrInsertComputed(stored, () => ({ ...stored, text }));
    });
    return annotations === design.annotations ? design : { ...design, annotations };
  });
}

/** Returns a table's Markdown, or undefined if the design doesn't have its source. */
export function liveText(design: Design, catalog: Catalog, source: TableSource): string | undefined {
  const text = linesOf(design, catalog, source)?.join("\n");
  if (text === undefined || text.length <= limits.textFieldLength) return text;
  return `${text.slice(0, text.lastIndexOf("\n", limits.textFieldLength - 2))}\n…`;
}

function linesOf(design: Design, catalog: Catalog, { shows, of = "" }: TableSource): readonly string[] | undefined {
  const entity = design.entities.get(of);
  if (shows === "entity" && entity !== undefined) return tableLines(entityName(entity), fieldRows(entity));
  if (shows === "endpoints") {
    const rows = [...design.endpoints.values()].map(({ method, path, summary = "" }): Row => {
      return [`**${method}** ${escapeNote(path)}`, summary];
    });
    return tableLines("Endpoints", rows);
  }
  if (shows !== "steps") return undefined;
  return legendLines(withStoredSteps(design, catalog), catalog, numberedJourneyOf(design)?.id ?? of);
}

/**
 * Lists the diagram's steps, or else the journey's. The journey supplies the title, and the labels and alternatives of
 * the steps that still match it.
 */
function legendLines(design: Design, catalog: Catalog, journeyId: string): readonly string[] | undefined {
  const hasJourney = design.journeys.has(journeyId);
  const drawn = drawnSteps(design, catalog);
  if (drawn.length === 0 && !hasJourney && journeyId !== "") return undefined;
  const traced = hasJourney ? numberedSteps(design, catalog, journeyId) : [];
  const rows = (drawn.length > 0 ? drawn : traced).map((step) => {
    const match = traced.find((each) => isSameStep(each, step));
    const text = match?.text ?? describeStepEdges(design, step.edges);
    return joinNonEmpty([`${step.number}.`, match?.branch && `**${match.branch}**`, escapeNote(text)], " ");
  });
  const title = hasJourney ? journeyLabel(design, journeyId) : "Steps";
  return [`**${escapeNote(title)}**`, ...rows];
}

type Row = readonly [markdown: string, detail: string];

function tableLines(title: string, rows: readonly Row[]): readonly string[] {
  const hasDetails = rows.some(([, detail]) => detail !== "");
  const line = (name: string, detail: string): string => (hasDetails ? `| ${name} | ${detail} |` : `| ${name} |`);
  return [
    line(escapeNote(title), ""),
    line("---", "---"),
    ...rows.map(([name, detail]) => line(name, escapeNote(detail))),
  ];
}

/** Matches "id: uuid" and "id uuid", but not "created at". */
const typedField =
  /^(\S+?)(?:\s*:\s*|\s+(?=(?:uuid|(?:big|small)?(?:int|serial)\d*|integer|long|float|double|decimal|numeric|number|string|text|(?:var)?char|bool(?:ean)?|date(?:time)?|timestamp(?:tz)?|jsonb?|blob|bytes|enum)\b))(.+)/i;

function fieldRows({ key = "", fields = [] }: Entity): readonly Row[] {
  const keys = splitFields(key.replace(/^\((.*)\)$/, "$1"));
  const rows = new Map<string, Row>();
  for (const field of [...keys, ...fields]) {
    const [, name = field, type = ""] = typedField.exec(field) ?? [];
    // A key can be listed again among the fields.
    const [label, knownType] = rows.get(name) ?? [
      keys.includes(field) ? `**${escapeNote(name)}**` : escapeNote(name),
      "",
    ];
    rows.set(name, [label, type || knownType]);
  }
  return [...rows.values()];
}
