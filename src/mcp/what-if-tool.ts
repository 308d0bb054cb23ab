import { answerDesign } from "#src/api/answer-design.ts";
import { throwInvalidValue } from "#src/api/design-error.ts";
import { answeredJson } from "#src/api/json/what-if-json.ts";
import { hasQuestion } from "#src/api/parse-question.ts";
import type { TimedImpact } from "#src/api/types.ts";
import type { Design } from "#src/core/design/document.ts";
import { answerBlocks } from "#src/io/report/tables/answer-tables.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { analyticModelNote, formatWhatIfResponse } from "./format-responses.ts";
import { runCancelable, type ToolArguments, type ToolContext, type ToolResponse } from "./tool.ts";

export async function answerWhatIf(design: Design, args: ToolArguments, context: ToolContext): Promise<ToolResponse> {
  if (!hasQuestion(args)) return formatWhatIfResponse(design, args, args.without);
  if (args.without !== undefined)
    throwInvalidValue("without", "can't be combined with a what-if scenario", '"down" instead');
  const answered = await runCancelable(answerDesign(design, args), args, context);
  const { answer, spike } = answeredJson(answered);
  const { outcome, result, reason, impact, fixes } = answer;
  return {
    lines: [analyticModelNote, `What if: ${answer.title}`, ...writeText(answerBlocks(answered.answer))],
    data: {
      outages: [],
      answer: {
        outcome,
        result,
        reason,
        impact: impact && totalsOf(impact),
        fixes: fixes.map(({ node, title }) => ({ node, title })),
      },
      spike: spike && totalsOf(spike),
    },
  };
}

function totalsOf(impact: TimedImpact): Partial<TimedImpact> {
  const { failedRequests, lostMessages, deadLetters, peakBacklog, recoveryMs, extraCost } = impact;
  return { failedRequests, lostMessages, deadLetters, peakBacklog, recoveryMs, extraCost };
}
