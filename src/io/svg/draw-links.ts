import { type LinkIcon, linkIconMarks, linkIconsOf } from "#src/analysis/appearance/link-icons.ts";
import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import { sceneBoxesOf } from "#src/core/design/frame-contents.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import type { Scene } from "#src/core/design/geometry/scene.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { escapeXml } from "./svg-text.ts";

/** The anchor IDs of the diagrams that a page has, by view ID. The main diagram's key is null. */
export type ViewAnchors = ReadonlyMap<string | null, string>;

export function drawLinks(
  scene: Scene,
  scale: number,
  anchors: ViewAnchors | undefined,
  palette: DiagramPalette,
): readonly { readonly svg: string; readonly box: Box }[] {
  return linkIconsOf(scene.design, sceneBoxesOf(scene), scale)
    .map((icon) => ({ svg: drawLink(icon, anchors, palette), box: icon.box }))
    .filter(({ svg }) => svg !== "");
}

/** A link to a view is drawn only if it has an anchor. The page then turns `data-to` into a URL. */
function drawLink(icon: LinkIcon, anchors: ViewAnchors | undefined, palette: DiagramPalette): string {
  const { target } = icon;
  const label = escapeXml(target.label);
  const content = `<title>${label}</title>${marksToSvg(linkIconMarks(icon, palette))}`;
  if ("url" in target)
    return `<a class="link" href="${escapeXml(target.url)}" target="_blank" rel="noopener noreferrer">${content}</a>`;
  const anchor = anchors?.get(target.viewId);
  return anchor === undefined ? "" : `<a class="link" data-to="${anchor}">${content}</a>`;
}

// User text is escaped, so it can't match these patterns.

/** Removes the link icons for an output that isn't clickable, such as a PNG. */
export function withoutLinks(svg: string): string {
  return svg.replace(/<a class="link" .*?<\/a>/gs, "");
}

/** Removes the icons of the links to views that no page has resolved. */
export function withoutUnresolvedLinks(svg: string): string {
  return svg.replace(/<a class="link" data-to=.*?<\/a>/gs, "");
}
