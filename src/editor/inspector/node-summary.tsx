import { useState } from "react";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { descendantsOf } from "#src/core/design/queries.ts";
import { openRisks } from "#src/core/findings/open-risks.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";
import { NodeMetricValue, nodeSummaryMetrics } from "#src/editor/shared/node-metric-value.tsx";
import { plainKind } from "#src/editor/shared/node-suggestions.ts";
import { useKindMenu } from "#src/editor/shared/use-kind-menu.ts";
import { showFindingsOf } from "#src/editor/ui-store/pane-slices.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Menu } from "#src/editor/widgets/menu.tsx";
import { SourceRate } from "./client-request-rate.tsx";
import { InspectorLink } from "./inspector-link.tsx";
import styles from "./inspector-pane.module.css";
import { InspectorSummary } from "./inspector-summary.tsx";
import { InstancesField } from "./instances-field.tsx";
import { KindPageDialog } from "./kind-page-dialog.tsx";
import { WhatIfStateControl } from "./what-if-state-control.tsx";

interface NodeInspectorSummaryProps {
  readonly design: Design;
  readonly node: DesignNode;
  readonly kind: ComponentKind;
}

/** Summarizes the selected component or group at the top of the inspector. */
export function NodeInspectorSummary({ design, node, kind }: NodeInspectorSummaryProps) {
  const session = useSessionCommands();
  const [isPageOpen, setPageOpen] = useState(false);
  const report = useSession((state) => state.report);
  const row = report?.nodes.find(({ id }) => id === node.id);
  const Icon = kindIcons.get(node.kind);
  const riskCount = openRisks(report?.risks ?? []).filter(({ nodes }) => nodes.includes(node.id)).length;
  return (
    <>
      <InspectorSummary
        icon={Icon === undefined ? null : <Icon size={22} />}
        name={nodeName(design, node.id)}
        kind={node.guessed?.["kind"] === "position" ? `${kind.title} (guessed)` : kind.title}
        metrics={nodeSummaryMetrics.map(([metric, label]) => ({
          label,
          value: (
            <NodeMetricValue
              metric={metric}
              row={withReplicaLoads(report?.nodes ?? []).find(({ id }) => id === node.id)}
              node={node}
            />
          ),
        }))}
        rows={[
          primaryRow(design, node, kind, row),
          {
            title: "What-if",
            control:
              kind.role === "source" ? (
                <span className={styles["quiet"]}>Traffic sources can't fail</span>
              ) : (
                <WhatIfStateControl
                  targets={[node.id]}
                  choices={kind.isContainer ? ["down"] : ["down", "slow", "errors"]}
                />
              ),
          },
        ]}
        links={
          <>
            <InspectorLink to="settings">Settings</InspectorLink>
            <InspectorLink disabled={riskCount === 0} onClick={() => showFindingsOf(session, node.id)}>
              {riskCount === 0 ? "No risks" : `Risks (${riskCount})`}
            </InspectorLink>
            <InspectorLink to="reason">Rationale</InspectorLink>
            <InspectorLink onClick={() => setPageOpen(true)}>How it's modeled</InspectorLink>
          </>
        }
      />
      <KindPageDialog kind={kind} open={isPageOpen} onClose={() => setPageOpen(false)} />
    </>
  );
}

function KindMenuButton({ design, node }: Omit<NodeInspectorSummaryProps, "kind">) {
  return <Menu trigger={<Button size="small">Choose type</Button>} items={useKindMenu(design, node)} />;
}

/** Returns the row that users edit most: the instance count, a client's traffic, or a group's contents. */
function primaryRow(design: Design, node: DesignNode, kind: ComponentKind, row: NodeReport | undefined) {
  if (kind.isContainer) {
    const count = descendantsOf(design, node.id).length;
    const text = count === 0 ? "Empty" : count === 1 ? "1 component" : `${count} components`;
    return { title: "Contents", control: <span>{text}</span> };
  }
  if (kind.role === "source") return { title: "Traffic", control: <SourceRate design={design} node={node} /> };
  if (kind.id === plainKind) return { title: "Type", control: <KindMenuButton design={design} node={node} /> };
  return { title: "Instances", control: <InstancesField node={node} row={row} /> };
}
