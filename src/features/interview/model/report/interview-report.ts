import { catalog } from "#library/catalog.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import type { Design, DesignEdge, DesignNode, ScenarioEffect } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { ascending, idsOf, joinNonEmpty, keyBy, unique } from "#src/core/util/collections.ts";
import { formatLocalDate } from "#src/core/util/format-local-date.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { embedInSvg } from "#src/io/embedded-design.ts";
import { writeMermaid } from "#src/io/formats/mermaid/write.ts";
import type { Logos } from "#src/io/logos/find-logo.ts";
import { printEmbeddedDesign } from "#src/io/outgoing-design.ts";
import {
  type Blocks,
  heading,
  lead,
  list,
  type ReportDiagram,
  type ReportDocument,
  strong,
  text,
  titled,
} from "#src/io/report/document.ts";
import { buildReportDiagram } from "#src/io/report/report-diagram.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";
import type { RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import { analyzeRequest } from "../evaluation/analyze-request.ts";
import { type AnalyzedDesign, analyzeForEvaluation } from "../evaluation/analyzed-design.ts";
import { confirmationsOf, repairsOf } from "../evaluation/confirmations.ts";
import { analyzeDuring } from "../evaluation/evaluate-recovery.ts";
import { describeResizing } from "../evaluation/failures/describe-resizing.ts";
import { hasAssumedCapacity, hasAssumedCount, hasAssumedStandby } from "../evaluation/sketch/assume-settings.ts";
import { listNotes } from "../recording/list-notes.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { createReplay } from "../recording/replay.ts";
import { endTimeOf, phaseSpansUntil, type Round, roundOf } from "../round/interview-round.ts";
import { minuteOf, phaseTitles } from "../round/phases.ts";
import { currentSpec, describeRequirementChanges } from "../round/requirement-changes.ts";
import { summarizeInterview } from "../rubric/summarize-interview.ts";
import type { ReferenceComparison } from "./compare-with-reference.ts";
import {
  conversationBlocks,
  evidenceBlocks,
  ownScopeBlocks,
  referenceScopeBlocks,
  roleTable,
  summaryBlocks,
} from "./summary-blocks.ts";

export interface ReportRequest {
  /** The report includes everything in the recording, so the caller must remove private events first. */
  readonly recording: Recording;
  readonly analysis: RecordingAnalysis;
  /** Null if the question has no reference design. */
  readonly comparison: ReferenceComparison | null;
  readonly logos?: Logos | undefined;
  readonly hidesRatings?: boolean;
  /** If true, the final diagram embeds its design, so that the report opens in the editor. */
  readonly embedDesign?: boolean | undefined;
}

/** Uses the interview date as the report date so that a recording always produces the same report. */
export function buildInterviewReport({
  recording,
  analysis,
  comparison,
  logos,
  hidesRatings,
  embedDesign = false,
}: ReportRequest): ReportDocument {
  const { question, startedAt, people, events } = recording;
  const round = roundOf(events);
  const endMs = endTimeOf(events);
  const designAt = createReplay(recording);
  const summary = summarizeInterview(recording, analysis, hidesRatings);
  const title = `Interview: ${question.title}`;
  const writtenOn = formatLocalDate(Date.parse(startedAt));
  const candidateName = people.find(({ role }) => role === "candidate")?.name ?? "";
  const length = `${minuteOf(endMs)} of ${recording.minutes} minutes`;
  const confirmations = confirmationsOf(recording, designAt(endMs), round);
  const repairs = repairsOf(recording, designAt(endMs));
  const analyze = (atMs: number, effects: readonly ScenarioEffect[] = []) => {
    const spec = currentSpec(specOf(recording), roundOf(events.filter((event) => event.atMs <= atMs)));
    const analyzed = analyzeRequest({ design: designAt(atMs), question, spec, confirmations, repairs });
    return analyzed && analyzeDuring(analyzed, effects);
  };
  // A sketch is shown as it was evaluated, with its components sized, so that its metrics agree with the results.
  const render: RenderDiagram = (atMs, name, effects) => {
    const design = designAt(atMs);
    const isSketch = question.roles !== undefined && hasTraffic(design);
    return renderDesignImage(
      design,
      isSketch ? analyze(atMs, effects) : analyzeForEvaluation(design, [], effects),
      name,
      logos,
    );
  };
  const final = analyze(endMs);
  const finalImage = render(endMs, "Final design");
  const finalSvg = embedDesign ? embedInSvg(finalImage.svg, printEmbeddedDesign(designAt(endMs))) : finalImage.svg;
  return {
    title,
    writtenOn,
    blocks: [
      heading(1, title, "top"),
      lead("subtitle", joinNonEmpty([candidateName, length, writtenOn], " · ")),
      ...text(question.asks),
      ...summaryBlocks(summary),
      heading(2, "Final design"),
      ...text(analysis.headline),
      ...text(final === null ? "" : describeResizing(final, final.design.nodes.keys())),
      ...text(final === null ? "" : describeAssumptions(final)),
      ...text(describeRequirementChanges(round)),
      { type: "pictures", items: [{ ...finalImage, svg: finalSvg }] },
      ...titled(2, "Reference design", comparison === null ? [] : referenceBlocks(comparison, logos)),
      ...ownScopeBlocks(designAt(endMs)),
      ...referenceScopeBlocks(question),
      ...conversationBlocks(recording),
      ...evidenceBlocks(summary),
      ...titled(2, "Notes", noteBlocks(recording, designAt)),
      ...titled(2, "Design history", designHistoryBlocks(round, endMs, designAt, render)),
    ],
  };
}

/** Lists the values that the diagram's metrics depend on, and that the candidate didn't draw. */
function describeAssumptions({ design, sketch }: AnalyzedDesign): string {
  const idsWith = (test: (node: DesignNode) => boolean) => idsOf([...design.nodes.values()].filter(test));
  const isBatched = (edge: DesignEdge | undefined): boolean => edge?.settings?.["batch"] !== undefined;
  const batched = [...design.edges.values()].filter(
    (edge) => sketch !== null && isBatched(edge) && !isBatched(sketch.drawn.edges.get(edge.id)),
  );
  const subjects = {
    "a standby for": idsWith(hasAssumedStandby),
    "the instance count of": idsWith(hasAssumedCount),
    "the capacity of": idsWith(hasAssumedCapacity),
    "batched writes from": unique(batched.map(({ source }) => source)),
  };
  return Object.entries(subjects)
    .filter(([, ids]) => ids.length > 0)
    .map(([subject, ids]) => `The analysis assumes ${subject} ${joinWithAnd(nodeNames(design, ids))}.`)
    .join(" ");
}

const svgOptions = { theme: "page", isExpanded: true } as const;

function referenceBlocks(comparison: ReferenceComparison, logos: Logos | undefined): Blocks {
  const design = { ...comparison.reference, annotations: new Map() };
  const image = {
    name: "Reference design",
    svg: renderSvg(design, catalog, null, { ...svgOptions, logos, isSketch: true }),
    flowchart: writeMermaid(design, catalog, null) ?? "",
    alt: "The reference design, one of many good answers.",
  };
  return [{ type: "pictures", items: [image] }, ...roleTable(comparison)];
}

function noteBlocks(recording: Recording, designAt: (atMs: number) => Design): Blocks {
  return list(
    listNotes(recording).map(({ author, atMs, at, text: content, isPrivate }) => {
      const design = designAt(atMs);
      const names = nodeNames(
        design,
        at.filter((id) => design.nodes.has(id)),
      );
      const about = joinNonEmpty([`Minute ${minuteOf(atMs)}`, author, ...names, isPrivate && "private"], ", ");
      return [strong(`${about}:`), ` ${content}`];
    }),
  );
}

/** Shows the design at the end of each phase except the last, once it has a connection, and during each curveball. */
function designHistoryBlocks(
  round: Round,
  endMs: number,
  designAt: (atMs: number) => Design,
  render: RenderDiagram,
): Blocks {
  const lastVisits = keyBy(phaseSpansUntil(round, endMs), ({ phase }) => phase);
  const phaseSnapshots = [...lastVisits.values()]
    .filter(({ phase, toMs }) => phase !== round.phase && designAt(toMs).edges.size > 0)
    .map(({ phase, toMs }) => ({ atMs: toMs, name: `After ${phaseTitles[phase]}`, says: "", effects: [] }));
  const curveballSnapshots = [...round.curveballs.values()].map(({ atMs, curveball, effects }, index) => ({
    atMs,
    name: `Failure ${index + 1}`,
    says: curveball.says,
    effects,
  }));
  return [...phaseSnapshots, ...curveballSnapshots]
    .sort(ascending((item) => item.atMs))
    .flatMap(({ atMs, name, says, effects }): Blocks => {
      const image = render(atMs, name, effects);
      return [heading(3, `${name}, minute ${minuteOf(atMs)}`), ...text(says), { type: "pictures", items: [image] }];
    });
}

type RenderDiagram = (atMs: number, name: string, effects?: readonly ScenarioEffect[]) => ReportDiagram;

/** Renders a design with its metrics, if it has any. */
function renderDesignImage(
  source: Design,
  analyzed: AnalyzedDesign | null,
  name: string,
  logos: Logos | undefined,
): ReportDiagram {
  const { design = source, report = null } = analyzed ?? {};

  const content =
    report === null
      ? { name, flowchart: writeMermaid(design, catalog, null) ?? "", alt: `${design.name}, without metrics.` }
      : buildReportDiagram({ design, catalog, report, logos }, name);
  // Don't reuse the design report's SVG: it links nodes to a table that this report doesn't have.
  const svg = renderSvg(design, catalog, report, { ...svgOptions, logos, isSketch: report === null });
  return { ...content, svg };
}
