import {
  type ComparedLoads,
  type ComparedOption,
  maxComparedOptions,
} from "#src/analysis/comparison/option-comparison.ts";
import type { Design } from "#src/core/design/document.ts";
import {
  type Block,
  type Blocks,
  caption,
  heading,
  lead,
  list,
  type ReportDiagram,
  type ReportDocument,
  slugify,
  strong,
  text,
} from "../document.ts";
import type { ReportContext } from "../report-context.ts";
import { buildProposalDiagram, type SketchContext } from "../report-diagram.ts";
import { comparisonTable, describeOmittedRows, optionDetails, optionVerdict } from "../tables/comparison-tables.ts";

type ProposalContext = SketchContext & Pick<ReportContext, "comparisons" | "writtenOn">;

interface Layout {
  /** The level of each design's heading. */
  readonly level: 2 | 3;
  /** The proposal that the report already draws, or null for the current design. */
  readonly drawnId?: string | null;
  readonly notes?: readonly string[];
}

/** Divides the IDs of a design's proposals into groups that each fit one comparison. */
export function proposalGroups({ proposals }: Design): readonly (readonly string[])[] {
  const ids = [...proposals.keys()];
  const groupCount = Math.ceil(ids.length / maxComparedOptions);
  return Array.from({ length: groupCount }, (_, index) =>
    ids.slice(index * maxComparedOptions, (index + 1) * maxComparedOptions),
  );
}

/** Compares the proposals with the current design, and shows each one's changes. */
export function proposalSection(context: ReportContext): Blocks {
  const { design, stored = design, proposal } = context;
  if (stored.proposals.size === 0) return [];
  const layout: Layout = { level: 3, drawnId: proposal?.id ?? null, notes: describeDifferences(context) };
  return [heading(2, "Proposals"), ...comparedBlocks(context, layout)];
}

/** Builds a document that leads with each proposal's result and the comparison, and then shows every design. */
export function buildProposalReport(context: ProposalContext): ReportDocument {
  const { design, writtenOn, comparisons = [] } = context;
  const title = `${design.name}: proposals`;
  const results = comparisons
    .flatMap(({ options }) => options)
    .map(({ headline }) => [strong(`${headline.summary}.`), ` ${headline.detail}`.trimEnd()]);
  const opening = [heading(1, title, "top"), lead("subtitle", writtenOn), ...list(results)];
  return { title, writtenOn, blocks: [...opening, ...comparedBlocks(context, { level: 2 })] };
}

/** Says why the comparison's metrics can differ from those on page one. */
function describeDifferences({ design, report, whatIfEffects }: ReportContext): readonly string[] {
  const isUnscaled = report.withScaling !== undefined && report.load !== (design.sizingLoad ?? 1);
  return [
    whatIfEffects.length > 0 ? "This comparison doesn't include the what-if scenario." : "",
    isUnscaled ? "Unlike the rest of the report, this comparison lets auto-sized counts follow the load." : "",
  ];
}

/** Shows the diagram of each design, except the one that the report's main diagram shows. */
function comparedBlocks(context: ProposalContext, { level, drawnId, notes = [] }: Layout): Blocks {
  const { design, stored = design, comparisons } = context;
  if (comparisons === undefined) {
    const names = [...stored.proposals.values()].map(({ name }) => name);
    return text(`Not compared yet: ${names.join("; ")}.`);
  }
  const diagramOf = (id: string | null, loads: ComparedLoads) =>
    id === drawnId ? null : buildProposalDiagram(context, id, loads);
  const current = diagramOf(null, comparisons[0]?.baselineLoads ?? null);
  // A diagram on a page of its own has a title.
  const currentTitle = current?.page === undefined ? [heading(level, "Current design")] : [];
  const currentBlocks: Blocks = current === null ? [] : [...currentTitle, { type: "pictures", items: [current] }];
  return comparisons.flatMap((comparison, index) => [
    ...comparisonTable(comparison),
    ...caption(...comparison.notes, describeOmittedRows(comparison), ...notes),
    ...(index === 0 ? currentBlocks : []),
    ...comparison.options.flatMap((option) => proposalBlocks(option, diagramOf(option.id, option.loads), level)),
  ]);
}

function proposalBlocks(option: ComparedOption, diagram: ReportDiagram | null, level: Layout["level"]): Blocks {
  const title = heading(level, option.name, slugify(`proposal ${option.name}`));
  const verdict = optionVerdict(option);
  const details = optionDetails(option);
  if (diagram === null) return [title, ...verdict, ...details];
  const image: Block = { type: "pictures", items: [diagram] };
  // An inline diagram has no title, so it stays with the heading. A page break would put it above the next proposal.
  return diagram.page === undefined ? [title, ...verdict, image, ...details] : [title, ...verdict, ...details, image];
}

/** Adds the design that a section describes to its heading, so that readers can tell it from the proposals. */
export function withSubject({ design, stored = design, proposal }: ReportContext, blocks: Blocks): Blocks {
  if (stored.proposals.size === 0) return blocks;
  const subject = proposal === undefined ? "current design" : `proposal: ${proposal.name}`;
  return blocks.map((block) => {
    if (block.type === "appendix") return { ...block, title: `${block.title} (${subject})` };
    return block.type === "heading" && block.level === 2 ? { ...block, text: `${block.text} (${subject})` } : block;
  });
}
