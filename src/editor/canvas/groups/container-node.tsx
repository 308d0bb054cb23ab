import type { NodeProps } from "@xyflow/react";
import { type CSSProperties, memo } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { hasMetricText } from "#src/analysis/appearance/card-layout.ts";
import { isHiddenGroup } from "#src/analysis/appearance/is-group.ts";
import {
  containerAppearance,
  hasInnerContainer,
  outlinedContainerOf,
} from "#src/analysis/appearance/marks/box-marks.ts";
import { canvasPalette } from "#src/analysis/appearance/palette.ts";
import { providerStyleOf } from "#src/analysis/appearance/provider-style.ts";
import { fitTitleSize, layoutTitle, titleSizes, titleTextOf } from "#src/core/design/geometry/container-title.ts";
import { ancestorsOf, descendantsOf } from "#src/core/design/queries.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { BareLogo } from "#src/editor/shared/components/component-tile.tsx";
import { useLogoUrl } from "#src/editor/shared/components/use-logo.ts";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";
import { useWorstSeverity } from "#src/editor/shared/risks/use-risks.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { textLevelOf } from "../detail-levels.ts";
import { EdgeAnchor } from "../edge-anchor.tsx";
import { Marks } from "../marks.tsx";
import styles from "../nodes/node.module.css";
import { Resizer } from "../nodes/resizer.tsx";
import { RiskIcon } from "../nodes/risk-icon.tsx";
import { type DesignFlowNode, descriptionId } from "../react-flow-nodes.ts";
import { NameEditor } from "../text/name-editor.tsx";
import { describeContainerForScreenReader } from "../text/screen-reader-text.ts";
import { requestToggle } from "./group-actions.ts";
import { OutlinedBody } from "./outlined-body.tsx";
import { ToggleButton } from "./toggle-button.tsx";

/** The line height of `.title`. */
const rowHeight = 18;

export const ContainerNode = memo(function ContainerNode({
  data,
  selected,
  width = 0,
  height = 0,
}: NodeProps<DesignFlowNode>) {
  const { session } = useCanvasTools();
  const { record } = data;
  const { id } = record;
  const descendantCount = useSession((state) => descendantsOf(visibleSubset(state.diagram), id).length);
  const hasMetrics = useSession(shouldShowMetrics);
  const worstSeverity = useWorstSeverity(id);
  const screenSize = useCanvas((state) => state.size);
  const isFar = screenSize === "far";
  const level = textLevelOf(screenSize);
  const severity = hasMetrics ? worstSeverity : null;
  const isTarget = useCanvas(({ dropTarget, connection }) => dropTarget === id || connection?.hoveredNodeId === id);
  const titleShift = useCanvas((state) => state.titleShifts.get(id) ?? 0);
  const isRenaming = useCanvas((state) => state.renaming === id);
  const providerStyle = useSession(({ diagram }) => providerStyleOf(diagram, record));
  const hasColor = (record.highlight ?? providerStyle) !== undefined;
  const isOuter = useSession(
    ({ diagram }) => hasColor && hasInnerContainer(visibleSubset(diagram), id, kindDirectory.isContainer),
  );
  // A 1 px border fades away when zoomed out.
  const lineWidth = hasMetricText(level) ? 1 : 2;
  const context = {
    box: { x: 0, y: 0, width, height },
    kind: catalog.get(record.kind),
    isOuter,
    lineWidth,
    providerStyle,
  };
  const { body, name, ink, isBold, hasIcon } = containerAppearance(record, context, canvasPalette);
  const logoUrl = useLogoUrl(record, context.kind);
  const Icon = kindIcons.get(record.kind);
  const hasNoTitle = isHiddenGroup(record);
  const outlined = outlinedContainerOf(record);
  const isOpen = useSession(
    ({ design, selectedNodes }) =>
      hasNoTitle && [...selectedNodes].some((other) => ancestorsOf(design, other).includes(id)),
  );
  // The rename field stays legible at any zoom.
  const editorSize = useCanvas((state) => (isRenaming ? 12 * state.unitsPerPixel : 0));
  const fontSize = Math.max(editorSize, fitTitleSize(width, name, titleSizes[level]));
  const title = layoutTitle(width, titleTextOf(name, record.description), fontSize);
  // Several lines extend above and below the row's one line.
  const titleStyle: CSSProperties =
    title.lines.length === 1
      ? { fontSize: title.fontSize }
      : {
          fontSize: title.fontSize,
          lineHeight: `${title.lineHeight}px`,
          marginBlock: (rowHeight - title.lines.length * title.lineHeight) / 2,
        };
  const toggleInset = hasMetricText(level) || descendantCount === 0 ? 0 : 16;
  const className = classNames(
    styles["container"],
    isOpen && styles["openGroup"],
    selected && styles["containerSelected"],
    isTarget && styles["containerTarget"],
  );
  return (
    <>
      <div className={className} style={{ "--title-ink": ink } as CSSProperties}>
        <span id={descriptionId(id)} hidden>
          {describeContainerForScreenReader(record, descendantCount, severity)}
        </span>
        <EdgeAnchor />
        <svg className={styles["body"]} aria-hidden="true">
          {hasNoTitle || outlined ? null : <Marks marks={[body]} />}
          {outlined && <OutlinedBody {...outlined} box={context.box} logoUrl={logoUrl} isRenaming={isRenaming} />}
          <rect className={styles["rim"]} width={width} height={height} rx={outlined ? 0 : 16} />
        </svg>
        {outlined && <RiskIcon id={id} severity={severity} className={styles["cornerRisk"]} />}
        {outlined && !isRenaming ? null : (
          <div
            className={classNames(
              styles["title"],
              isBold && styles["coloredTitle"],
              !hasMetricText(level) && styles["largeTitle"],
            )}
            style={{ fontSize, left: titleShift, maxWidth: `calc(100% - ${titleShift + toggleInset}px)` }}
          >
            {logoUrl === null ? Icon && hasIcon && <Icon /> : <BareLogo url={logoUrl} className={styles["logo"]} />}
            {isRenaming ? (
              <NameEditor id={id} name={name} className={styles["nameEditor"]} />
            ) : hasNoTitle && !selected ? null : (
              <span
                className={styles["titleText"]}
                style={titleStyle}
                data-group-title
                title={hasMetricText(level) ? undefined : name}
              >
                {title.lines.join("\n")}
              </span>
            )}
            {severity === null || !hasMetricText(level) ? null : <RiskIcon id={id} severity={severity} />}
          </div>
        )}
        {isFar || descendantCount === 0 || ((hasNoTitle || outlined) && !selected) ? null : (
          <ToggleButton id={id} isCollapsed={false} onToggle={() => requestToggle(session, [id], true)} />
        )}
      </div>
      {selected && !isFar && <Resizer record={record} />}
    </>
  );
});
