import type { ReactElement } from "react";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { unique } from "#src/core/util/collections.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { candidatesForRole } from "#src/features/interview/model/evaluation/roles/match-roles.ts";
import type { RoleMatch } from "#src/features/interview/model/evaluation/sketch-reading.ts";
import { useInterview } from "../interview-context.ts";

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
      label={role.entity ? `Where do the ${role.entity.records} live?` : `Which component is your ${role.name}?`}
      value={nodes?.join() ?? "?"}
      options={nodes ? options : [{ value: "?", label: "Choose a component", disabled: true }, ...options]}
      onChange={(value) => onChange(role.id, value.split(",").filter(Boolean))}
    />
  );
}
