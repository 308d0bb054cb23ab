import type { Design } from "#src/core/design/document.ts";
import {
  type Box,
  type BoxesById,
  boxAround,
  centerOf,
  rightOf,
  translate,
  zeroPoint,
} from "#src/core/design/geometry/box.ts";
import { iconBoxOf } from "#src/core/design/geometry/icon-box.ts";
import { recordName } from "#src/core/design/names.ts";
import { canvasItems } from "#src/core/design/queries.ts";
import { drawnNodeOf } from "#src/core/design/style/shape-annotations.ts";
import { linkedViewId, parseLink } from "#src/core/design/text/parse-link.ts";
import { mainViewName } from "#src/core/design/views/view.ts";
import { type Mark, mark } from "./marks/mark.ts";
import type { DiagramPalette } from "./palette.ts";

/** `viewId` is null for the main diagram. `label` names the action, such as "Open view Checkout". */
export type LinkTarget = ({ readonly url: string } | { readonly viewId: string | null }) & { readonly label: string };

export interface LinkIcon {
  /** The ID of the linked item. */
  readonly id: string;
  readonly box: Box;
  readonly target: LinkTarget;
}

const iconSize = 20;

/** Returns null if a link is invalid, or leads to a missing view or to the diagram that's already shown. */
export function linkTargetOf(diagram: Design, stored: string | undefined): LinkTarget | null {
  const link = stored === undefined ? undefined : parseLink(stored);
  if (link === undefined) return null;
  const viewId = linkedViewId(link);
  if (viewId === undefined) return { url: link, label: `Open ${link}` };
  if (viewId === (diagram.shown?.view.id ?? null)) return null;
  if (viewId === null) return { viewId, label: `Open view ${mainViewName}` };
  const view = diagram.views.get(viewId);
  return view === undefined ? null : { viewId, label: `Open view ${recordName(view)}` };
}

/** Puts an icon on the top right corner of each linked item that has a box. */
export function linkIconsOf(diagram: Design, boxes: BoxesById, scale = 1): readonly LinkIcon[] {
  const size = { width: iconSize * scale, height: iconSize * scale };
  return canvasItems(diagram).flatMap(({ id, link }) => {
    const target = linkTargetOf(diagram, link);
    const itemBox = boxes.get(id);
    if (target === null || itemBox === undefined) return [];
    // The box of a bare icon is invisible.
    const node = drawnNodeOf(diagram, id);
    const visible = iconBoxOf(node && { ...node, size: itemBox }) ?? { ...itemBox, ...zeroPoint };
    const corner = translate(itemBox, { x: rightOf(visible), y: visible.y });
    return { id, target, box: boxAround(corner, size) };
  });
}

// The paths fill a square of `iconSize` that's centered on the origin.
const webPath = "M-3 3L3-3M-2-3H3V2";
const viewPath = "M-4 0H4M0.5-3.5L4 0L0.5 3.5";

export function linkIconMarks({ box, target }: LinkIcon, palette: DiagramPalette): readonly Mark[] {
  const { x, y } = centerOf(box);
  const scale = box.width / iconSize;
  const transform = `translate(${x.toFixed(1)} ${y.toFixed(1)}) scale(${scale.toFixed(2)})`;
  const arrow = { fill: "none", strokeWidth: 1.6, strokeLinecap: "round", strokeLinejoin: "round" };
  return [
    mark("circle", { transform, r: iconSize / 2 - 1, fill: palette.panel, stroke: palette.brand }),
    mark("path", { transform, d: "url" in target ? webPath : viewPath, stroke: palette.brand, ...arrow }),
  ];
}
