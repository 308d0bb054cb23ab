import { useId, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { findById } from "#src/core/util/collections.ts";
import { startFromTemplate } from "#src/editor/shared/template-design.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { type Template, templates } from "#src/io/templates/templates.ts";
import styles from "./new-design-panel.module.css";

interface FailureDrillSectionProps {
  readonly onStartDrill: (design: Design) => void;
  readonly onProblem: (message: string) => void;
}

/** The gallery's first group, which contains complete systems like those in interview questions. */
const systems = templates.filter(({ group }) => group === templates[0]?.group);
const randomOption = "surprise";

export function pickRandomSystem(): Template {
  const [first] = systems;
  if (first === undefined) throw new Error("There are no templates");
  return systems[Math.floor(Math.random() * systems.length)] ?? first;
}

/** Starts a failure drill on a template. */
export function FailureDrillSection({ onStartDrill, onProblem }: FailureDrillSectionProps) {
  const title = useId();
  const [chosen, choose] = useState(randomOption);
  return (
    <section aria-labelledby={title}>
      <h2 id={title}>Failure drill</h2>
      <div className={styles["practise"]}>
        <p>
          One component fails. Predict the impact and choose a response, then compare your answer with the analysis.
        </p>
        <div>
          <SelectField
            label="System"
            hideLabel
            value={chosen}
            options={[
              { value: randomOption, label: "Random" },
              ...systems.map(({ id, title: label }) => ({ value: id, label })),
            ]}
            onChange={choose}
          />
          <Button
            onClick={() => {
              const system = findById(systems, chosen) ?? pickRandomSystem();
              void startFromTemplate(system, onStartDrill, onProblem);
            }}
          >
            Start
          </Button>
        </div>
      </div>
    </section>
  );
}
