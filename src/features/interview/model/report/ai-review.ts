import type { Design } from "#src/core/design/document.ts";
import { type Blocks, list, table, text, titled } from "#src/io/report/document.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { deepDivesOf } from "../deep-dives/deep-dive-state.ts";
import { applySpec } from "../evaluation/apply-spec.ts";
import { mapJourneys } from "../questions/map-design.ts";
import { topics } from "../questions/question.ts";
import { removePrivateEvents, specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import { roundOf } from "../round/interview-round.ts";
import { currentSpec, describeRequirementChanges } from "../round/requirement-changes.ts";
import { answerForTopic, topicTitles } from "../round/topics.ts";
import { wholeRouteOf } from "../routes/whole-route.ts";
import { summarizeInterview } from "../rubric/summarize-interview.ts";
import { fenced, fenceWarning } from "./fenced.ts";
import type { ReportRequest } from "./interview-report.ts";
import { conversationBlocks, evidenceBlocks, ownScopeBlocks, summaryBlocks } from "./summary-blocks.ts";

const instructions = [
  "Judge the reasoning in the conversation and the canvas notes, and quote the candidate as evidence.",
  "For each deep dive, say whether the candidate's own words match the approach that they picked.",
  "The computed checks come from a model of the diagram and never read prose. Say where you disagree, and why.",
  "Answer any question of the candidate's that got no answer.",
  "End with the three changes that matter most and two follow-up questions.",
  fenceWarning,
];

const markdown = (blocks: Blocks): string => writeMarkdown({ title: "", writtenOn: "", blocks });

/** Returns a Markdown prompt that asks a chat assistant to review the interview. It has no private notes or scores. */
export function writeAiReview(request: Pick<ReportRequest, "recording" | "analysis" | "hidesRatings">): string {
  const recording = removePrivateEvents(request.recording);
  const { question, events } = recording;
  const [round, design, spec] = [roundOf(events), lastDesign(recording), specOf(recording)];
  const summary = summarizeInterview(recording, request.analysis, request.hidesRatings);
  const facts = topics.map((topic) => [topicTitles[topic], answerForTopic(topic, question, spec) ?? ""]);
  const rationales = [...design.nodes.values()].flatMap(({ id, name = id, reason }) =>
    reason ? `${name}: ${reason}` : [],
  );
  const { entityChecklist = [], apiChecklist = [] } = question.answer ?? {};
  const diagram = withEveryRoute(applySpec(design, currentSpec(spec, round)));
  const answers = [...conversationBlocks(recording), ...ownScopeBlocks(design)];
  return [
    markdown([
      ...text("Review this system design interview as an experienced interviewer."),
      ...list(instructions),
      ...titled(2, `Question: ${question.title}`, text(question.asks)),
      ...table(
        ["Topic", "Fact"],
        facts.filter(([, fact]) => fact !== ""),
      ),
      ...text(describeRequirementChanges(round)),
      ...deepDivesOf(question).flatMap(({ title, prompt, answer, checklist }) =>
        titled(2, `Deep dive: ${title}`, [
          ...text(prompt),
          ...titled(3, "Model answer", list(answer)),
          ...titled(3, "Checklist", list(checklist)),
        ]),
      ),
      ...titled(2, "Checklist for the entities and the API", list([...entityChecklist, ...apiChecklist])),
    ]),
    fenced("Candidate's diagram", writeTextSyntax({ ...diagram, annotations: new Map() }, { isBrief: true })),
    "`->` is a call, which is async at a queue and replicates to a replica. `~>` is async, and `=>` is replication. Each `journey` block is one request's route.\n",
    fenced("Candidate's answers", markdown([...answers, ...titled(2, "Component rationales", list(rationales))])),
    fenced("Computed results", markdown([...summaryBlocks(summary), ...evidenceBlocks(summary)])),
  ].join("\n");
}

/** The text syntax omits a route that inference would find again, but a reader can't infer it. */
function withEveryRoute(design: Design): Design {
  return mapJourneys(design, (journey) => ({ ...journey, route: wholeRouteOf(design, journey.id) }));
}
