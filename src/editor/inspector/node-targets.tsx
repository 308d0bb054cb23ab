import { type JSX, useMemo } from "react";
import { replaceGuess } from "#src/analysis/assumptions/decide-guess.ts";
import { describeTargetGroups, targetGuess } from "#src/analysis/assumptions/target-guess.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { capitalize } from "#src/core/util/format.ts";
import { useDesign, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import styles from "./inspector.module.css";
import { InspectorSection } from "./inspector-group.tsx";

/** Sets the target group of all of a router's connections. Neither option is selected if only some are copies. */
export function NodeTargets({ node }: { readonly node: DesignNode }): JSX.Element | null {
  const design = useDesign();
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const groups = useMemo(() => describeTargetGroups(design, node), [design, node]);
  if (groups === null) return null;
  const choose = (chosen: string): void => {
    const values = groups.choices.find(({ label }) => label === chosen)?.values ?? {};
    session.runOrNotify(`Set targets of ${nodeName(design, node.id)}`, replaceGuess, {
      type: "targets",
      record: node.id,
      values,
    });
  };
  return (
    <InspectorSection title={targetGuess(design, node) === null ? "Targets" : "Targets (guessed)"}>
      <SegmentedControl<string>
        label="Targets"
        value={groups.label}
        options={groups.choices.map(({ label }) => ({ value: label, label: capitalize(label) }))}
        onChange={choose}
        disabled={isReadOnly}
      />
      <p className={styles["remark"]}>{groups.effect}.</p>
    </InspectorSection>
  );
}
