import { catalog } from "#library/catalog.ts";
import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { nodeName } from "#src/core/design/names.ts";
import { severityTitles } from "#src/core/results/finding.ts";
import { topFindings } from "#src/core/risks/rank-findings.ts";
import { ascending, joinNonEmpty } from "#src/core/util/collections.ts";
import { embedInSvg } from "#src/io/embedded-design.ts";
import { writeMermaid } from "#src/io/formats/mermaid/write.ts";
import type { Logos } from "#src/io/logos/find-logo.ts";
import {
  type Blocks,
  heading,
  lead,
  list,
  type ReportDiagram,
  type ReportDocument,
  strong,
  table,
  text,
  titled,
} from "#src/io/report/document.ts";
import { buildReportDiagram } from "#src/io/report/report-diagram.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";
import { deepDiveFields, deepDivesOf } from "../deep-dives/deep-dive-state.ts";
import type { RecordingAnalysis } from "../evaluation/analyze-recording.ts";
import { analyzeRequest } from "../evaluation/analyze-request.ts";
import { type AnalyzedDesign, analyzeForEvaluation } from "../evaluation/analyzed-design.ts";
import { confirmationsOf } from "../evaluation/confirmations.ts";
import { dimensions, phases } from "../questions/question.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { createReplay } from "../recording/replay.ts";
import { endTimeOf, phaseSpansUntil, type Round, roundOf } from "../round/interview-round.ts";
import { closingQuestions, minuteOf, phasePlans } from "../round/phases.ts";
import { currentSpec, describeRequirementChanges } from "../round/requirement-changes.ts";
import { deepDiveStep, entryText } from "../round/step-state.ts";
import { mergeByCause, sourceLabels } from "../rubric/review-item.ts";
import { dimensionRubrics, expectedScore, formatScore } from "../rubric/rubric.ts";
import { scorersOf } from "../rubric/scorers.ts";
import { type InterviewSummary, summarizeInterview } from "../rubric/summarize-interview.ts";
import { stepAnswers } from "../steps/step-answers.ts";
import type { ReferenceComparison } from "./compare-with-reference.ts";
import { apiAndDataModelBlocks, formatResult, roleTable, summaryBlocks } from "./summary-blocks.ts";

export interface ReportRequest {
  /** The report includes everything in the recording, so the caller must remove private events first. */
  readonly recording: Recording;
  readonly analysis: RecordingAnalysis;
  /** Null if the question has no reference design. */
  readonly comparison: ReferenceComparison | null;
  readonly logos?: Logos | undefined;
  readonly hidesLevel?: boolean;
}

/** Uses the interview date as the report date so that a recording always produces the same report. */
export function buildInterviewReport({
  recording,
  analysis,
  comparison,
  logos,
  hidesLevel,
}: ReportRequest): ReportDocument {
  const { question, level, startedAt, people, events } = recording;
  const round = roundOf(events);
  const endMs = endTimeOf(events);
  const designAt = createReplay(recording);
  const summary = summarizeInterview(recording, analysis, hidesLevel);
  const title = `Interview: ${question.title}`;
  const writtenOn = startedAt.slice(0, 10);
  const candidateName = people.find(({ role }) => role === "candidate")?.name ?? "";
  const length = `${minuteOf(endMs)} of ${recording.minutes} minutes`;
  const confirmations = confirmationsOf(recording, designAt(endMs), round);
  const analyze = (atMs: number, effects: readonly ScenarioEffect[] = []) => {
    const spec = currentSpec(specOf(recording), roundOf(events.filter((event) => event.atMs <= atMs)));
    return analyzeRequest({ design: designAt(atMs), question, spec, confirmations }, effects);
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
  const openRisks = topFindings(analyze(endMs)?.report.risks ?? []);
  return {
    title,
    writtenOn,
    blocks: [
      heading(1, title, "top"),
      lead("subtitle", joinNonEmpty([candidateName, level, length, writtenOn], " · ")),
      ...text(question.asks),
      ...summaryBlocks(summary),
      heading(2, "Final design"),
      ...text(analysis.headline),
      ...text(describeRequirementChanges(round)),
      { type: "pictures", items: [render(endMs, "Final design")] },
      ...titled(2, "Reference design", comparison === null ? [] : referenceBlocks(comparison, logos)),
      ...apiAndDataModelBlocks(designAt(endMs), question.answer),
      ...titled(2, "Written answers", answerBlocks(recording, round)),
      ...scoresSection(recording, summary),
      ...titled(2, "Notes", notesOf(recording, round, designAt)),
      ...titled(2, "Design history", designHistoryBlocks(round, endMs, render)),
      ...titled(
        2,
        "Open risks in the final design",
        table(
          ["Severity", "Risk"],
          openRisks.map((risk) => [severityTitles[risk.severity], risk.title]),
        ),
      ),
    ],
  };
}

const svgOptions = { theme: "page", withSource: false, isExpanded: true } as const;

/** The image doesn't embed its design, so that dropping the report on the editor opens the candidate's design. */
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

export function scoresSection(recording: Recording, { areas }: InterviewSummary): Blocks {
  const checks = areas.flatMap(({ title, label, items }) => {
    const rows = mergeByCause(items).map((item) => [
      item.title,
      formatResult(item.isMet),
      item.isMet === null ? "" : sourceLabels[item.source],
      item.when,
      item.evidence.replaceAll("\n", " "),
    ]);
    return titled(3, `${title}: ${label}`, table(["Check", "Result", "Source", "Time", "Details"], rows));
  });
  const personal = scorersOf(recording).flatMap(({ name, scores, submission }) => {
    const rows = dimensions.flatMap((id) => {
      const [score, expected] = [scores.get(id), formatScore(expectedScore(recording.level, id))];
      return score === undefined ? [] : [[dimensionRubrics[id].title, formatScore(score.step), expected, score.words]];
    });
    const blocks = [
      ...table(["Dimension", "Score", `Expected (${recording.level})`, "Comment"], rows),
      ...(submission?.recommendation ? text(strong(`${name} recommends:`), ` ${submission.recommendation}`) : []),
    ];
    return titled(3, `Scores given by ${name}`, blocks);
  });
  return titled(2, "Scores", [...checks, ...personal]);
}

export function answerBlocks(recording: Recording, round: Round): Blocks {
  const steps = phases.map((phase) => ({
    title: phasePlans[phase].heading,
    answers: stepAnswers(recording, round, phase),
  }));
  const deepDives = deepDivesOf(recording.question).map(({ id, title }) => ({
    title: `Deep dive: ${title}`,
    answers: deepDiveFields.map((field) => ({
      label: field.label,
      text: entryText(round, deepDiveStep(id), field.id),
    })),
  }));
  return [...steps.slice(0, -1), ...deepDives, ...steps.slice(-1)].flatMap(({ title, answers }) => {
    const given = answers.filter((answer) => answer.text.trim() !== "");
    return titled(
      3,
      title,
      list(given.map(({ label, text: content }) => [strong(/[?:]$/.test(label) ? label : `${label}:`), ` ${content}`])),
    );
  });
}

function notesOf(recording: Recording, { notes }: Round, designAt: (atMs: number) => Design): Blocks {
  const names = new Map(scorersOf(recording).map(({ id, name }) => [id, name]));
  return list(
    notes
      .map((note) => ({ ...note, atMs: note.of ?? note.atMs }))
      .sort(ascending((item) => item.atMs))
      .map(({ id, by, atMs, at, text: content, isPrivate }) => {
        const nodeNames = at
          .filter((nodeId) => designAt(atMs).nodes.has(nodeId))
          .map((nodeId) => nodeName(designAt(atMs), nodeId));
        const about = [`Minute ${minuteOf(atMs)}`, names.get(by), ...nodeNames, ...(isPrivate ? ["private"] : [])];
        return [strong(closingQuestions.get(id) ?? `${about.join(", ")}:`), ` ${content}`];
      }),
  );
}

/** Shows the design at the end of each phase except the last, and during each curveball. */
function designHistoryBlocks(round: Round, endMs: number, render: RenderDiagram): Blocks {
  const visits = phaseSpansUntil(round, endMs);
  const phaseSnapshots = phases.flatMap((phase) => {
    const visit = visits.findLast((item) => item.phase === phase);
    // The steps that version 2 added before the design have no diagram to show.
    if (visit === undefined || phase === round.phase || ["requirements", "entities", "api"].includes(phase)) return [];
    return [{ atMs: visit.toMs, name: `After ${phasePlans[phase].title}`, says: "", effects: [] }];
  });
  const curveballSnapshots = [...round.curveballs.values()].map(({ atMs, curveball, effects }, index) => ({
    atMs,
    name: `Curveball ${index + 1}`,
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

/** Renders a design with its metrics, if it has any. The image embeds `source`, so that it reopens as it was drawn. */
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
  return { ...content, svg: embedInSvg(svg, printDesignFile(source)) };
}
