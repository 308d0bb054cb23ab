import type { JSX } from "react";
import type { DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import type { OwnerFit } from "#src/core/inference/owner-kinds.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";

interface OwnerFieldProps {
  readonly label: string;
  readonly value: string | undefined;
  readonly fitOf: (node: DesignNode) => OwnerFit;
  /** An empty ID means unassigned. */
  readonly onChange: (id: string) => void;
}

/** Chooses the component that stores an entity or serves an endpoint. The usual types come first. */
export function OwnerField({ label, value = "", fitOf, onChange }: OwnerFieldProps): JSX.Element {
  const nodes = [...useSession(({ design }) => design.nodes).values()];
  const usual = nodes.filter((node) => fitOf(node) === "usual");
  const others = nodes.filter(
    (node) => fitOf(node) === "unusual" || (node.id === value && fitOf(node) === "impossible"),
  );
  // No ID contains a space.
  const divider = others.length === 0 ? [] : [{ value: "other components", label: "Other components", disabled: true }];
  return (
    <SelectField
      label={label}
      value={value}
      options={[...optionsById(usual, recordName, "Unassigned"), ...divider, ...optionsById(others, recordName)]}
      onChange={onChange}
    />
  );
}
