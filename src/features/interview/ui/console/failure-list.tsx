import { type ReactElement, useCallback } from "react";
import { useStore } from "zustand";
import { valueOrNull } from "#src/core/util/result.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { findUnansweredQuestion } from "#src/features/interview/model/conversation/script.ts";
import {
  nextCurveballs,
  type PreparedCurveball,
  throwCurveballEvents,
} from "#src/features/interview/model/curveballs/throw-curveball.ts";
import { findActiveCurveball, formatRecovery } from "#src/features/interview/model/round/prompt-state.ts";
import { evaluationRequest } from "#src/features/interview/state/live-evaluator.ts";
import { useConsole, useEvaluation, useInterview } from "../interview-context.ts";
import { useLoaded } from "../use-loaded.ts";
import styles from "./console.module.css";
import { ConsoleButton } from "./console-button.tsx";

/** Lists failures with their outcome on the current diagram: the selected component's, and then the question's. */
export function FailureList(): ReactElement {
  const { recording, round } = useInterview();
  const { prompts, isStale } = useStore(useConsole().store);
  const open = findUnansweredQuestion(round);
  const nodeId = useSession(({ design, selectedNodes }) => [...selectedNodes].find((id) => design.nodes.has(id)));
  const listed = nextCurveballs(prompts?.curveballs ?? [], round, recording);
  const instruction = prompts?.blocker ?? "Select any component to make it fail.";
  return (
    <>
      <p>{isStale ? "Checking the diagram. You can start a failure when the check finishes." : instruction}</p>
      {open && !isStale && <b role="status">Starting a failure withdraws the unanswered question: {open.text}</b>}
      {nodeId &&
        !isStale &&
        failureTypes.map((type) => (
          <ComponentFailure key={nodeId + type} nodeId={nodeId} type={type} listed={listed} />
        ))}
      {listed.map((prepared) => (
        <Failure key={prepared.curveball.id} prepared={prepared} />
      ))}
    </>
  );
}

const failureTypes = ["down", "slow"] as const;

interface ComponentFailureProps {
  readonly nodeId: string;
  readonly type: (typeof failureTypes)[number];
  readonly listed: readonly PreparedCurveball[];
}

function ComponentFailure({ nodeId, type, listed }: ComponentFailureProps): ReactElement | null {
  const { log, engine } = useConsole();
  const session = useSessionCommands();
  const prepared = useLoaded(
    useCallback(
      () => engine.call("failure", { ...evaluationRequest(log, session.getDesign()), nodeId, type }).then(valueOrNull),
      [engine, log, session, nodeId, type],
    ),
  );
  if (!prepared || listed.some(({ curveball }) => curveball.says === prepared.curveball.says)) return null;
  return <Failure prepared={prepared} />;
}

function Failure({ prepared }: { readonly prepared: PreparedCurveball }): ReactElement {
  const { store, send } = useConsole();
  const { round } = useInterview();
  const { says, repair } = prepared.curveball;
  return (
    <fieldset className={styles["offer"]} aria-label={says}>
      <p>
        <b>{says}</b> {prepared.prediction?.worked} {prepared.isHandled ? "The design handles this." : repair?.idea}
      </p>
      <ConsoleButton disabled={useStore(store).isStale} onClick={() => send(...throwCurveballEvents(prepared, round))}>
        Start
      </ConsoleButton>
    </fieldset>
  );
}

export function ActiveFailure(): ReactElement | null {
  const { round } = useInterview();
  const { send } = useConsole();
  const { isFresh } = useEvaluation();
  const thrown = findActiveCurveball(round);
  if (thrown === null) return null;
  return (
    <div className={styles["offer"]}>
      <small>Active failure: {isFresh ? formatRecovery(thrown) : "checking…"}</small>
      <ConsoleButton onClick={() => send({ type: "over", ball: thrown.curveball.id })}>End failure</ConsoleButton>
    </div>
  );
}
