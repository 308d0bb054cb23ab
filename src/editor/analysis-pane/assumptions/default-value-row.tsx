import { Pencil } from "lucide-react";
import { useId, useLayoutEffect, useRef, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import type { AssumedValue } from "#src/core/assumptions/sensitivity/assumption-candidates.ts";
import type { KeyAssumptionText } from "#src/core/assumptions/sensitivity/describe-key-assumption.ts";
import { setEdgeSetting } from "#src/core/design/commands/set-edge-setting.ts";
import { setRequirements } from "#src/core/design/commands/set-requirements.ts";
import { setSetting } from "#src/core/design/commands/set-setting.ts";
import type { Design, JsonValue } from "#src/core/design/document.ts";
import { formatSetting } from "#src/core/metrics/format-setting.ts";
import { inSentence } from "#src/core/util/format.ts";
import { AmountField } from "#src/editor/shared/amount-field.tsx";
import { formatDefaultValue } from "#src/editor/shared/amount-units.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { FieldScope } from "#src/editor/widgets/field-store.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { SelectField } from "#src/editor/widgets/select-field.tsx";

interface DefaultValueRowProps {
  readonly assumption: AssumedValue;
  readonly text: KeyAssumptionText;
  /** Called when editing starts. Editing lasts until the row loses focus. */
  readonly onEnter: () => void;
  readonly onLeave: () => void;
}

/** Shows a default value and the effect of changing it. Clicking the value opens an inline field. */
export function DefaultValueRow({ assumption, text, onEnter, onLeave }: DefaultValueRowProps) {
  const id = useId();
  const row = useRef<HTMLLIElement>(null);
  const [isOpen, setOpen] = useState(false);
  const userValue = useSession((state) => getUserValue(state.design, assumption));
  useLayoutEffect(() => {
    if (isOpen) row.current?.querySelector<HTMLElement>("input, select")?.focus();
  }, [isOpen]);
  const { field } = text;
  const choice = field.choices?.find(({ value }) => value === userValue)?.title;
  return (
    <li
      ref={row}
      onFocus={isOpen ? onEnter : undefined}
      onBlur={({ relatedTarget, currentTarget, target }) => {
        // Ignore the blur if focus moved within the row or the window lost focus.
        if (currentTarget.contains(relatedTarget) || document.activeElement === target) return;
        // If no value was saved, the field stays open so that any validation error remains visible.
        if (userValue !== undefined) setOpen(false);
        onLeave();
      }}
    >
      <span id={id}>{isolateRtl(text.title)}</span>
      <Button
        size="small"
        icon={<Pencil size={12} aria-hidden="true" />}
        aria-describedby={id}
        aria-expanded={isOpen}
        onClick={() => {
          setOpen(!isOpen);
          onEnter();
        }}
      >
        {userValue === undefined ? text.value : (choice ?? formatSetting(userValue, field.unit))}
      </Button>
      <small>
        {userValue === undefined ? isolateRtl(text.outcome) : `Set manually. The default was ${text.value}.`}
      </small>
      {isOpen ? (
        <div>
          <FieldScope value={`unstated ${assumption.of} ${assumption.id}`}>
            <ValueField assumption={assumption} field={field} userValue={userValue} />
          </FieldScope>
        </div>
      ) : null}
    </li>
  );
}

function getUserValue(
  { nodes, edges, requirements }: Design,
  { of, id, setting }: AssumedValue,
): JsonValue | undefined {
  return of === "requirements" ? requirements.peakFactor : (of === "node" ? nodes : edges).get(id)?.settings?.[setting];
}

interface ValueFieldProps {
  readonly assumption: AssumedValue;
  readonly field: KeyAssumptionText["field"];
  readonly userValue: JsonValue | undefined;
}

function ValueField({ assumption: { of, id, setting: key, value: assumedValue }, field, userValue }: ValueFieldProps) {
  const { store, run } = useSessionCommands();
  const label = `Change ${inSentence(field.title)}`;
  function saveValue(value: number | string | undefined): string | null {
    if (of === "node") return run(label, setSetting, { id, key, value, kinds: kindDirectory });
    if (of === "edge") return run(label, setEdgeSetting, { id, key, value });
    const { peakFactor: _, ...others } = store.getState().design.requirements;
    return run(label, setRequirements, {
      requirements: { ...others, ...(typeof value === "number" && { peakFactor: value }) },
    });
  }
  if (field.choices !== undefined) {
    return (
      <SelectField
        label={field.title}
        value={typeof userValue === "string" ? userValue : ""}
        options={[
          { value: "", label: "Not set" },
          ...field.choices.map(({ value, title }) => ({ value, label: title })),
        ]}
        onChange={(selected) => saveValue(selected === "" ? undefined : selected)}
      />
    );
  }
  const fieldWithDefault = { ...field, defaultValue: assumedValue };
  return (
    <AmountField
      field={fieldWithDefault}
      value={typeof userValue === "number" ? userValue : null}
      placeholder={formatDefaultValue(fieldWithDefault) ?? ""}
      onWrite={saveValue}
    />
  );
}
