import type { JSX } from "react";
import { applicableTraits, formatTraitOwner, guessedTraits } from "#src/analysis/assumptions/trait-guess.ts";
import { traitTexts } from "#src/analysis/inference/traits/trait-texts.ts";
import { hasTrait, suggestedTraits, type TraitOwner, tableOf } from "#src/analysis/inference/traits/traits.ts";
import { setTraits } from "#src/core/design/commands/setting-commands.ts";
import type { TraitId } from "#src/core/design/traits.ts";
import { excluding } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { FieldRow } from "./field-row.tsx";
import styles from "./inspector.module.css";
import { InspectorGroup } from "./inspector-group.tsx";

export function TraitsGroup({ owner }: { readonly owner: TraitOwner }): JSX.Element | null {
  const design = useDesign();
  const session = useSessionCommands();
  const traits = applicableTraits(design, owner);
  if (traits.length === 0) return null;
  const table = tableOf(owner);
  const guessed = guessedTraits(design, owner);
  const summary = traits
    .filter((id) => hasTrait(owner, id))
    .map((id) => `${traitTexts[id].label}${guessed.has(id) ? " (guessed)" : ""}`);
  const interviewTraits = traits.filter((id) => table !== "journeys" && traitTexts[id].isForInterviews);
  const isEmpty = summary.length === 0 && traits.every((id) => owner.traits?.[id] === undefined);
  const renderTrait = (id: TraitId): JSX.Element => (
    <FieldRow key={id} isWide>
      <SelectField
        label={capitalize(traitTexts[id].label)}
        hint={`If yes: ${traitTexts[id].meaning}.${guessed.has(id) ? ` Guessed from “${guessed.get(id)}”.` : ""}`}
        value={String(owner.traits?.[id] ?? "guess")}
        options={labeledOptions({
          guess: suggestedTraits(owner).has(id) ? "Yes (guessed)" : "No (guessed)",
          true: "Yes",
          false: "No",
        })}
        onChange={(value) => {
          session.runOrNotify(`Set ${traitTexts[id].label} of ${formatTraitOwner(design, owner)}`, setTraits, {
            of: table,
            id: owner.id,
            traits: { [id]: value === "guess" ? undefined : value === "true" },
          });
        }}
      />
    </FieldRow>
  );
  return (
    <InspectorGroup title="Traits" summary={capitalize(summary.join(", ") || "none")} isEmpty={isEmpty}>
      <div>{excluding(traits, interviewTraits).map(renderTrait)}</div>
      {interviewTraits.length === 0 ? null : (
        <div className={styles["section"]}>
          <h4>Interviews only</h4>
          {interviewTraits.map(renderTrait)}
        </div>
      )}
    </InspectorGroup>
  );
}
