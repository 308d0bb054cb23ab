import type { JSX } from "react";
import { catalog } from "#library/catalog.ts";
import { productOfPreset, unnamedProductOf } from "#src/core/appearance/products-of.ts";
import { canCalibrate } from "#src/core/calibration/targets.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { productName } from "#src/core/component-api/product-name.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { presetOf } from "#src/core/metrics/definitions/matching-preset.ts";
import { isShardable } from "#src/core/metrics/shard-diagram-layout.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { simulateOutage } from "#src/editor/shared/simulate.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { AnalysisErrors } from "./analysis-errors.tsx";
import { DataModelGroups } from "./data-model-groups.tsx";
import { DatabaseSettings, databaseSettingNames } from "./database-settings.tsx";
import { InspectorFrame } from "./inspector-frame.tsx";
import { KeySettings } from "./key-settings.tsx";
import { MeasurementsGroup } from "./measurements-group.tsx";
import { NodeConnections } from "./node-connections.tsx";
import { NodeCost } from "./node-cost.tsx";
import { NodeIdentity, NodeRationale } from "./node-identity.tsx";
import { NodeMetricsGroup } from "./node-metrics-group.tsx";
import { NodeRisks } from "./node-risks.tsx";
import { NodeTargets } from "./node-targets.tsx";
import { groupSettings, keySettingsOf } from "./setting-groups.ts";
import { nodeSettingsForm } from "./settings-form.ts";
import { SettingsGroup } from "./settings-group.tsx";
import { TraitsGroup } from "./traits-group.tsx";

interface NodeInspectorProps {
  readonly design: Design;
  readonly node: DesignNode;
}

/** Shows a component's worst risk, the settings that matter most for its type, and everything else folded. */
export function NodeInspector({ design, node }: NodeInspectorProps): JSX.Element | null {
  const session = useSessionCommands();
  const kind = catalog.get(node.kind);
  if (kind === undefined) return null;
  const form = nodeSettingsForm(session, node, kind);
  const isDatabase = isShardable(kind);
  const keySettings = isDatabase ? databaseSettingNames : keySettingsOf(kind);
  const groups = groupSettings(kind.form, keySettings, (group) =>
    isDatabase && (group === "Replication" || group === "Shards and replicas") ? "Consistency" : group,
  );
  const capacityFields = groups.get("Capacity");
  const capacity = keySettings.includes("capacityPerSecond") ? undefined : kind.serving(form.values)?.capacityPerSecond;
  return (
    <InspectorFrame
      tile={<ComponentTile kind={node.kind} node={node} size={34} />}
      title={nodeName(design, node.id)}
      subtitle={describeProduct(node, kind)}
      onSimulateOutage={kind.role === "source" ? undefined : () => simulateOutage(session, node.id)}
    >
      <AnalysisErrors design={design} id={node.id} />
      <NodeRisks id={node.id} />
      {isDatabase ? (
        <DatabaseSettings design={design} node={node} kind={kind} form={form} />
      ) : (
        <KeySettings design={design} node={node} kind={kind} form={form} names={keySettings} />
      )}
      <NodeTargets design={design} node={node} />
      {capacityFields === undefined ? null : (
        <SettingsGroup
          form={form}
          title="Capacity"
          fields={capacityFields}
          summary={
            capacity === undefined ? undefined : `${formatRateOf(capacity)} per ${isDatabase ? "node" : "instance"}`
          }
        />
      )}
      {kind.isContainer && typeof node.settings?.["cores"] !== "number" ? null : (
        <NodeMetricsGroup design={design} node={node} />
      )}
      {canCalibrate(kind) && (
        <MeasurementsGroup target={{ type: "component", id: node.id }} measurements={node.measurements} />
      )}
      {kind.isContainer ? null : <NodeCost node={node} form={form} fields={groups.get("Cost") ?? []} />}
      <NodeConnections design={design} node={node} />
      {[...groups]
        .filter(([title]) => title !== "Capacity" && title !== "Cost")
        .map(([title, fields]) => (
          <SettingsGroup key={title} form={form} title={title} fields={fields} />
        ))}
      <TraitsGroup design={design} owner={node} />
      <DataModelGroups design={design} node={node} />
      <NodeRationale design={design} node={node} kind={kind} />
      <NodeIdentity design={design} node={node} kind={kind} />
    </InspectorFrame>
  );
}

/** Names the preset that the settings match, or else the product, or else the type. */
function describeProduct(node: DesignNode, kind: ComponentKind): string {
  if (node.guessed?.["kind"] === "position") return `${kind.title} (guessed)`;
  const product = unnamedProductOf(node, kind);
  const preset = presetOf(node, kind);
  if (preset === null || preset.title === node.name) return product ?? kind.title;
  if (product !== undefined) return productOfPreset(preset.title, kind) === product ? preset.title : product;
  // One setting can match a preset by coincidence.
  const isCertain = Object.keys(preset.settings).length > 1 || node.name?.includes(productName(preset.title));
  return isCertain ? preset.title : kind.title;
}
