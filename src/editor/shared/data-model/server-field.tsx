import type { JSX } from "react";
import { serverFit } from "#src/analysis/inference/owner-kinds.ts";
import { recordName } from "#src/core/design/names.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";

interface ServerFieldProps {
  readonly value: string | undefined;
  /** An empty ID means unassigned. */
  readonly onChange: (id: string) => void;
}

/** Chooses the component that serves an endpoint. The usual types come first. */
export function ServerField({ value = "", onChange }: ServerFieldProps): JSX.Element {
  const nodes = [...useSession(({ design }) => design.nodes).values()];
  const usual = nodes.filter((node) => serverFit(node) === "usual");
  const others = nodes.filter(
    (node) => serverFit(node) === "unusual" || (node.id === value && serverFit(node) === "impossible"),
  );
  // No ID contains a space.
  const divider = others.length === 0 ? [] : [{ value: "other components", label: "Other components", disabled: true }];
  return (
    <SelectField
      label="Served by"
      value={value}
      options={[...optionsById(usual, recordName, "Unassigned"), ...divider, ...optionsById(others, recordName)]}
      onChange={onChange}
    />
  );
}
