import { type JSX, useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { replaceGuess } from "#src/analysis/assumptions/decide-guess.ts";
import type { Alternative, GuessKey } from "#src/analysis/assumptions/guess.ts";
import { setChoicesOf } from "#src/analysis/assumptions/set-choices.ts";
import { describeTargetGroups, isSetGuessed, targetGuess } from "#src/analysis/assumptions/target-guess.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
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
  const groups = useMemo(() => describeTargetGroups(design, node), [design, node]);
  if (groups === null) return null;
  return (
    <InspectorSection title={targetGuess(design, node) === null ? "Targets" : "Targets (guessed)"}>
      <GroupChoice
        name="Targets"
        undoLabel={`Set targets of ${nodeName(design, node.id)}`}
        guess={{ type: "targets", record: node.id }}
        label={groups.label}
        choices={groups.choices}
        text={`${groups.effect}.`}
      />
    </InspectorSection>
  );
}

/** Describes a component's set, and sets the target groups of the connections to its members. */
export function NodeSetSection({ node: { id } }: { readonly node: DesignNode }): JSX.Element | null {
  const design = useDesign();
  const described = useMemo(() => setChoicesOf(design, id), [design, id]);
  if (described === null) return null;
  const { names, label, statement, effect, choices } = described;
  const set = findSets(design, catalog).get(id);
  const isGuessed = set !== undefined && choices.length > 0 && isSetGuessed(design, set);
  return (
    <InspectorSection title={isGuessed ? "Similar components (guessed)" : "Similar components"}>
      <GroupChoice
        name={names}
        undoLabel={`Change set of ${names}`}
        guess={{ type: "set", record: id }}
        label={label}
        choices={choices}
        text={`${statement}. ${effect}.`}
      />
    </InspectorSection>
  );
}

interface GroupChoiceProps {
  readonly name: string;
  readonly undoLabel: string;
  readonly guess: GuessKey;
  /** The label of the selected choice. */
  readonly label: string;
  readonly choices: readonly Alternative[];
  readonly text: string;
}

function GroupChoice({ name, undoLabel, guess, label, choices, text }: GroupChoiceProps): JSX.Element {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const choose = (chosen: string): void => {
    const values = choices.find((choice) => choice.label === chosen)?.values ?? {};
    session.runOrNotify(undoLabel, replaceGuess, { ...guess, values });
  };
  return (
    <>
      {choices.length === 0 ? null : (
        <SegmentedControl<string>
          label={name}
          value={label}
          options={choices.map((choice) => ({ value: choice.label, label: capitalize(choice.label) }))}
          onChange={choose}
          disabled={isReadOnly}
        />
      )}
      <p className={styles["quiet"]} aria-live="polite">
        {text}
      </p>
    </>
  );
}
