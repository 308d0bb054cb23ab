import { useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import { withoutImages } from "#src/core/design/images.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import {
  describeGoalGap,
  type Goal,
  goalId,
  goalsToQuestion,
  maxGoals,
  readGoals,
  withGoal,
} from "#src/features/interview/model/goals/goals.ts";
import { type LiveEvaluator, startLiveEvaluator } from "#src/features/interview/state/live-evaluator.ts";
import type { InterviewEngine } from "#src/features/interview/state/ports.ts";
import { CheckList } from "../condition-results.tsx";
import { GoalForm } from "./goal-form.tsx";
import { loadGoalsJson, persistGoals } from "./goal-storage.ts";
import styles from "./goals.module.css";
import { saveQuestion } from "./save-question.ts";

interface GoalsPanelProps {
  readonly createEngine: () => InterviewEngine;
  readonly isAdding: boolean;
  readonly onAddingChange: (isAdding: boolean) => void;
}

/** Shows the design's goals and reevaluates them as the design changes. */
export function GoalsPanel({ createEngine, isAdding, onAddingChange }: GoalsPanelProps) {
  const session = useSessionCommands();
  const designId = useSession((state) => state.designId);
  const [goals, setGoals] = useState(() => readGoals(loadGoalsJson(designId) ?? ""));
  const [evaluator, setEvaluator] = useState<LiveEvaluator | null>(null);
  const [engine] = useState(createEngine);
  const addButton = useRef<HTMLButtonElement>(null);
  useEffect(() => engine.dispose, [engine]);
  useEffect(() => {
    if (!persistGoals(designId, goals))
      session.notify("problem", "Couldn't store the goal in this browser. Save it as a question file instead.");
  }, [session, designId, goals]);
  useEffect(() => {
    if (goals.length === 0) return;
    const started = startLiveEvaluator(session, engine, () => {
      const { design } = session.store.getState();
      return { question: goalsToQuestion(design, goals), spec: withoutImages(design), skipsCommonConditions: true };
    });
    setEvaluator(started);
    return started.close;
  }, [session, engine, goals]);

  function updateGoals(next: readonly Goal[]): void {
    setGoals(next);
    onAddingChange(false);
    // On a busy page, the user can move the focus before the next frame.
    requestAnimationFrame(() => document.activeElement === document.body && addButton.current?.focus());
  }

  if (goals.length === 0 && !isAdding) return null;
  return (
    <section className={styles["goals"]} aria-label="Goal">
      {goals.length > 0 && evaluator !== null ? (
        <GoalResults
          evaluator={evaluator}
          goals={goals}
          onRemove={(goal) => updateGoals(goals.filter((existing) => existing !== goal))}
        />
      ) : (
        <h2>Goal</h2>
      )}
      {isAdding ? (
        <GoalForm
          onAdd={(goal) => updateGoals(withGoal(goals, goal).slice(0, maxGoals))}
          onCancel={() => updateGoals(goals)}
        />
      ) : (
        <div className={styles["buttons"]}>
          <Button ref={addButton} size="small" disabled={goals.length >= maxGoals} onClick={() => onAddingChange(true)}>
            Add condition
          </Button>
          <Button size="small" variant="quiet" onClick={() => void saveQuestion(session, createEngine(), goals)}>
            Save as question
          </Button>
        </div>
      )}
    </section>
  );
}

interface GoalResultsProps {
  readonly evaluator: LiveEvaluator;
  readonly goals: readonly Goal[];
  readonly onRemove: (goal: Goal) => void;
}

function GoalResults({ evaluator, goals, onRemove }: GoalResultsProps) {
  const design = useDesign();
  const report = useSession((state) => state.report);
  const { evaluation, failure } = useStore(evaluator.store);
  const rows = goalsToQuestion(design, goals).expects.flatMap(({ says }, index) => {
    const goal = goals[index];
    const evaluated = evaluation?.conditions.length === goals.length ? evaluation.conditions[index] : undefined;
    if (goal === undefined) return [];
    const subtitle = evaluated === undefined ? null : describeGoalGap(goal, evaluated.result, report);
    return [
      { ...evaluated?.result, goal, id: goalId(goal), title: says, subtitle, isMet: evaluated?.result.holds ?? null },
    ];
  });
  const metCount = rows.filter(({ isMet }) => isMet).length;
  const state =
    metCount === goals.length
      ? "met"
      : goals.length === 1
        ? "not met"
        : `${metCount} of ${goals.length} conditions met`;
  return (
    <>
      <h2 aria-live="polite">
        Goal: {failure !== null ? "not evaluated" : evaluation === null ? "evaluating…" : state}
      </h2>
      <CheckList rows={rows}>
        {({ goal, subtitle, found }) => (
          <>
            {subtitle === null && `${found ?? failure ?? "Evaluating"}.`}
            <Button size="small" onClick={() => onRemove(goal)}>
              Remove
            </Button>
          </>
        )}
      </CheckList>
    </>
  );
}
