import { type ReactElement, type SubmitEvent, useId, useRef, useState } from "react";
import { useStore } from "zustand";
import { nodeNames } from "#src/core/design/names.ts";
import { capitalize } from "#src/core/util/format.ts";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { confirmationsOf } from "#src/features/interview/model/evaluation/confirmations.ts";
import type { RoleMatch } from "#src/features/interview/model/evaluation/sketch-reading.ts";
import type { InterviewLog } from "#src/features/interview/state/interview-log.ts";
import type { LiveEvaluator } from "#src/features/interview/state/live-evaluator.ts";
import card from "../prompt-card/card.module.css";
import { StepSection } from "../step-parts/step-section.tsx";
import steps from "../steps/steps.module.css";
import styles from "./design-step.module.css";
import { StatusIcon } from "./path-status.tsx";

export interface RoleQuestionsProps {
  readonly log: InterviewLog;
  readonly evaluator: LiveEvaluator;
  /** Also lists the earlier answers, which can be changed. */
  readonly showsAnswers?: boolean;
}

/**
 * Asks which component fills each unclear role, one at a time. A role's name hints at the solution, so show this only
 * after every path is confirmed. A role that nothing could fill is never mentioned.
 */
export function RoleQuestions({ log, evaluator, showsAnswers = false }: RoleQuestionsProps): ReactElement | null {
  const design = useSession((state) => state.design);
  const round = useStore(log.store, (state) => state.round);
  const roles = useStore(evaluator.store, ({ evaluation }) => evaluation?.roles) ?? [];
  const [changingId, setChangingId] = useState<string | null>(null);
  const container = useRef<HTMLDivElement>(null);
  const answers = new Map(Object.entries(confirmationsOf(log.store.getState().recording, design, round)?.roles ?? {}));
  const asked =
    roles.find(({ id }) => id === changingId) ??
    roles.find(({ id, isUnclear, candidates }) => isUnclear && candidates.length > 0 && !answers.has(id));
  const answered = showsAnswers ? roles.filter((role) => role !== asked && answers.has(role.id)) : [];
  if (asked === undefined && answered.length === 0) return null;

  function focusNext(): void {
    requestAnimationFrame(() => (container.current?.querySelector("input") ?? container.current)?.focus());
  }

  return (
    <StepSection title="Roles">
      <div ref={container} className={steps["stack"]} tabIndex={-1}>
        {answered.length > 0 && (
          <ul className={styles["rows"]}>
            {answered.map(({ id, name }) => (
              <li key={id}>
                <button
                  type="button"
                  className={styles["row"]}
                  onClick={() => {
                    setChangingId(id);
                    focusNext();
                  }}
                >
                  <StatusIcon status="confirmed" />
                  <span>
                    {capitalize(name)}: {nodeNames(design, answers.get(id) ?? []).join(", ") || "none"}
                  </span>{" "}
                  <small>Change</small>
                </button>
              </li>
            ))}
          </ul>
        )}
        {asked !== undefined && (
          <RoleForm
            key={asked.id}
            role={asked}
            onAnswer={(nodes) => {
              log.add({ type: "role", role: asked.id, nodes, among: [...design.nodes.keys()] });
              setChangingId(null);
              focusNext();
            }}
          />
        )}
      </div>
    </StepSection>
  );
}

interface RoleFormProps {
  readonly role: RoleMatch;
  readonly onAnswer: (nodes: readonly string[]) => void;
}

function RoleForm({ role, onAnswer }: RoleFormProps): ReactElement {
  const group = useId();
  const design = useSession((state) => state.design);
  const [selected, setSelected] = useState<readonly string[]>();
  useOutline(selected);
  // Use the diagram's order, because the likeliest candidate coming first would suggest the answer.
  const candidates = [...design.nodes.keys()].filter((id) => role.candidates.includes(id));

  function submit(event: SubmitEvent<HTMLFormElement>): void {
    event.preventDefault();
    if (selected === undefined) event.currentTarget.querySelector("input")?.focus();
    else onAnswer(selected);
  }

  return (
    <form className={styles["form"]} onSubmit={submit}>
      <fieldset className={card["question"]}>
        <legend>Which component is your {role.name}?</legend>
        {[...candidates.map((id) => [id]), []].map((nodes) => (
          <label key={nodes.join()} className={card["option"]}>
            <input
              type="radio"
              name={group}
              checked={selected?.join() === nodes.join()}
              onChange={() => setSelected(nodes)}
            />
            {nodeNames(design, nodes).join() || "I don't have one"}
          </label>
        ))}
      </fieldset>
      <Button type="submit" size="small" variant="primary">
        Confirm role
      </Button>
    </form>
  );
}
