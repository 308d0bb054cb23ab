import { Trash2 } from "lucide-react";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { JourneySelect } from "#src/editor/shared/journey-select.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { choiceOrder, effectChoiceOf, effectChoices, findEffectTargets, hasEnd, withChoice } from "./effect-choices.ts";
import { withTimes } from "./scenario-edits.ts";
import styles from "./scenarios.module.css";

const maxSeconds = 1_000_000;

interface EffectFormProps {
  readonly design: Design;
  readonly effect: ScenarioEffect;
  readonly onChange: (effect: ScenarioEffect) => void;
  /** Saves a typed value. Returns an error message if the value is rejected. */
  readonly onCommit: (effect: ScenarioEffect) => string | null;
  readonly onRemove: () => void;
}

/** Edits an effect's type, target, amount, start time, and duration. */
export function EffectForm({ design, effect, onChange, onCommit, onRemove }: EffectFormProps) {
  const choice = effectChoiceOf(design, effect);
  const { amount, targetType } = effectChoices[choice];
  const targets = findEffectTargets(design, choice);
  // List the stored target even if it isn't valid for this effect type.
  const isListed = targets.some(({ id }) => id === effect.target);
  const options =
    isListed || effect.target === undefined ? targets : [{ id: effect.target, name: effect.target }, ...targets];
  return (
    <fieldset className={styles["effect"]} aria-label="Selected effect">
      <SelectField
        label="Effect"
        value={choice}
        options={choiceOrder
          .filter((each) => each === choice || withChoice(design, effect, each) !== null)
          .map((each) => ({ value: each, label: effectChoices[each].label }))}
        onChange={(next) => {
          const changed = withChoice(design, effect, next);
          if (changed !== null) onChange(changed);
        }}
      />
      {targetType === null ? (
        <JourneySelect design={design} value={effect} onChange={onChange} />
      ) : (
        <SelectField
          label={targetType === "edge" ? "Connection" : "Target"}
          value={effect.target ?? ""}
          options={optionsById(options, ({ name }) => name)}
          onChange={(target) => onChange({ ...effect, target })}
        />
      )}
      <div className={styles["times"]}>
        {amount === undefined ? null : (
          <NumberField
            label={amount.label}
            unit={amount.unit}
            value={effect.amount === undefined ? amount.defaultValue : roundToDigits(effect.amount * amount.scale, 12)}
            min={amount.min}
            max={amount.max}
            integer={amount.integer}
            onCommit={(value) => onCommit({ ...effect, amount: roundToDigits(value / amount.scale, 12) })}
          />
        )}
        <NumberField
          label="Start"
          unit="s"
          value={(effect.atMs ?? 0) / 1000}
          min={0}
          max={maxSeconds}
          onCommit={(seconds) => onCommit(withTimes(effect, seconds * 1000, effect.forMs ?? null))}
        />
        {hasEnd(effect.type) ? (
          <NumberField
            label="Duration"
            unit="s"
            value={effect.forMs === undefined ? null : effect.forMs / 1000}
            min={0}
            max={maxSeconds}
            placeholder="until the end"
            onCommit={(seconds) => onCommit(withTimes(effect, effect.atMs ?? 0, seconds * 1000))}
            onClear={() => onCommit(withTimes(effect, effect.atMs ?? 0, null))}
          />
        ) : null}
      </div>
      <Button size="small" variant="quiet" icon={<Trash2 size={14} />} onClick={onRemove}>
        Remove effect
      </Button>
    </fieldset>
  );
}
