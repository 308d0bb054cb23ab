import { withoutImages } from "#src/core/design/images.ts";
import { confirmationsOf } from "#src/features/interview/model/evaluation/confirmations.ts";
import type { EvaluationRequest } from "#src/features/interview/model/evaluation/evaluate-design.ts";
import { specOf } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import type { CandidateSession } from "./candidate-session.ts";
import type { InterviewLog } from "./interview-log.ts";

/** Returns a request to evaluate the latest design in the recording. */
export function latestDesignRequest(log: InterviewLog): EvaluationRequest {
  const { recording, round } = log.store.getState();
  const design = withoutImages(lastDesign(recording));
  const confirmations = confirmationsOf(recording, design, round);
  return { design, question: recording.question, spec: specOf(recording), confirmations };
}

/** Computes the bottleneck and adds it to the recording. Returns an error message, or null on success. */
export async function recordBottleneck({ log, engine }: CandidateSession): Promise<string | null> {
  const response = await engine.call("bottleneck", latestDesignRequest(log));
  if (!response.ok) return response.problem;
  if (log.store.getState().round.bottleneck === null) log.add({ type: "bottleneck", ...response.value });
  return null;
}
