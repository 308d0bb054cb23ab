import { Minus, Plus, Wrench } from "lucide-react";
import { useMemo } from "react";
import { useStore } from "zustand";
import { catalog } from "#library/catalog.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { onCallMetricDisplays } from "#src/features/interview/model/on-call/metric-readings.ts";
import {
  type OnCallAction,
  type OnCallView,
  onCallMetrics,
} from "#src/features/interview/model/on-call/on-call-types.ts";
import { targetName } from "#src/features/interview/model/on-call/target-name.ts";
import type { OnCall } from "#src/features/interview/state/on-call.ts";
import styles from "./on-call.module.css";

/** Shows the metric checks and mitigations for the component or connection selected here or on the canvas. */
export function OnCallActions({ onCall, view }: { readonly onCall: OnCall; readonly view: OnCallView }) {
  const session = useSessionCommands();
  const design = useDesign();
  const selected = useSession(({ selectedNodes, selectedEdges }) => [...selectedNodes, ...selectedEdges][0]);
  const isBusy = useStore(onCall.store, ({ pendingAction }) => pendingAction !== null);
  const options = useMemo(() => {
    const nodes = [...design.nodes.values()].filter(({ kind }) => catalog.get(kind)?.role !== "source");
    const edges = [...design.edges.values()].filter(({ drawnOnly }) => drawnOnly !== true);
    return [...nodes, ...edges].map(({ id }) => ({ value: id, label: targetName(design, id) }));
  }, [design]);
  const target = options.find(({ value }) => value === selected)?.value ?? "";
  const kind = kindOfNode(design, catalog, target);
  const isComponent = kind !== undefined && !kind.isContainer;
  const isOutOfService = view.disabledIds.includes(target);
  const { admittedTenths: tenths } = view;
  // Use `aria-disabled`, because a disabled button loses focus.
  const actionProps = (action: OnCallAction, isEnabled: boolean) => ({
    "aria-disabled": !isEnabled || isBusy,
    onClick: () => isEnabled && !isBusy && onCall.perform(action),
  });
  return (
    <section className={styles["moves"]} aria-label="Actions">
      <SelectField
        label="Component or connection"
        value={target}
        options={[{ value: "", label: "None selected" }, ...options]}
        onChange={(id) => (design.edges.has(id) ? session.select([], [id]) : session.select([id], []))}
      />
      <fieldset>
        <legend>Check a metric (30 s each)</legend>
        {onCallMetrics.map((metric) => (
          <Button key={metric} size="small" {...actionProps({ type: "look", nodeId: target, metric }, isComponent)}>
            {onCallMetricDisplays[metric].title}
          </Button>
        ))}
      </fieldset>
      <fieldset>
        <legend>Mitigate (a repair takes 1 min)</legend>
        <Button size="small" icon={<Wrench />} {...actionProps({ type: "repair", target }, target !== "")}>
          Repair
        </Button>
        <Button
          size="small"
          {...actionProps({ type: isOutOfService ? "put-back" : "take-out", target }, kind !== undefined)}
        >
          {isOutOfService ? "Return to service" : "Take out of service"}
        </Button>
      </fieldset>
      <fieldset>
        <legend>Admitted traffic (shedding load buys time but rejects users)</legend>
        <IconButton
          size="small"
          label="Admit less traffic"
          icon={<Minus />}
          {...actionProps({ type: "let-in", tenths: tenths - 1 }, tenths > 1)}
        />
        <output aria-label="Admitted traffic">{formatPercent(tenths / 10)}</output>
        <IconButton
          size="small"
          label="Admit more traffic"
          icon={<Plus />}
          {...actionProps({ type: "let-in", tenths: tenths + 1 }, tenths < 10)}
        />
      </fieldset>
    </section>
  );
}
