import { ChevronDown } from "lucide-react";
import { type ComponentProps, type ReactNode, useMemo, useState } from "react";
import { catalog } from "#library/catalog.ts";
import { defaultEffectAmounts } from "#src/analysis/compile/scenario.ts";
import { resolveSwap, swapChoices } from "#src/analysis/planning/swap/swap-choices.ts";
import { edgeName } from "#src/analysis/what-if/format-effect.ts";
import { questionTitle } from "#src/analysis/what-if/saved-questions.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { WhatIfQuestion } from "#src/core/results/what-if-answer.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { dayMs, hourMs, minuteMs } from "#src/core/util/time-units.ts";
import { JourneySelect } from "#src/editor/shared/journey-select.tsx";
import { openQuestionSlice, updateOpenQuestion } from "#src/editor/ui-store/open-question.ts";
import { changePlanSettings, maxScalingLoad, planSettingsSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { CommandPalette, type PaletteGroup } from "#src/editor/widgets/command-palette.tsx";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { optionsOf } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { rankCommands } from "#src/editor/widgets/rank-commands.ts";
import styles from "./what-if.module.css";

interface InputProps<Value> {
  readonly design: Design;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

/** Completes "What if" with the question's inputs. Effects that don't fit in a sentence are edited on the timeline. */
export function QuestionInputs({ design, value: question, onChange }: InputProps<WhatIfQuestion>): ReactNode {
  const session = useSessionCommands();
  const { mode, instancesLoad } = useUi(planSettingsSlice);
  if (question.type === "combinations") return "two things fail together";
  if (question.type === "swap") return <SwapInputs design={design} value={question} onChange={onChange} />;
  if (question.type === "growth") {
    const hasSteps = mode === "steps";
    return (
      <>
        traffic grows
        <InlineNumber
          key={mode}
          label="Target load"
          unit="×"
          {...(hasSteps
            ? { min: 1, max: maxScalingLoad, step: 10, value: question.multiple }
            : { min: 0.01, max: 100, step: 0.1, value: instancesLoad })}
          onCommit={(multiple) =>
            hasSteps ? onChange({ ...question, multiple }) : changePlanSettings(session, { instancesLoad: multiple })
          }
        />
      </>
    );
  }
  const [effect, second] = question.effects;
  if (effect === undefined) return <p>something fails</p>;
  const isInline =
    ["traffic", "down", "slow", "errors", "cold"].includes(effect.type) || design.edges.has(effect.target ?? "");
  if (second !== undefined || !isInline) return <p>{questionTitle(design, question)}</p>;
  const props: InputProps<ScenarioEffect> = {
    design,
    value: effect,
    onChange: (next) => onChange({ ...question, effects: [next] }),
  };
  return (
    <>
      {effect.type === "traffic" ? (
        <>
          <InlineNumber
            label="Traffic multiple"
            unit="×"
            min={0.01}
            max={maxScalingLoad}
            value={effect.amount ?? defaultEffectAmounts.traffic}
            onCommit={(amount) => props.onChange({ ...effect, amount })}
          />
          traffic
          <JourneySelect {...props} hideLabel />
        </>
      ) : (
        <FailureInputs {...props} />
      )}
      {effect.type === "cold" ? null : <DurationInputs {...props} />}
    </>
  );
}

function InlineNumber(props: ComponentProps<typeof CompactNumberField>): ReactNode {
  const chars = Math.max(2, `${props.value ?? ""}`.length) + (props.unit === undefined || props.isUnitHidden ? 0 : 2);
  return (
    <div className={styles["number"]} style={{ width: `calc(${chars}ch + 16px)` }}>
      <CompactNumberField {...props} />
    </div>
  );
}

const timeUnits = [
  { value: "s", name: "second", ms: 1000 },
  { value: "min", name: "minute", ms: minuteMs },
  { value: "h", name: "hour", ms: hourMs },
  { value: "days", name: "day", ms: dayMs },
] as const;
const maxDurationMs = 10 * dayMs;

function DurationInputs({ value: effect, onChange }: InputProps<ScenarioEffect>): ReactNode {
  const { forMs } = effect;
  const [unit, setUnit] = useState(
    timeUnits.findLast(({ ms }) => (forMs ?? minuteMs) % ms === 0 || (forMs ?? 0) > 3 * ms) ?? timeUnits[0],
  );
  const count = forMs === undefined ? null : roundToDigits(forMs / unit.ms, 6);
  const change = (ms: number): void => onChange({ ...effect, forMs: Math.min(maxDurationMs, Math.round(ms)) });
  return (
    <div className={styles["phrase"]}>
      for
      <InlineNumber
        label="Duration"
        unit={unit.value}
        isUnitHidden
        min={0.001}
        max={maxDurationMs / unit.ms}
        value={count}
        onCommit={(next) => change(next * unit.ms)}
      />
      <SelectField
        label="Time unit"
        hideLabel
        value={unit.value}
        options={timeUnits.map(({ value, name }) => ({ value, label: count === 1 ? name : `${name}s` }))}
        onChange={(chosen) => {
          const next = timeUnits.find(({ value }) => value === chosen) ?? unit;
          setUnit(next);
          if (count !== null) change(count * next.ms);
        }}
      />
    </div>
  );
}

function FailureInputs({ design, value: effect, onChange }: InputProps<ScenarioEffect>): ReactNode {
  const session = useSessionCommands();
  const isPicking = useUi(openQuestionSlice, (open) => open?.isPickingOutage === true);
  const { amount, forMs = 10 * minuteMs, ...rest } = effect;
  const { type, target = "" } = effect;
  const isEdge = design.edges.has(target);
  const kind = kindOfNode(design, catalog, ownerId(target));
  const mode = type === "down" && amount !== undefined ? "instances" : type;
  const isCache = kind?.hitRatio(design.nodes.get(target)?.settings ?? {}) != null;
  const isSlow = mode === "slow";
  return (
    <>
      <PickerButton
        label="What fails"
        text={isEdge ? edgeName(design, target) : nodeName(design, target)}
        aria-expanded={isPicking}
        onClick={() => updateOpenQuestion(session, { isPickingOutage: !isPicking })}
      />
      {isEdge ? (
        "is disconnected"
      ) : (
        <SelectField
          label="Type of failure"
          hideLabel
          value={mode}
          options={[
            { value: "down", label: "is down" },
            { value: "instances", label: "loses", disabled: kind?.isContainer !== false },
            { value: "slow", label: "slows down", disabled: kind === undefined },
            { value: "errors", label: "fails", disabled: kind?.isContainer !== false },
            { value: "cold", label: "is flushed", disabled: !isCache },
          ]}
          onChange={(next) =>
            onChange(
              next === "instances"
                ? { ...rest, forMs, type: "down", amount: 1 }
                : { ...rest, ...(next !== "cold" && { forMs }), type: next },
            )
          }
        />
      )}
      {mode === "errors" ? (
        <div className={styles["phrase"]}>
          <InlineNumber
            label="Error rate"
            unit="%"
            min={0}
            max={100}
            value={roundToDigits(100 * (amount ?? defaultEffectAmounts.errors), 6)}
            onCommit={(percent) => onChange({ ...effect, amount: percent / 100 })}
          />
          of requests
        </div>
      ) : null}
      {!isSlow && mode !== "instances" ? null : (
        <div className={styles["phrase"]}>
          <InlineNumber
            {...(isSlow ? { label: "Slowdown factor", unit: "×" } : { label: "Failed instances", integer: true })}
            min={1}
            max={100_000}
            value={amount ?? defaultEffectAmounts.slow}
            onCommit={(next) => onChange({ ...effect, amount: next })}
          />
          {isSlow ? null : amount === 1 ? "instance" : "instances"}
        </div>
      )}
    </>
  );
}

function PickerButton({
  label,
  text,
  ...props
}: ComponentProps<typeof Button> & Record<"label" | "text", string>): ReactNode {
  return (
    <Button size="small" className={styles["picker"]} aria-label={`${label}: ${text}`} {...props}>
      <bdi>{text}</bdi>
      <ChevronDown />
    </Button>
  );
}

type Swap = Extract<WhatIfQuestion, { type: "swap" }>;

/** Fills in a swap's defaults: the first database, or else any component, and its most common alternative. */
export function withSwapDefaults(design: Design, swap: Swap): Swap {
  if (swap.to !== "") return swap;
  const databases = idsOf([...design.nodes.values()].filter(({ kind }) => kind === "relational-database"));
  for (const target of swap.target === "" ? [...databases, ...design.nodes.keys()] : [swap.target]) {
    const [choice] = swapChoices(design, catalog, target);
    if (choice !== undefined) return { ...swap, target, to: choice.to };
  }
  return swap;
}

function SwapInputs({ design, value: swap, onChange }: InputProps<Swap>): ReactNode {
  const [isSearching, setSearching] = useState(false);
  const targets = useMemo(
    () => [...design.nodes.keys()].filter((id) => id === swap.target || swapChoices(design, catalog, id).length > 0),
    [design, swap.target],
  );
  function find(text: string): readonly PaletteGroup[] {
    const commandOf = (to: string, hint: string) => ({
      id: to,
      label: to,
      hint,
      onRun: () => onChange({ ...swap, to }),
    });
    const choices = swapChoices(design, catalog, swap.target);
    const groups = Object.entries({ product: "Products", machine: "Machines" }).map(([id, heading]) => {
      const commands = choices.filter(({ group }) => group === id).map(({ to, detail }) => commandOf(to, detail));
      return { id, heading, commands: text === "" ? commands : rankCommands(commands, text) };
    });
    // The list has only the usual choices, but any known name works.
    const typed = text === "" ? null : resolveSwap(design, catalog, swap.target, text);
    if (!typed?.ok || choices.some(({ to }) => to === typed.value.to)) return groups;
    const other = { id: "typed", heading: "Other", commands: [commandOf(typed.value.to, typed.value.kind.title)] };
    return typed.value.to.toLowerCase().endsWith(text.toLowerCase()) ? [other, ...groups] : [...groups, other];
  }
  return (
    <>
      <SelectField
        label="Component"
        hideLabel
        value={swap.target}
        options={optionsOf(targets, (id) => nodeName(design, id))}
        onChange={(target) => onChange(withSwapDefaults(design, { ...swap, target, to: "" }))}
      />
      {swap.to === "" ? null : (
        <div className={styles["phrase"]}>
          runs on
          <PickerButton label="Compare with" text={swap.to} aria-haspopup="dialog" onClick={() => setSearching(true)} />
        </div>
      )}
      {isSearching && (
        <CommandPalette
          label="Compare with"
          placeholder="Search products and machines"
          onClose={() => setSearching(false)}
          find={find}
        />
      )}
    </>
  );
}
