import { type ReactElement, useRef } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { restoreValue, setExactValue, userValueOf } from "#src/analysis/assumptions/user-value.ts";
import { calibratedSettings, canCalibrate } from "#src/analysis/calibration/targets.ts";
import { inputFieldOf } from "#src/analysis/uncertainty/input-field.ts";
import { applyEach, type CommandResult } from "#src/core/design/commands/command-result.ts";
import { setEdgeSetting, setRange } from "#src/core/design/commands/setting-commands.ts";
import type { Design, Ranges } from "#src/core/design/document.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { formatNumber, inSentence } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { toDisplayUnit, toFileUnit, unitLabels } from "#src/editor/shared/amount-units.ts";
import { calibrationPortSlice, showCalibration } from "#src/editor/shared/calibration-port.ts";
import { RangeEditor } from "#src/editor/shared/range-editor.tsx";
import { setRequirement } from "#src/editor/shared/set-requirement.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { InlineField } from "../inline-field.tsx";
import { PaneLink } from "../pane-text.tsx";
import type { InputRow } from "../use-likely-ranges.ts";

interface InputProps {
  readonly input: InputRow;
}

/** Entering a value makes the input exact, and clearing the field reverts that. The user's own range opens in a popover. */
export function InputField({ input }: InputProps): ReactElement {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const work = useSession(({ report }) => itemById(report?.nodes ?? [], input.id)?.work);
  const userValue = useSession(({ design }) => userValueOf(design, catalog, input, work));
  const field = useSession(({ design }) => inputFieldOf(design, catalog, input));
  const original = useRef<Design["nodes"]>(undefined);
  const { of, id, members = [id], setting: key, title, unit } = input;
  const ranges: Ranges | undefined = useSession(({ design }) =>
    of === "requirements" ? undefined : design[`${of}s`].get(id)?.ranges,
  );
  if (input.basis === "range" && of !== "requirements") {
    const label = isReadOnly ? "Show range" : "Edit range";
    const args = { of: `${of}s`, id, key, kinds: kindDirectory } as const;
    return (
      <FieldScope value={input.key}>
        <RangeEditor
          title={field?.title ?? title}
          unit={unit}
          integer={field?.input === "integer"}
          likely={input.value}
          range={ranges?.[key]}
          onChange={(range) => session.run(`Set range of ${title}`, setRange, { ...args, range })}
        >
          <PaneLink aria-label={`${label} of ${title}`}>{label}</PaneLink>
        </RangeEditor>
      </FieldScope>
    );
  }

  function save(value: number | undefined): string | null {
    const label = `Change ${inSentence(field?.title ?? key)}`;
    if (of === "requirements") return setRequirement(session, "peakFactor", value);
    if (of === "edge") return session.run(label, setEdgeSetting, { id, key, value });
    if (value !== undefined && userValue === undefined) original.current = session.getDesign().nodes;
    const change = (design: Design, member: string): CommandResult => {
      const args = { id: member, key, kinds: kindDirectory };
      if (value === undefined) return restoreValue(design, { ...args, original: original.current?.get(member) });
      return setExactValue(design, { ...args, value, catalog, work });
    };
    return session.run(label, (design, ids) => applyEach(design, ids, change), members);
  }

  const assumed = toDisplayUnit(input.value, unit);
  const [min, max] = [field?.minimum, field?.maximum].map((bound) => bound && toDisplayUnit(bound, unit));
  return (
    <InlineField scope={`default ${input.key}`} isAssumed>
      <CompactNumberField
        label={title}
        disabled={isReadOnly}
        value={typeof userValue === "number" ? toDisplayUnit(userValue, unit) : null}
        placeholder={formatNumber(assumed, { digits: unit === "ratio" ? 6 : 4 })}
        stepFrom={assumed}
        integer={field?.input === "integer"}
        {...definedFields({ min, max, unit: unit === "per second" ? "req/s" : unitLabels[unit] })}
        onCommit={(amount) => save(toFileUnit(amount, unit))}
        onClear={() => save(undefined)}
      />
    </InlineField>
  );
}

/** Renders nothing unless a load test can determine the input. */
export function CalibrateLink({ input: { of, id, setting, title } }: InputProps): ReactElement | null {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const port = useUi(calibrationPortSlice);
  const kind = useSession(({ design }) => (of === "node" ? design.nodes.get(id)?.kind : undefined));
  if (isReadOnly || port === null || !calibratedSettings.includes(setting) || !canCalibrate(catalog.get(kind ?? "")))
    return null;
  return (
    <PaneLink
      aria-label={`Calibrate ${title}`}
      onClick={() => showCalibration(session, { target: { type: "component", id } })}
    >
      Calibrate
    </PaneLink>
  );
}
