import { type ReactElement, useState } from "react";
import { findById } from "#src/core/util/collections.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import styles from "./practice.module.css";

export interface OwnDesignPracticeProps {
  /** The user's designs, most recently changed first. */
  readonly designs: readonly Pick<DesignSummary, "id" | "name">[];
  readonly onDrill: (designId: string) => void;
  readonly onGoal: (designId: string) => void;
}

/** Starts a failure drill or a goal on one of the user's designs. */
export function OwnDesignPractice({ designs, onDrill, onGoal }: OwnDesignPracticeProps): ReactElement | null {
  const [chosenId, setChosenId] = useState("");
  const design = findById(designs, chosenId) ?? designs[0];
  if (design === undefined) return null;
  const options = designs.map(({ id, name }) => ({ value: id, label: name }));
  return (
    <div className={styles["ownDesign"]}>
      <SelectField label="Your design" value={design.id} options={options} onChange={setChosenId} />
      <Button onClick={() => onDrill(design.id)}>Start failure drill</Button>
      <Button onClick={() => onGoal(design.id)}>Set a goal</Button>
    </div>
  );
}
