import { catalog } from "#library/catalog.ts";
import { compareDesigns, describeChanges } from "#src/analysis/comparison/compare-designs.ts";
import { isUnusedEdge } from "#src/analysis/metrics/edge-uses.ts";
import { withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import type { Design } from "#src/core/design/document.ts";
import { connectionName } from "#src/core/design/names.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { buildComparison, isRegression } from "#src/io/report/build-comparison.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { analysisOf } from "./results.ts";
import { findSelected, selectCompared } from "./select-proposal.ts";
import type { CompareOptions, Comparison } from "./types.ts";

export function compareVersions(earlier: Design, later: Design, options: CompareOptions): Comparison {
  const proposal = findSelected(later, options.proposal);
  const compared = selectCompared(earlier, later, proposal);
  const analyze = (design: Design) => ({ design, catalog, report: analysisOf(design, options) });
  const before = analyze(compared.before);
  const after = analyze(compared.after);
  const { changes, metrics } = compareDesigns({ before, after, catalog });
  const scope = proposal && { name: `proposal: ${proposal.name}`, notes: [] };
  const document = buildComparison(before, after, "", scope);
  // Omit the diagram and its heading.
  const blocks = document.blocks.at(-1)?.type === "pictures" ? document.blocks.slice(0, -2) : document.blocks;
  return {
    ...definedFields({ proposal: proposal?.id }),
    passed: after.report.verdict.passed,
    isRegression: isRegression(before, after),
    changes: changes.map(({ changeType, text }) => ({ type: changeType, text })),
    metrics: metrics.map((row) => ({
      name: row.note === null ? row.name : `${row.name} (${row.note})`,
      before: row.before.unavailableReason ?? row.before.text,
      after: row.after.unavailableReason ?? row.after.text,
      verdict: row.verdict,
    })),
    warnings: [
      ...compared.warnings,
      ...describeUnusedEdges(before.design, after.design, after.report),
      ...describeOmittedProposals(earlier, later, proposal),
    ],
    markdown: writeMarkdown({ ...document, blocks }),
  };
}

/** Returns the new and edited proposals of `later`. Returns none if the current design changed too. */
export function findEditedProposals(earlier: Design, later: Design): readonly Proposal[] {
  const proposals = [...later.proposals.values()];
  const edited = proposals.filter((proposal) => !sameJson(proposal, earlier.proposals.get(proposal.id)));
  if (edited.length === 0) return [];
  const currentOf = (design: Design) => ({ design: withoutProposals(design), report: null });
  const changes = describeChanges({ before: currentOf(earlier), after: currentOf(later), catalog });
  return changes.length === 0 ? edited : [];
}

function describeOmittedProposals(earlier: Design, later: Design, selected: Proposal | undefined): readonly string[] {
  return findEditedProposals(earlier, later)
    .filter((proposal) => proposal !== selected)
    .map(({ name }) => `The metrics don't include proposal "${name}". To compare it, pass its name as "proposal".`);
}

function describeUnusedEdges(before: Design, after: Design, report: AnalysisReport): readonly string[] {
  return [...after.edges.values()]
    .filter((edge) => !before.edges.has(edge.id) && isUnusedEdge(after, edge, itemById(report.edges, edge.id)))
    .map((edge) => `No journey uses ${connectionName(after, edge)} yet. Add the call to a journey's block.`);
}
