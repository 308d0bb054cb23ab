import { type ReactElement, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { unique } from "#src/core/util/collections.ts";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { confirmationsOf } from "#src/features/interview/model/evaluation/confirmations.ts";
import { candidatesForRole } from "#src/features/interview/model/evaluation/roles/match-roles.ts";
import type { RoleMatch } from "#src/features/interview/model/evaluation/sketch-reading.ts";
import { useEvaluation, useInterview } from "../interview-context.ts";
import { StepSection } from "../step-parts/step-section.tsx";

interface RoleQuestionsProps {
  /** Also lists the earlier answers, which can be changed. */
  readonly showsAnswers?: boolean;
}

/**
 * Asks which component fills each unclear role. A role's name hints at the solution, so show this only
 * after every route is confirmed. A role that nothing could fill is never mentioned.
 */
export function RoleQuestions({ showsAnswers = false }: RoleQuestionsProps): ReactElement | null {
  const { log, recording, round } = useInterview();
  const design = useDesign();
  const roles = useEvaluation().evaluation?.roles ?? [];
  // A field stays after it's answered, because each arrow key in it is an answer.
  const [touchedIds, setTouchedIds] = useState<readonly string[]>([]);
  const answers = new Map(Object.entries(confirmationsOf(recording, design, round)?.roles ?? {}));
  const shown = roles.filter(({ id, isUnclear, candidates }) =>
    answers.has(id) ? showsAnswers || touchedIds.includes(id) : isUnclear && candidates.length > 0,
  );
  function answer(role: string, nodes: readonly string[]): void {
    setTouchedIds([...touchedIds, role]);
    log.add({ type: "role", role, nodes, among: [...design.nodes.keys()] });
  }
  return shown.length === 0 ? null : (
    <StepSection title="Roles">
      {shown.map((role) => (
        <RoleField key={role.id} design={design} role={role} nodes={answers.get(role.id)} onChange={answer} />
      ))}
    </StepSection>
  );
}

interface RoleFieldProps {
  readonly design: Design;
  readonly role: RoleMatch;
  /** Undefined until the question is answered. */
  readonly nodes: readonly string[] | undefined;
  readonly onChange: (role: string, nodes: readonly string[]) => void;
}

/** Offers every component of a suitable type, in the diagram's order, which doesn't suggest an answer. */
export function RoleField({ design, role, nodes, onChange }: RoleFieldProps): ReactElement {
  const required = useInterview().recording.question.roles?.find(({ id }) => id === role.id);
  const suitable = [...role.candidates, ...(required ? candidatesForRole(design, required) : [])];
  const values = unique([...[...design.nodes.keys()].filter((id) => suitable.includes(id)), nodes?.join() ?? "", ""]);
  const options = values.map((value) => ({
    value,
    label: value === "" ? "I don't have one" : nodeNames(design, value.split(",")).join(", "),
  }));
  return (
    <SelectField
      label={`Which component is your ${role.name}?`}
      value={nodes?.join() ?? "?"}
      options={nodes ? options : [{ value: "?", label: "Choose a component", disabled: true }, ...options]}
      onChange={(value) => onChange(role.id, value.split(",").filter(Boolean))}
    />
  );
}
