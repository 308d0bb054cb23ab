import type { XmlElement } from "@rgrove/parse-xml";
import { checksum } from "#src/core/util/checksum.ts";
import { asRecord, tryParseJson } from "../../import/json-source.ts";
import { childrenOf, type Page } from "./parse-pages.ts";

/** The attribute of a page's root that has the page's checksum at the time of the export. */
export const layoutAttribute = "plimsollLayout";

/**
 * Returns a checksum of what an import doesn't take from a view's page: its name, which cells it has, their geometry and
 * endpoints, and its notes. Saving in draw.io doesn't change it, although that reorders cells and omits zeros.
 */
export function layoutChecksum({ name, cells }: Page): string {
  const layouts = cells.map(({ element }) => formatLayout(element)).filter((layout) => layout !== "");
  return checksum([name, ...layouts.sort()].join("\n"));
}

/** Returns "" for the root or a layer. */
function formatLayout(element: XmlElement): string {
  const [cell = element] = childrenOf(element, "mxCell");
  const { id, label, link, plimsoll = "" } = element.attributes;
  const { vertex, edge, parent, source, target, style = "" } = cell.attributes;
  if (vertex !== "1" && edge !== "1") return "";
  const isAnnotation = "type" in asRecord(tryParseJson(plimsoll));
  const anchors = style.match(/(?:exit|entry)[XY]=[^;]*/g);
  // The parser replaces an embedded image with its index in the file.
  const content = isAnnotation ? [label, link, style.replace(/image=[^;]*/, "")] : anchors;
  return JSON.stringify([id, parent, source, target, content, childrenOf(cell).map(formatGeometry)]);
}

function formatGeometry(geometry: XmlElement): string {
  const points = childrenOf(geometry).flatMap((child) => (child.name === "Array" ? childrenOf(child) : child));
  const boxes = [geometry, ...points].map(({ attributes: { x, y, width, height, as: role } }) => {
    const hundredths = [x, y, width, height].map((length = "0") => Math.round(100 * Number(length)));
    return [role, ...hundredths].join();
  });
  return boxes.join(" ");
}
