import { type ReactElement, useMemo } from "react";
import {
  type LinkIcon,
  type LinkTarget,
  linkIconMarks,
  linkIconsOf,
  linkTargetOf,
} from "#src/analysis/appearance/link-icons.ts";
import { canvasPalette } from "#src/analysis/appearance/palette.ts";
import type { Action } from "#src/editor/session/actions.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { slideControlsSlice } from "#src/editor/ui-store/handler-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDiagram, useRegisteredActions, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import { useCanvas } from "../canvas-context.ts";
import { Marks } from "../marks.tsx";
import { boxStyle, CanvasPortal } from "../portals.tsx";
import { linkDescriptionId } from "../react-flow-nodes.ts";
import styles from "./link-icons.module.css";
import { linkableItemOf } from "./linkable-item.ts";

/** A zoomed-out icon keeps its size on screen, up to this scale. Beyond it, the icon would cover its item. */
const maxScale = 2;

/** The icons that open links. They're a layer, so that items without a link do no work for them. */
export function LinkIcons(): ReactElement {
  const session = useSessionCommands();
  const diagram = useDiagram();
  const boxes = useCanvas((state) => state.boxes);
  const scale = useCanvas(({ unitsPerPixel }) => Math.min(unitsPerPixel, maxScale));
  const slideIds = useUi(presentationSlice, (presentation) => presentation?.visibleIds);
  useRegisteredActions(useMemo(() => [openLinkAction(session)], [session]));
  const icons = linkIconsOf(diagram, boxes, scale).filter(({ id }) => slideIds?.has(id) ?? true);
  return (
    <CanvasPortal>
      {icons.map((icon) => (
        <LinkButton key={icon.id} icon={icon} />
      ))}
    </CanvasPortal>
  );
}

function LinkButton({ icon }: { readonly icon: LinkIcon }): ReactElement {
  const session = useSessionCommands();
  const { id, box, target } = icon;
  const isSelected = useSession(({ selectedNodes }) => selectedNodes.size === 1 && selectedNodes.has(id));
  return (
    <div
      className={`${styles["link"]} nopan nokey`}
      style={boxStyle(box)}
      data-chip-of={id}
      data-selected={isSelected || undefined}
    >
      <span id={linkDescriptionId(id)} hidden>
        Link: {target.label} (Alt+Enter)
      </span>
      <Tooltip content={target.label}>
        <button type="button" tabIndex={-1} aria-label={target.label} onClick={() => openLink(session, target)}>
          <svg viewBox={`${box.x} ${box.y} ${box.width} ${box.height}`} aria-hidden="true">
            <Marks marks={linkIconMarks(icon, canvasPalette)} />
          </svg>
        </button>
      </Tooltip>
    </div>
  );
}

function openLinkAction(session: Session): Action {
  const selectedTarget = (state: SessionState): LinkTarget | null =>
    linkTargetOf(state.diagram, linkableItemOf(state)?.link);
  return {
    id: "open-link",
    name: "Open link",
    group: "view",
    shortcuts: ["Alt+Enter"],
    disabledReason: (state) => (selectedTarget(state) ? null : "Select an item that has a link."),
    run() {
      const target = selectedTarget(session.getState());
      if (target !== null) openLink(session, target);
    },
  };
}

function openLink(session: Session, target: LinkTarget): void {
  const slides = uiStore(session).get(slideControlsSlice);
  if ("url" in target) {
    // A new tab makes the browser leave full screen, which would otherwise end the presentation.
    slides?.leaveFullScreen();
    window.open(target.url, "_blank", "noopener,noreferrer");
    return;
  }
  session.select([], []);
  if (slides !== null) slides.showView(target.viewId);
  else session.openView(session.getDesign().views.get(target.viewId ?? ""));
}
