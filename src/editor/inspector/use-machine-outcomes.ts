import { useEffect, useMemo } from "react";
import type { MachineOutcome } from "#src/analysis/planning/try-machines.ts";
import type { MachineChoice } from "#src/core/component-api/deployment/with-machine.ts";
import { useIsRedacted, useLoad, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Canceling a batch would restart the worker, so batches are small and run to their end. */
const batchSize = 3;

/**
 * Analyzes the `wanted` machines in a worker, in order. The returned function gives undefined while a machine is pending,
 * and null if it has no result.
 */
export function useMachineOutcomes(
  id: string,
  wanted: readonly MachineChoice[],
): (choice: MachineChoice) => MachineOutcome | null | undefined {
  const session = useSessionCommands();
  const { result, progress, failure } = useSession((state) => state.machines);
  const revision = useSession((state) => state.modelRevision);
  const load = useLoad();
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  const isRedacted = useIsRedacted();
  const isEditing = useSession((state) => state.isEditing);
  const trial = useMemo(
    () => ({
      revision,
      query: { id, load, whatIfEffects },
      sent: [] as readonly MachineChoice[],
      outcomes: new Map<string, MachineOutcome | null>(),
    }),
    [id, revision, load, whatIfEffects],
  );
  const isAnswered = result?.question.type === "machines" && result.question.choices === trial.sent;
  if (isAnswered || failure !== null)
    for (const [index, choice] of trial.sent.entries())
      trial.outcomes.set(JSON.stringify(choice), (isAnswered && result.value[index]) || null);
  const outcomeOf = (choice: MachineChoice) => (isRedacted ? null : trial.outcomes.get(JSON.stringify(choice)));
  useEffect(() => {
    const choices = wanted.filter((choice) => outcomeOf(choice) === undefined).slice(0, batchSize);
    if (progress !== null || isEditing || choices.length === 0) return;
    trial.sent = choices;
    session.startBackgroundAnalysis({ type: "machines", ...trial.query, choices });
  });
  return outcomeOf;
}
