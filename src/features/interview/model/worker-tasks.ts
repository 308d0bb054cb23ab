import { prepareFailure } from "./curveballs/prepare-curveballs.ts";
import { analyzeRecording } from "./evaluation/analyze-recording.ts";
import { evaluateDesign } from "./evaluation/evaluate-design.ts";
import { hintRepair } from "./evaluation/failures/find-repair.ts";
import { generatePrompts } from "./follow-ups/generate-prompts.ts";
import { designToQuestion } from "./goals/design-to-question.ts";
import { openInterviewFile } from "./reading/open-interview-file.ts";
import { writeAiReview } from "./report/ai-review.ts";
import { renderCompactDiagram } from "./report/compact-diagram.ts";
import { compareWithReference } from "./report/compare-with-reference.ts";
import { buildInterviewReport } from "./report/interview-report.ts";

/** Tasks that are too slow for the main thread. Requests and responses are plain data. */
export const interviewTasks = {
  look: evaluateDesign,
  provoke: generatePrompts,
  failure: prepareFailure,
  repair: hintRepair,
  study: analyzeRecording,
  report: buildInterviewReport,
  reference: compareWithReference,
  diagram: renderCompactDiagram,
  question: (request: Parameters<typeof designToQuestion>[0]) => designToQuestion(request),
  aiReview: writeAiReview,
  open: openInterviewFile,
};

export type InterviewTaskName = keyof typeof interviewTasks;
export type RequestOf<Name extends InterviewTaskName> = Parameters<(typeof interviewTasks)[Name]>[0];
export type ResponseOf<Name extends InterviewTaskName> = ReturnType<(typeof interviewTasks)[Name]>;
