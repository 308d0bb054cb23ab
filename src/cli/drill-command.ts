import { catalog } from "#library/catalog.ts";
import { spreadZones } from "#src/analysis/compile/resolve/zone-losses.ts";
import { asIfFixedNote } from "#src/analysis/metrics/text/outcome-text.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import {
  type ChecklistItem,
  checklistOf,
  checklistTitles,
  countOpenQuestions,
} from "#src/analysis/what-if/drill/checklist.ts";
import { buildDrill, type Drill, userDrillAnswers } from "#src/analysis/what-if/drill/drill.ts";
import { rankOutages } from "#src/analysis/what-if/drill/rank-outages.ts";
import { formatOutageName } from "#src/analysis/what-if/format-what-if.ts";
import { isNodeOutage, type Outage } from "#src/analysis/what-if/outage.ts";
import { assessOutages } from "#src/analysis/what-if/what-if.ts";
import { formatSubject } from "#src/api/prepare.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { formatCount } from "#src/core/util/format.ts";
import { drillList } from "#src/io/report/sections/failure-details.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { InvalidInputError } from "./cli-errors.ts";
import type { ImportFlags } from "./import-options.ts";
import { withProgress } from "./progress.ts";
import { prepareDesign, readDesign } from "./read-design.ts";
import { formatJson, type OutputFlags, print } from "./standard-streams.ts";

interface DrillCommandOptions extends ImportFlags, OutputFlags {
  readonly load: number;
}

interface PrintedDrill extends Drill {
  /** The user's answers to the failure drill. Unanswered steps show the computed answer. */
  readonly own: ReturnType<typeof userDrillAnswers>;
  /** IDs of other components with the same drill results. */
  readonly alike: readonly string[];
}

interface Checklist {
  readonly node: string;
  /** The number of unanswered questions. */
  readonly open: number;
  readonly items: readonly ChecklistItem[];
}

/**
 * Prints the failure drill and checklist for each component, or only for the component or location with the given ID.
 */
export async function printDrills(
  file: string,
  onlyId: string | undefined,
  { load, json, ...flags }: DrillCommandOptions,
): Promise<void> {
  const design = await readDesign(file, flags);
  const analysis = prepareDesign(file, design);
  if (onlyId !== undefined && !design.nodes.has(onlyId) && !spreadZones(analysis.compiled.resolved).includes(onlyId)) {
    throw new InvalidInputError([
      `${file}: $.nodes: component "${onlyId}" not found; expected the ID of a component, zone, or region`,
    ]);
  }
  const context = { design, catalog, report: fullReportAt(analysis, catalog, load) };
  const isSelected = (id: string) => onlyId === undefined || onlyId === id;
  const among = (loss: Outage) => isNodeOutage(loss) && isSelected(loss.target);
  const outageAnalysis = withProgress(
    "Analyzing outages",
    assessOutages(analysis, catalog, { load, report: context.report, among }),
  );
  const drills = rankOutages(design, outageAnalysis).flatMap(({ consequence, alike }): readonly PrintedDrill[] => {
    const drill = buildDrill(context, consequence);
    return drill === null
      ? []
      : [{ ...drill, own: userDrillAnswers(design, consequence), alike: alike.map(({ loss }) => loss.target) }];
  });
  const checklists = [...design.nodes.keys()].filter(isSelected).flatMap((node) => {
    const items = checklistOf(context, outageAnalysis, node);
    return items === null ? [] : [{ node, open: countOpenQuestions(items), items }];
  });
  const { solved, relieved } = outageAnalysis;
  const note = relieved ? asIfFixedNote(design, relieved) : undefined;
  if (json) {
    const results = { drills: drills.map(toDrillJson), checklists: checklists.map(toChecklistJson) };
    print(formatJson({ format: "plimsoll-drill", version: 1, load, solved, note, ...results }));
    return;
  }
  print(
    [
      formatSubject(design, load),
      ...(note === undefined ? [] : [note]),
      ...drills.map((drill) => formatDrill(design, drill)),
      ...checklists.map((checklist) => formatChecklist(design, checklist)),
    ].join("\n\n"),
  );
}

function toDrillJson({ node, extent, title, answers, own, alike }: PrintedDrill): object {
  return { node, extent, title, answers, own, alike };
}

function toChecklistJson({ node, open, items }: Checklist): object {
  return { node, open, items: items.map(({ question, state, text }) => ({ question, state, text })) };
}

function formatDrill(design: Design, drill: PrintedDrill): string {
  const similar = drill.alike.length === 0 ? "" : ` The same applies to ${nodeNames(design, drill.alike).join(", ")}.`;
  const title = `What happens if ${formatOutageName(design, drill.consequence.loss)} fails?${similar}`;
  return [title, ...writeText(drillList(design, drill))].join("\n");
}

function formatChecklist(design: Design, { node, open, items }: Checklist): string {
  return [
    `${nodeName(design, node)}: ${formatCount(open)} of ${formatCount(items.length)} questions unanswered`,
    ...items.map(
      ({ question, state, text }) => `  ${state === "open" ? "?" : " "} ${checklistTitles[question]} ${text}`,
    ),
  ].join("\n");
}
