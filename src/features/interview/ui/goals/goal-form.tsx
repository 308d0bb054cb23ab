import { type SubmitEvent, useEffect, useRef, useState } from "react";
import { journeyLabel } from "#src/core/design/names.ts";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import type { Goal } from "#src/features/interview/model/goals/goals.ts";
import type { EstimateUnit } from "#src/features/interview/model/round/estimates.ts";
import { parseEstimate } from "#src/features/interview/model/steps/parse-estimate.ts";
import { EstimateField } from "./estimate-field.tsx";
import styles from "./goals.module.css";

const goalTypeOptions = [
  { value: "carries", label: "Handles more load" },
  { value: "costs", label: "Stays within a budget" },
  { value: "survives", label: "Journey has no single point of failure" },
  { value: "answers", label: "Journey meets a latency SLO" },
] as const;

const amountFields: Readonly<Record<Goal["type"], { label: string; unit: EstimateUnit; defaultText: string } | null>> =
  {
    carries: { label: "Multiple of peak load", unit: "factor", defaultText: "10" },
    costs: { label: "Maximum monthly cost", unit: "dollars", defaultText: "" },
    survives: null,
    answers: { label: "Maximum p99 latency", unit: "ms", defaultText: "" },
  };

export function GoalForm({ onAdd, onCancel }: { readonly onAdd: (goal: Goal) => void; readonly onCancel: () => void }) {
  const design = useDesign();
  const [type, setType] = useState<Goal["type"]>("carries");
  const [selectedJourney, setSelectedJourney] = useState("");
  const [typed, setTyped] = useState<string | null>(null);
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector("select")?.focus(), []);
  const journeys = [...design.journeys.keys()];
  const journey = journeys.includes(selectedJourney) ? selectedJourney : (journeys[0] ?? "");
  const needsJourney = (item: Goal["type"]) => item === "survives" || item === "answers";
  const field = amountFields[type];
  const text = typed ?? field?.defaultText ?? "";

  function add(event: SubmitEvent<HTMLFormElement>): void {
    event.preventDefault();
    const parsed = parseEstimate(text, field?.unit ?? "count");
    if (type === "survives") onAdd({ type, journey });
    else if (!parsed.ok || parsed.value === null) event.currentTarget.querySelector("input")?.focus();
    else onAdd(type === "answers" ? { type, journey, amount: parsed.value } : { type, amount: parsed.value });
  }

  return (
    <form ref={form} className={styles["stack"]} aria-label="New condition" onSubmit={add}>
      <SelectField
        label="Condition"
        value={type}
        options={goalTypeOptions.map((item) => ({
          ...item,
          disabled: needsJourney(item.value) && journeys.length === 0,
        }))}
        onChange={(next) => {
          setType(next);
          setTyped(null);
        }}
      />
      {needsJourney(type) && (
        <SelectField
          label="Journey"
          value={journey}
          options={journeys.map((value) => ({ value, label: journeyLabel(design, value) }))}
          onChange={setSelectedJourney}
        />
      )}
      {field !== null && <EstimateField label={field.label} unit={field.unit} text={text} onChange={setTyped} />}
      <div className={styles["buttons"]}>
        <Button type="submit" size="small" variant="primary">
          Add
        </Button>
        <Button size="small" onClick={onCancel}>
          Cancel
        </Button>
      </div>
    </form>
  );
}
