import { type ReactElement, useState } from "react";
import { findById } from "#src/core/util/collections.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { type Template, templates } from "#src/io/templates/templates.ts";
import styles from "./designs.module.css";

const exercises = [
  { id: "drill", label: "Start failure drill", summary: "One component fails. Predict the impact, and respond." },
  { id: "on-call", label: "Start on-call exercise", summary: "Find the cause of an incident from its metrics." },
  { id: "goal", label: "Set a goal", summary: "Change the design until it meets a goal that you choose." },
] as const;

export type Exercise = (typeof exercises)[number]["id"];

/** The gallery's first group, which contains complete systems like those in interview questions. */
const systems = templates.filter(({ group }) => group === templates[0]?.group);
const systemOptions = optionsById(systems, ({ title }) => title, "Random");

export function pickRandomSystem(): Template {
  const system = systems[Math.floor(Math.random() * systems.length)];
  if (system === undefined) throw new Error("There are no templates");
  return system;
}

interface PracticePageProps {
  readonly onInterview: () => void;
  readonly onExercise: (system: Template, exercise: Exercise) => void;
}

export function PracticePage({ onInterview, onExercise }: PracticePageProps): ReactElement {
  const [systemId, setSystemId] = useState("");
  return (
    <div className={styles["practice"]}>
      <section>
        <h2>Interviews</h2>
        <p>Answer a timed system design question, alone or with an interviewer, and get a scored review.</p>
        <Button variant="primary" onClick={onInterview}>
          Practice an interview
        </Button>
      </section>
      <section>
        <h2>Exercises</h2>
        <SelectField label="System" value={systemId} options={systemOptions} onChange={setSystemId} />
        {exercises.map(({ id, label, summary }) => (
          <p key={id}>
            {summary}
            <Button onClick={() => onExercise(findById(systems, systemId) ?? pickRandomSystem(), id)}>{label}</Button>
          </p>
        ))}
      </section>
    </div>
  );
}
