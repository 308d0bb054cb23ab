import { type NodeProps, NodeResizer } from "@xyflow/react";
import { memo } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { hasMetricText } from "#src/core/appearance/card-layout.ts";
import { isGroup } from "#src/core/appearance/is-group.ts";
import { resizeAndAdopt } from "#src/core/design/commands/update-containment.ts";
import { roundPoint } from "#src/core/design/geometry/box.ts";
import { fitTitleSize, titleSizes } from "#src/core/design/geometry/container-title.ts";
import { ancestorsOf, descendantsOf } from "#src/core/design/queries.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useHasFocusView } from "#src/editor/shared/active-focus.ts";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";
import { useWorstSeverity } from "#src/editor/shared/risks/use-risks.ts";
import { useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { gridStep } from "../alignment.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { textLevelOf } from "../detail-levels.ts";
import { EdgeAnchor } from "../edge-anchor.tsx";
import styles from "../nodes/node.module.css";
import { RiskIcon } from "../nodes/risk-icon.tsx";
import { type DesignFlowNode, descriptionId } from "../react-flow-nodes.ts";
import { NameEditor } from "../text/name-editor.tsx";
import { describeContainerForScreenReader } from "../text/screen-reader-text.ts";
import { requestToggle } from "./group-actions.ts";
import { ToggleButton } from "./toggle-button.tsx";

const tints = { 1: styles["wash1"], 2: styles["wash2"], 3: undefined } as const;

export const ContainerNode = memo(function ContainerNode({ data, selected, width, height }: NodeProps<DesignFlowNode>) {
  const { canvas, session } = useCanvasTools();
  const { record } = data;
  const { id } = record;
  const descendantCount = useSession((state) => descendantsOf(state.design, id).length);
  const hasMetrics = useSession(shouldShowMetrics);
  const worstSeverity = useWorstSeverity(id);
  const screenSize = useCanvas((state) => state.size);
  const isFar = screenSize === "far";
  const level = textLevelOf(screenSize);
  const severity = hasMetrics ? worstSeverity : null;
  const isTarget = useCanvas((state) => state.dropTarget === id);
  const titleShift = useCanvas((state) => state.titleShifts.get(id) ?? 0);
  const isRenaming = useCanvas((state) => state.renaming === id);
  const isReadOnly = useIsReadOnly();
  const isFocusView = useHasFocusView();
  const kind = catalog.get(record.kind);
  const name = record.name ?? kind?.title ?? id;
  const Icon = kindIcons.get(record.kind);
  const hasNoTitle = isGroup(record);
  const isOpen = useSession(
    ({ design, selectedNodes }) =>
      hasNoTitle && [...selectedNodes].some((other) => ancestorsOf(design, other).includes(id)),
  );
  // The rename field stays legible at any zoom.
  const editorSize = useCanvas((state) => (isRenaming ? 12 * state.unitsPerPixel : 0));
  const fontSize = Math.max(editorSize, fitTitleSize(width ?? 0, name, titleSizes[level]));
  const toggleInset = hasMetricText(level) || descendantCount === 0 ? 0 : 16;
  const className = classNames(
    styles["container"],
    !hasMetricText(level) && styles["thickBorder"],
    hasNoTitle && styles["group"],
    isOpen && styles["openGroup"],
    tints[kind?.wash ?? 3],
    selected && styles["containerSelected"],
    isTarget && styles["containerTarget"],
  );
  return (
    <>
      <div className={className}>
        <span id={descriptionId(id)} hidden>
          {describeContainerForScreenReader(record, descendantCount, severity)}
        </span>
        <EdgeAnchor className={styles["anchor"]} />
        <svg className={styles["rim"]} aria-hidden="true">
          <rect x={4} y={4} width={width ?? 0} height={height ?? 0} rx={16} />
        </svg>
        <div
          className={classNames(styles["title"], !hasMetricText(level) && styles["largeTitle"])}
          style={{ fontSize, left: titleShift, maxWidth: `calc(100% - ${titleShift + toggleInset}px + 2px)` }}
        >
          {Icon === undefined || hasNoTitle ? null : <Icon />}
          {isRenaming ? (
            <NameEditor id={id} name={name} className={styles["nameEditor"]} />
          ) : hasNoTitle && !selected ? null : (
            <span className={styles["titleText"]} data-group-title title={hasMetricText(level) ? undefined : name}>
              {name}
            </span>
          )}
          {severity === null || !hasMetricText(level) ? null : <RiskIcon id={id} severity={severity} />}
        </div>
        {isFar || isFocusView || descendantCount === 0 || (hasNoTitle && !selected) ? null : (
          <ToggleButton id={id} isCollapsed={false} onToggle={() => requestToggle(session, [id], true)} />
        )}
      </div>
      {selected && !isFar && !isReadOnly && !isFocusView ? (
        <NodeResizer
          minWidth={120}
          minHeight={80}
          handleClassName={styles["resizeHandle"] ?? ""}
          lineClassName={styles["resizeLine"] ?? ""}
          onResizeEnd={(_event, bounds) => {
            const snapped = (value: number) => Math.round(value / gridStep) * gridStep;
            const size = { width: snapped(bounds.width), height: snapped(bounds.height) };
            const position = roundPoint(bounds);
            const isMoved = position.x !== record.position?.x || position.y !== record.position?.y;
            const geometry = isMoved ? { id, size, position } : { id, size };
            session.runOrNotify(`Resize ${name}`, resizeAndAdopt, { ...geometry, kinds: kindDirectory });
            canvas.sync();
          }}
        />
      ) : null}
    </>
  );
});
