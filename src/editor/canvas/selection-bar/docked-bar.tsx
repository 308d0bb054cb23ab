import { type ReactNode, Suspense, useRef } from "react";
import { createPortal } from "react-dom";
import { catalog } from "#library/catalog.ts";
import type { MetricNameOf } from "#src/analysis/metrics/definitions/explain-metric.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { findById } from "#src/core/util/collections.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { Toolbar } from "#src/editor/widgets/toolbar.tsx";
import { isContainerKind } from "../canvas-store.ts";
import styles from "./selection-bar.module.css";

const MetricValue = lazyComponent(
  async () => (await import("#src/editor/shared/components/node-metric-value.tsx")).NodeMetricValue,
  () => "–",
);

/** The metrics in a component's summary, each with its label. */
const nodeSummaryMetrics: readonly (readonly [MetricNameOf<"node">, string])[] = [
  ["utilization", "Utilization"],
  ["demandPerSecond", "Demand"],
  ["residenceMs.p99", "Local p99"],
  ["monthlyCost", "Monthly cost"],
];

/** Swiping up by this many pixels opens the settings sheet. */
const swipeThreshold = 24;

interface DockedBarProps {
  readonly label: string;
  /** Null unless one node is selected. */
  readonly node: DesignNode | null;
  readonly children: ReactNode;
}

/** Phone toolbar for the selection, docked above the component palette. */
export function DockedBar({ label, node, children }: DockedBarProps): ReactNode {
  const isReadOnly = useIsReadOnly();
  const slot = document.querySelector("[data-slot=selection]");
  const isComponent = node !== null && node.shape === undefined && !isContainerKind(node.kind);
  if (slot === null || (isReadOnly && !isComponent)) return null;
  return createPortal(
    // A tap must take the focus, which commits a name that's being typed.
    <Toolbar aria-label={label} className={styles["docked"]} data-read-only={isReadOnly} onMouseDown={undefined}>
      {isComponent ? <NodeSummary node={node} /> : null}
      {children}
    </Toolbar>,
    slot,
  );
}

function NodeSummary({ node }: { readonly node: DesignNode }): ReactNode {
  const hasMetrics = useSession(shouldShowMetrics);
  const session = useSessionCommands();
  const openSettings = () => showSettings(session, "nodes", node.id);
  const startY = useRef(0);
  const name = recordName(node);
  const typeTitle = catalog.get(node.kind)?.title ?? "";
  return (
    <>
      <button
        type="button"
        className={styles["name"]}
        aria-label={`Settings for ${name}, ${typeTitle}`}
        onClick={openSettings}
        onPointerDown={({ clientY }) => {
          startY.current = clientY;
        }}
        onPointerUp={({ clientY }) => {
          if (startY.current - clientY > swipeThreshold) openSettings();
        }}
      >
        <ComponentTile kind={node.kind} node={node} size={32} />
        <span>
          <strong>{name}</strong>
          <small>{typeTitle}</small>
        </span>
      </button>
      {hasMetrics ? <NodeMetrics node={node} /> : null}
    </>
  );
}

function NodeMetrics({ node }: { readonly node: DesignNode }): ReactNode {
  const nodeMetrics = useSession((state) => findById(state.report?.nodes, node.id));
  return (
    <dl className={styles["metrics"]}>
      {nodeSummaryMetrics.map(([metric, label]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>
            <Suspense fallback="–">
              <MetricValue metric={metric} row={nodeMetrics} node={node} />
            </Suspense>
          </dd>
        </div>
      ))}
    </dl>
  );
}
