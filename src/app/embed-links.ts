import { catalog, kindDirectory } from "#library/catalog.ts";
import { type LinkIcon, linkIconMarks, linkIconsOf } from "#src/analysis/appearance/link-icons.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import type { Mark } from "#src/analysis/appearance/marks/mark.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import type { Design } from "#src/core/design/document.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";

type OpenView = (viewId: string | null) => void;

export function embeddedLinksOf(diagram: Design, isExpanded: boolean): readonly LinkIcon[] {
  const { isContainer } = kindDirectory;
  const arranged = isExpanded ? withAllExpanded(diagram, isContainer) : diagram;
  return linkIconsOf(diagram, itemBoxesOf(withLiveTables(arranged, catalog), isContainer));
}

/** Links in an image can't be clicked, so they go in a layer above it that has the same coordinates. */
export function createLinkLayer(svg: string, icons: readonly LinkIcon[], openView: OpenView): SVGElement {
  const viewBox = /viewBox="([^"]*)"/.exec(svg)?.[1] ?? "";
  const [, , width, height] = viewBox.split(" ");
  const layer = createElement("svg", { viewBox, width, height });
  layer.append(...icons.map((icon) => createLink(icon, openView)));
  return layer;
}

function createLink(icon: LinkIcon, openView: OpenView): SVGElement {
  const { target } = icon;
  const link = createElement(
    "a",
    "url" in target ? { href: target.url, target: "_blank", rel: "noopener noreferrer" } : { href: location.href },
  );
  if ("viewId" in target) {
    link.onclick = (event) => {
      event.preventDefault();
      openView(target.viewId);
    };
  }
  const title = createElement("title", {});
  title.textContent = target.label;
  // The style sheet sets the colors and strokes.
  const shapes = linkIconMarks(icon, palettes.light).map(({ tag, attributes: { transform, r, d } }) =>
    createElement(tag, { transform, r, d }),
  );
  link.append(title, ...shapes);
  return link;
}

function createElement(tag: string, attributes: Mark["attributes"]): SVGElement {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes))
    if (value !== undefined) element.setAttribute(name, `${value}`);
  return element;
}
