import type { CandidateSession } from "#src/features/interview/state/candidate-session.ts";

export interface StepProps {
  readonly candidateSession: CandidateSession;
}
