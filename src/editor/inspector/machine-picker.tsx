import { Check, ChevronDown } from "lucide-react";
import { type JSX, type KeyboardEvent, useEffect, useId, useMemo, useRef, useState } from "react";
import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import { chooseMachine } from "#src/analysis/editing/deployment-commands.ts";
import { utilizationState } from "#src/analysis/metrics/text/utilization-text.ts";
import type { MachineOutcome } from "#src/analysis/planning/try-machines.ts";
import { formatUnits } from "#src/core/component-api/captions.ts";
import { recordName } from "#src/core/design/names.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatMoney, formatNumber, formatUtilization, NO_VALUE } from "#src/core/util/format.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { keepFocus } from "#src/editor/widgets/dom-events.ts";
import fields from "#src/editor/widgets/fields/field.module.css";
import { useIsDisabled } from "#src/editor/widgets/fields/field-store.ts";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import type { FieldProps } from "./deployment-fields.tsx";
import { FieldRow } from "./field-row.tsx";
import { currentMachine, formatMemory, formatSize, type MachineOption, machineOptions } from "./machine-options.ts";
import styles from "./machine-picker.module.css";
import { useRequestedFocus } from "./setting-input.tsx";
import { useMachineOutcomes } from "./use-machine-outcomes.ts";

export function MachinePicker({ node, kind }: FieldProps): JSX.Element {
  const { runOrNotify } = useSessionCommands();
  const [isOpen, setOpen] = useState(false);
  const isWide = useMedia("(min-width: 900px)");
  const current = useMemo(() => currentMachine(node, kind), [node, kind]);
  const choose = ({ choice }: MachineOption): void => {
    if (runOrNotify(`Set machine of ${recordName(node)}`, chooseMachine, { id: node.id, choice })) setOpen(false);
  };
  const isAssumed = current.choice === "";
  const trigger = (
    <button type="button" className={classNames(fields["box"], styles["trigger"])} disabled={useIsDisabled()}>
      <VisuallyHidden>Machine </VisuallyHidden>
      <b>{current.machine?.id ?? formatSize(current)}</b>{" "}
      <span>{isAssumed ? "assumed" : current.machine ? formatSize(current) : "custom"}</span>
      <ChevronDown size={15} />
    </button>
  );
  return (
    <FieldRow layout="fill" ref={useRequestedFocus("machine")}>
      <div>
        <span aria-hidden="true">Machine</span>
        <Popover
          label="Choose a machine"
          className={styles["popover"]}
          trigger={trigger}
          open={isOpen}
          onOpenChange={setOpen}
          // The offset clears the label, so that the list doesn't cover the inspector.
          {...(isWide && { side: "left", sideOffset: 100 })}
        >
          <MachineList node={node} kind={kind} current={current} onChoose={choose} />
        </Popover>
      </div>
    </FieldRow>
  );
}

interface MachineListProps extends FieldProps {
  readonly current: MachineOption;
  readonly onChoose: (option: MachineOption) => void;
}

/** Includes the rows that are partly visible at the list's max height. */
const visibleRows = 9;
const keySteps: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1, PageDown: 7, PageUp: -7 };

function MachineList({ node, kind, current, onChoose }: MachineListProps): JSX.Element {
  const listId = useId();
  const list = useRef<HTMLDivElement>(null);
  const [query, setQuery] = useState("");
  const options = useMemo(() => machineOptions(node, kind, current, query), [node, kind, current, query]);
  const [activeIndex, setActiveIndex] = useState(Math.max(0, options.indexOf(current)));
  const [firstVisible, setFirstVisible] = useState(Math.max(0, activeIndex - 3));
  const active = options[activeIndex];
  const wanted = [active ?? [], options.slice(firstVisible, firstVisible + visibleRows)].flat();
  const outcomeOf = useMachineOutcomes(
    node.id,
    unique(wanted).map(({ choice }) => choice),
  );
  const isAuto = isAutoSized(node, kind);
  // biome-ignore lint/correctness/useExhaustiveDependencies: Each search starts at its active row.
  useEffect(() => {
    const row = list.current?.children[activeIndex];
    list.current?.scrollTo({ top: (activeIndex - 3) * (row?.clientHeight ?? 0) });
  }, [options]);

  function onKeyDown(event: KeyboardEvent): void {
    const step = keySteps[event.key];
    if (step !== undefined) {
      const index = clamp(activeIndex + step, 0, Math.max(0, options.length - 1));
      setActiveIndex(index);
      list.current?.children[index]?.scrollIntoView({ block: "nearest" });
    } else if (event.key === "Enter" && active !== undefined) onChoose(active);
    else return;
    event.preventDefault();
  }

  const count = active && outcomeOf(active.choice)?.count;
  const machines = isAuto ? "the auto-sized count" : count ? formatUnits(count, "machine") : "all machines";
  return (
    <>
      <SearchField
        label="Search machines"
        placeholder="Any instance type, or 4 vCPU, 16 GB"
        value={query}
        onChange={(text) => {
          setQuery(text);
          setActiveIndex(0);
          setFirstVisible(0);
        }}
        inputProps={{
          role: "combobox",
          "aria-expanded": options.length > 0,
          "aria-controls": listId,
          "aria-activedescendant": active && `${listId}-${activeIndex}`,
          onKeyDown,
        }}
      />
      <div className={styles["columns"]} aria-hidden="true">
        <span />
        <span>Machine</span>
        <span>vCPUs</span>
        <span>Memory</span>
        <span>Monthly</span>
        <span>Utilization</span>
      </div>
      <div
        ref={list}
        id={listId}
        role="listbox"
        aria-label="Machines"
        tabIndex={-1}
        className={styles["list"]}
        hidden={options.length === 0}
        onMouseDown={keepFocus}
        onScroll={({ currentTarget: { scrollTop, scrollHeight } }) =>
          setFirstVisible(Math.floor((scrollTop / scrollHeight) * options.length) || 0)
        }
      >
        {options.map((option, index) => (
          // biome-ignore lint/a11y/useKeyWithClickEvents: The search field has the focus and handles the keys.
          <div
            key={option.name}
            id={`${listId}-${index}`}
            role="option"
            tabIndex={-1}
            aria-selected={index === activeIndex}
            aria-current={option === current}
            className={styles["option"]}
            onClick={() => onChoose(option)}
          >
            <span>{option === current ? <Check size={14} /> : null}</span>
            <Cells option={option} outcome={outcomeOf(option.choice)} showsCount={isAuto} />
          </div>
        ))}
      </div>
      <p className={styles["footer"]} role="status">
        {options.length === 0
          ? "No machine matches. Enter an instance type, such as m7g.large, or a size, such as 4 vCPU, 16 GB."
          : (active?.machine?.note ?? `Cost of ${machines}, plus any known storage and usage`)}
      </p>
    </>
  );
}

interface CellsProps {
  readonly option: MachineOption;
  readonly outcome: MachineOutcome | null | undefined;
  readonly showsCount: boolean;
}

function Cells({ option: { name, cpus, memoryBytes, machine }, outcome, showsCount }: CellsProps): JSX.Element {
  const missing = outcome === undefined ? "…" : NO_VALUE;
  const { utilization = 0, memoryUtilization: memory = 0 } = outcome ?? {};
  const pressure = memory > 1 ? `Memory ${formatUtilization(memory)}` : undefined;
  return (
    <>
      <span title={name}>
        {showsCount && outcome ? <small>{outcome.count} × </small> : null}
        {name}
        {machine?.gpu ? (
          <small>
            {" "}
            {machine.gpu.count} {machine.gpu.name}
          </small>
        ) : null}
      </span>
      <span>
        {cpus === null ? NO_VALUE : formatNumber(cpus)}
        <VisuallyHidden> vCPUs,</VisuallyHidden>
      </span>
      <span title={pressure} data-state={pressure && "near"}>
        {memoryBytes === null ? NO_VALUE : formatMemory(memoryBytes)}
        {pressure && <VisuallyHidden> {pressure},</VisuallyHidden>}
      </span>
      <span>
        {outcome ? formatMoney(outcome.monthlyCost) : missing}
        <VisuallyHidden> a month,</VisuallyHidden>
      </span>
      <span>
        <small>{outcome?.limitingResource}</small>{" "}
        <b data-state={utilizationState(utilization)}>{outcome ? formatUtilization(utilization) : missing}</b>
        <VisuallyHidden> utilization</VisuallyHidden>
      </span>
    </>
  );
}
