import { type FormEvent, type ReactElement, useLayoutEffect, useRef, useState } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import type { SequenceRow } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { journeyCallsOf } from "#src/analysis/compile/journey-calls.ts";
import { addCall, updateCall } from "#src/analysis/editing/journeys/call-commands.ts";
import { edgesBehind, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { nodeName, recordName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { formatFieldAmount, parseAmount } from "#src/core/util/amounts/parse-amount.ts";
import { hasKeys, unique } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { succeed } from "#src/core/util/result.ts";
import { useDiagram } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { CommandPalette, type PaletteCommand } from "#src/editor/widgets/command-palette.tsx";
import { Field } from "#src/editor/widgets/fields/field.tsx";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { rankCommands } from "#src/editor/widgets/rank-commands.ts";
import { isEnterOrEscape } from "#src/editor/widgets/shortcuts.ts";
import { parseTextSyntax, quotedIfNeeded } from "#src/io/text-syntax/parse-text-syntax.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";
import { isContainerKind } from "../canvas-store.ts";
import { commandFor } from "../insert/target-picker.tsx";
import { callsOf, forEachOf, indexesOf, type RouteEdit } from "./row-commands.ts";
import styles from "./sequence.module.css";
import { callName, type SequenceEditor } from "./use-sequence-editor.ts";

interface CallProps {
  readonly editor: SequenceEditor;
  readonly row: SequenceRow;
}

function setFields(row: SequenceRow, fields: Parameters<typeof updateCall>[1]["fields"]): RouteEdit {
  return forEachOf(
    updateCall,
    callsOf(row).map((call) => ({ ...call, fields })),
  );
}

const labelInputWidth = 200;

export function LabelInput({ editor: { layout, edit, setPopup }, row }: CallProps): ReactElement {
  const input = useRef<HTMLInputElement>(null);
  useLayoutEffect(() => {
    input.current?.focus();
    input.current?.select();
  }, []);
  const { x, y } = row.labelBlock.box;
  return (
    <input
      ref={input}
      className={styles["labelInput"]}
      style={{ left: Math.min(x - 7, layout.latencyX - labelInputWidth), top: y - 6, width: labelInputWidth }}
      aria-label="Call label"
      autoComplete="off"
      maxLength={limits.labelLength}
      defaultValue={row.label}
      onKeyDown={(event) => {
        if (!isEnterOrEscape(event)) return;
        event.preventDefault();
        if (event.key === "Escape") event.currentTarget.value = row.label;
        event.currentTarget.blur();
      }}
      onBlur={({ currentTarget }) => {
        const label = currentTarget.value.trim();
        if (label !== row.label)
          edit(label === "" ? "Clear call label" : `Label call “${label}”`, setFields(row, { label }));
        setPopup(null);
      }}
    />
  );
}

const operations = labeledOptions({ "": "Same as the incoming request", read: "Read", write: "Write" });

export function CallOptions({ editor: { design, journeyId, edit, setPopup }, row }: CallProps): ReactElement {
  const { caller, callIndex, target } = row.call;
  const calls = journeyCallsOf(design, catalog, journeyId, caller);
  const call = calls[callIndex ?? -1];
  const cacheIds = unique([caller, ...calls.flatMap(({ edge }) => design.edges.get(edge)?.target ?? [])]).filter(
    (id) =>
      kindOfNode(design, catalog, id)?.role === "cache" &&
      (id !== target || calls.slice(0, callIndex ?? 0).some(({ edge }) => edge === call?.edge)),
  );
  const conditions = [
    { label: "Automatic", condition: null, of: null },
    { label: "Always", condition: "always" as const, of: null },
    ...(call?.condition === "read" || call?.condition === "write"
      ? [{ label: `On ${call.condition}s`, condition: call.condition, of: null }]
      : []),
    ...[...(cacheIds.length > 0 ? [null] : []), ...(cacheIds.length > 1 ? cacheIds : [])].flatMap((of) =>
      (["miss", "hit"] as const).map((condition) => ({
        label: `On ${of === null ? "cache" : nodeName(design, of)} ${condition}`,
        condition,
        of,
      })),
    ),
  ].map((option, index) => ({ ...option, value: `${index}` }));
  const { calls: mean = 1 } = call ?? {};
  const [initial] = useState({
    count: mean < 1 ? `${formatFieldAmount(100 * mean)}%` : formatFieldAmount(mean),
    operation: call?.operation ?? ("" as const),
    condition:
      conditions.findLast(({ condition, of }) => condition === call?.condition && (of === null || of === call.of))
        ?.value ?? "0",
  });
  const [form, setForm] = useState(initial);
  const [error, setError] = useState<string>();

  function submit(event: FormEvent): void {
    event.preventDefault();
    const isPercentage = form.count.includes("%");
    const amount = parseAmount(form.count, isPercentage ? { unit: "%", max: 100 } : {});
    if (amount.kind !== "value" || amount.value <= 0) {
      setError("Enter a count above 0, such as 3, or a percentage up to 100%.");
      return;
    }
    const count = roundToDigits(amount.value / (isPercentage ? 100 : 1), 12);
    const { condition = null, of = null } = conditions[Number(form.condition)] ?? {};
    const fields = {
      ...(form.count !== initial.count && { calls: count === 1 ? null : count }),
      ...(form.operation !== initial.operation && { operation: form.operation || null }),
      ...(form.condition !== initial.condition && { condition, of }),
    };
    if (!hasKeys(fields) || edit(`Change ${callName(design, row)}`, setFields(row, fields))) setPopup(null);
  }

  return (
    <form className={styles["options"]} onSubmit={submit} onChange={() => setError(undefined)}>
      <Field label="Calls per request" hint="A count or a percentage, such as 3 or 20%." error={error}>
        {(ids) => (
          <input
            {...ids}
            autoComplete="off"
            value={form.count}
            onChange={(event) => setForm({ ...form, count: event.target.value })}
          />
        )}
      </Field>
      <SelectField
        label="Operation"
        value={form.operation}
        options={operations}
        onChange={(operation) => setForm({ ...form, operation })}
      />
      {conditions.length === 2 ? null : (
        <SelectField
          label="Condition"
          value={form.condition}
          options={conditions}
          onChange={(condition) => setForm({ ...form, condition })}
        />
      )}
      <Button type="submit" variant="primary" size="small">
        Apply
      </Button>
    </form>
  );
}

interface CallPickerProps {
  readonly editor: SequenceEditor;
  /** A component and its identical copies. */
  readonly callerIds: readonly string[];
  readonly after: SequenceRow | undefined;
  readonly onAdd: () => void;
}

export function CallPicker({
  editor: { design, journeyId, edit, setPopup },
  callerIds,
  after,
  onAdd,
}: CallPickerProps): ReactElement {
  const diagram = useDiagram();
  const [firstId = ""] = callerIds;
  const caller = nodeName(design, firstId);
  const positions = callerIds.map((callerId) => {
    const previous = after && indexesOf(after, callerId).at(-1);
    return {
      callerId,
      index: previous === undefined ? journeyCallsOf(design, catalog, journeyId, callerId).length : previous + 1,
    };
  });
  const toCommand = (node: DesignNode, create: RouteEdit = succeed): PaletteCommand => ({
    ...commandFor(node),
    onRun: () => {
      const add = forEachOf(
        addCall,
        positions.map((position) => ({ ...position, targetId: node.id })),
      );
      const command: RouteEdit = (current, args) => {
        const created = create(current, args);
        return created.ok ? add(created.value, args) : created;
      };
      if (edit(`Add call from ${caller} to ${recordName(node)}`, command, positions[0])) onAdd();
    },
  });
  const isCallable = ({ id, kind }: DesignNode): boolean =>
    !callerIds.includes(id) && !isContainerKind(kind) && catalog.get(kind)?.role !== "source";
  const offerToCreate = (name: string): readonly PaletteCommand[] => {
    // The arrow only places the component. `addCall` connects it for this journey alone.
    const { drawn } = planText(parseTextSyntax(`-> ${quotedIfNeeded(name)}`), {
      design: diagram,
      selected: new Set(callerIds),
    });
    const create: RouteEdit = (current) =>
      upsertRecords(current, { records: { ...drawn, edges: [] }, kinds: kindDirectory });
    return drawn.nodes
      .filter((node) => !design.nodes.has(node.id) && isCallable(node))
      .map((node) => toCommand(node, create));
  };
  const connected = new Set(edgesBehind(design, routableEdges(design, firstId)).map(({ edge }) => edge.target));
  const commands = [...design.nodes.values()].filter(isCallable).map((node) => toCommand(node));
  return (
    <CommandPalette
      label={`Add call from ${caller}`}
      placeholder={`${caller} calls…`}
      onClose={() => setPopup(null)}
      find={(query) => {
        const matches = rankCommands(commands, query);
        const groups = [
          { id: "connected", heading: "Connected", commands: matches.filter(({ id }) => connected.has(id)) },
          { id: "other", heading: "New connection", commands: matches.filter(({ id }) => !connected.has(id)) },
          { id: "new", heading: "New component", commands: query === "" ? [] : offerToCreate(query) },
        ];
        // Enter must pick a component whose whole name was typed.
        return groups[1]?.commands[0]?.label.toLowerCase() === query.toLowerCase() ? groups.toReversed() : groups;
      }}
    />
  );
}
