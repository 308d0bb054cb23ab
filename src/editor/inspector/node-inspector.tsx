import type { JSX } from "react";
import { catalog } from "#library/catalog.ts";
import { designFactsOf } from "#src/core/appearance/card-facts.ts";
import { canCalibrate } from "#src/core/calibration/targets.ts";
import { withGuessedMachines } from "#src/core/compile/guess-machines.ts";
import { sizedFor } from "#src/core/compile/sizing-load.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { factRule } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatSetting } from "#src/core/metrics/text/format-setting.ts";
import { formatCount, formatRateOf } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { simulateOutage } from "#src/editor/shared/simulate.ts";
import { useAction, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { AllSettings } from "./all-settings.tsx";
import { AnalysisErrors } from "./analysis-errors.tsx";
import { DataModelGroups } from "./data-model-groups.tsx";
import styles from "./inspector.module.css";
import { InspectorFrame } from "./inspector-frame.tsx";
import { MeasurementsGroup } from "./measurements-group.tsx";
import { NodeConnections } from "./node-connections.tsx";
import type { NodeProps } from "./node-identity.tsx";
import { NodeIdentity, NodeRationale } from "./node-identity.tsx";
import { NodeInputs } from "./node-inputs.tsx";
import { NodeMetricsGroup } from "./node-metrics-group.tsx";
import { NodeRisks } from "./node-risks.tsx";
import { NodeTargets } from "./node-targets.tsx";
import { NodeBill, NodeResources } from "./node-usage.tsx";
import { nodeSettingsForm } from "./settings-form.ts";
import { TraitsGroup } from "./traits-group.tsx";
import { useMainSettings } from "./use-main-settings.ts";

/** Shows a component's main inputs, the utilization, cost, and worst risk that follow from them, and then the rest. */
export function NodeInspector({ design, node, kind }: NodeProps): JSX.Element {
  const session = useSessionCommands();
  const load = useSession((state) => state.load);
  const analyzed = withGuessedMachines(sizedFor(design, load), catalog).nodes.get(node.id) ?? node;
  const [names, onFocusChange] = useMainSettings(kind, analyzed.settings);
  const report = useSession((state) => state.report);
  const form = { ...nodeSettingsForm(session, analyzed, kind, { design, report }), onFocusChange };
  const name = nodeName(design, node.id);
  return (
    <InspectorFrame
      tile={<ComponentTile kind={node.kind} node={node} size={34} />}
      title={name}
      subtitle={<Subtitle design={design} node={node} kind={kind} />}
      onSimulateOutage={kind.role === "source" ? undefined : () => simulateOutage(session, node.id)}
    >
      <AnalysisErrors design={design} id={node.id} />
      <FactValues id={node.id} kind={kind} />
      <NodeInputs design={design} node={analyzed} kind={kind} form={form} names={names} />
      <NodeTargets design={design} node={node} />
      <NodeResources id={node.id} />
      <NodeBill id={node.id} name={name} />
      <NodeRisks id={node.id} />
      <div className={styles["actions"]}>
        <QuestionButton id="what-if-it-fails" />
        {kind.isContainer ? null : <QuestionButton id="compare-with" />}
      </div>
      <AllSettings node={node} form={form} shown={names} hasCost={!kind.isContainer} />
      {kind.isContainer && typeof node.settings?.["cores"] !== "number" ? null : (
        <NodeMetricsGroup design={design} node={node} />
      )}
      {canCalibrate(kind) && (
        <MeasurementsGroup target={{ type: "component", id: node.id }} measurements={node.measurements} />
      )}
      <NodeConnections design={design} node={node} />
      <TraitsGroup design={design} owner={node} />
      <DataModelGroups design={design} node={node} />
      <NodeRationale design={design} node={node} kind={kind} />
      <NodeIdentity design={design} node={node} kind={kind} />
    </InspectorFrame>
  );
}

/** Lists the values that an interview's metrics use in place of the inputs. */
function FactValues({ id, kind }: { readonly id: string; readonly kind: ComponentKind }): JSX.Element | null {
  const node = useSession(({ sizedDesign }) => sizedDesign?.nodes.get(id));
  const values = kind.form
    .filter(({ name }) => node?.guessed?.[name] === factRule)
    .map(({ name, title, unit }) => `${title}: ${formatSetting(node?.settings?.[name], unit)}.`);
  if (values.length === 0) return null;
  return <p className={styles["notice"]}>The question's facts override these settings. {values.join(" ")}</p>;
}

function QuestionButton({ id }: { readonly id: string }): JSX.Element | null {
  const found = useAction(id);
  if (found === null || found.disabledReason !== null) return null;
  return (
    <Button size="small" onClick={found.action.run}>
      {found.action.name}
    </Button>
  );
}

/** Returns "200 req/s of 500 max", or the type if the component has no traffic or no limit. */
function Subtitle({ design, node, kind }: NodeProps): string {
  const metrics = useSession(({ nodeMetrics }) => nodeMetrics.get(node.id));
  if (node.guessed?.["kind"] === "position") return `${kind.title} (guessed)`;
  if (!metrics?.demandPerSecond || !metrics.demandUtilization || metrics.blockedBy !== undefined) return kind.title;
  const rate = formatRateOf(metrics.demandPerSecond, designFactsOf(design, catalog, node.id).rateNoun);
  return `${rate} of ${formatCount(roundToDigits(metrics.demandPerSecond / metrics.demandUtilization, 3))} max`;
}
