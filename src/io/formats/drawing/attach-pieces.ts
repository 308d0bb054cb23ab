import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { areaOf } from "#src/core/design/geometry/box.ts";
import { namesProduct } from "../../text-syntax/name-qualifiers.ts";
import { distanceBetween, findCheapest, gapX, gapY, indexByBox } from "./geometry.ts";
import { isOnlySizes } from "./read-sizes.ts";
import { roleOfName } from "./type-clues.ts";
import { addPiece, isDrawn, type Visual, wholeOf } from "./visual.ts";

/** Shapes with at most this gap look joined, in pixels. */
export const adjoiningGap = 16;

/** Makes logos, tags such as "x3", and stacked copies pieces of the labeled shape that they touch. */
export function attachPieces(visuals: readonly Visual[], neighbors: ReadonlyMap<Visual, ReadonlySet<Visual>>): void {
  const findHosts = indexByBox(visuals.filter((one) => isDrawn(one, "component") && one.label !== ""));
  for (const piece of visuals) {
    if (!isDrawn(piece, "component", "text")) continue;
    const isSize = piece.icon === undefined && !piece.isConnected && isOnlySizes(piece.label);
    // In a row of copies, often only one has the arrows.
    const row = piece.role === "component" && !piece.isConnected ? findHosts(piece.box, 2 * piece.box.width) : [];
    const twin = row.find(
      (one) =>
        one.isConnected &&
        one.label === piece.label &&
        one.parent === piece.parent &&
        roleOfName(one.label) === "server",
    );
    const touching = findCheapest(findHosts(piece.shape.box, adjoiningGap), (near) => {
      const isSeparate = near === piece || near.pieceOf !== undefined || neighbors.get(piece)?.has(near);
      return !isSeparate && (isSize || isCopy(piece, near) || isTag(piece, near))
        ? Math.max(gapX(piece.shape.box, near.box), gapY(piece.shape.box, near.box))
        : Number.POSITIVE_INFINITY;
    });
    const host = touching ?? (twin && wholeOf(twin));
    if (host === undefined || host === piece) continue;
    if (describes(piece.icon ?? "", host)) host.icon ??= piece.icon;
    if (!host.label.includes(piece.label)) host.label += `\n\n${piece.label}`;
    addPiece(host, piece);
  }
}

function isCopy({ label, icon, shape: { form, box } }: Visual, host: Visual): boolean {
  const other = host.shape.box;
  const isSameSize = Math.abs(box.width - other.width) + Math.abs(box.height - other.height) < box.width / 10;
  const isStacked = gapX(box, other) < -box.width / 4 && gapY(box, other) < -box.height / 4;
  return isSameSize && isStacked && form === host.shape.form && icon === host.icon && ["", host.label].includes(label);
}

function isTag({ role, label, icon, isConnected, shape: { form, box } }: Visual, host: Visual): boolean {
  if (role === "text" || areaOf(box) > 0.6 * areaOf(host.shape.box)) return false;
  const overlaps = distanceBetween(box, host.shape.box) === 0;
  if (label !== "") {
    const isTechnology = namesProduct(label) && !/\s\S+\s/.test(label) && describes(label, host);
    return overlaps && isTechnology && (form === "icon" || !isConnected || parseName(label).kind === "service");
  }
  // A database or a person beside a service is a component of its own.
  return describes(icon ?? "", host) || (overlaps && icon !== "database" && icon !== "user");
}

/** Returns true if the shape could be the product, or run on it. */
function describes(product: string, { label, icon }: Visual): boolean {
  const [role, hostRole] = [roleOfName(product), roleOfName(icon ?? label)];
  return role === null || hostRole === null || role === hostRole || parseName(product).kind === "service";
}
