import { parseLink } from "#src/core/design/text/parse-link.ts";
import type { Shape } from "../drawing/drawing.ts";
import { toExactColor } from "../drawing/exact-color.ts";
import type { Loss } from "../drawing/losses.ts";
import { isTilted } from "../drawing/rotation.ts";
import { isLinkedImage } from "./find-stencil-icon.ts";
import type { Font } from "./html-to-text.ts";
import type { Cell } from "./parse-cells.ts";
import { findPictogram } from "./shape-pictograms.ts";
import { directionOf, opacityOf, outlineOf, rotationOf } from "./style-table.ts";

interface ShownCell {
  readonly cell: Cell;
  readonly shape: Shape | undefined;
  /** True for a label or a shape that's attached to a line. */
  readonly isOnLine: boolean;
}

const fontsOf = ({ labelLines }: Cell): readonly Font[] => labelLines.flatMap(({ fonts }) => fonts);

/** Everything visible in draw.io that a design can't store, with the most noticeable first. */
export const losses: readonly Loss<ShownCell>[] = [
  {
    noun: "icon",
    outcome: "not in Plimsoll's icon sets",
    applies: ({ cell, shape }) => shape?.form === "icon" && !isLinkedImage(cell.style) && !isKnown(cell, shape),
  },
  {
    noun: "linked image",
    outcome: "replaced with an icon, because Plimsoll doesn't download images",
    applies: ({ cell, shape }) => shape !== undefined && isLinkedImage(cell.style),
  },
  {
    noun: "image",
    outcome: "missing from a label or a line",
    applies: ({ cell, isOnLine }) => cell.hasImageInLabel || (isOnLine && cell.label === "" && isImage(cell)),
  },
  {
    noun: "special shape",
    outcome: "drawn with a simpler outline",
    applies: ({ cell, shape }) => shape !== undefined && isSimplified(cell, shape),
  },
  {
    noun: "rotated or flipped shape",
    outcome: "drawn upright",
    applies: ({ cell, shape }) => shape !== undefined && isTurned(cell, shape),
  },
  {
    noun: "line",
    outcome: "drawn with simpler ends",
    applies: ({ cell }) => cell.isEdge && ["startArrow", "endArrow"].some((end) => isSymbol(cell.style.get(end))),
  },
  {
    noun: "line",
    outcome: "drawn without jumps at crossings",
    applies: ({ cell }) => cell.isEdge && (cell.style.get("jumpStyle") ?? "none") !== "none",
  },
  {
    noun: "translucent shape",
    outcome: "drawn opaque, in a paler color",
    applies: ({ cell, shape }) => shape !== undefined && opacityOf(cell.style, "fill") % 1 > 0,
  },
  {
    noun: "label",
    outcome: "drawn in Plimsoll's font",
    applies: ({ cell }) => fontsOf(cell).some(({ family }) => distinctFamilies.test(family)),
  },
  {
    noun: "item",
    outcome: "drawn without a shadow, gradient, or sketch effect",
    applies: ({ cell: { style }, shape }) =>
      shape?.form !== "icon" &&
      shape?.form !== "text" &&
      (["shadow", "sketch", "comic", "glass"].some((effect) => style.get(effect) === "1") ||
        (shape?.form === "box" && (toExactColor(style.get("gradientColor")) ?? "none") !== "none")),
  },
  {
    noun: "link",
    outcome: "left out, because only shapes can link, and only to web pages",
    applies: ({ cell, shape }) => Boolean(cell.link) && (shape === undefined || parseLink(cell.link) === undefined),
  },
];

/** Other fonts look like Plimsoll's. */
const distinctFamilies = /times|georgia|garamond|comic|architects|hand|^serif/i;

const isTraced = ({ style }: Cell): boolean => findPictogram(style, "body") !== undefined;

function isKnown(cell: Cell, { iconId, image, appearance, parts }: Shape): boolean {
  return (iconId ?? image ?? parts?.[0]?.iconId) !== undefined || appearance?.shape === "person" || isTraced(cell);
}

const isImage = ({ shape, style }: Cell): boolean => style.has("image") || shape.startsWith("mxgraph.");

const isSymbol = (marker = ""): boolean => /^(?:ER(?:mand|zero|oneTo)|cross|box|circlePlus|halfCircle)/.test(marker);

function isSimplified(cell: Cell, { form }: Shape): boolean {
  const isDrawn = isTraced(cell) || (outlineOf(cell.style) ?? findPictogram(cell.style, "details")) !== undefined;
  return (form === "box" || form === "note") && cell.record === undefined && !isDrawn;
}

function isTurned(cell: Cell, { form, artwork }: Shape): boolean {
  const { style } = cell;
  if (form === "text" || (artwork !== undefined && isTraced(cell))) return false;
  const degrees = rotationOf(style);
  if (form !== "icon") return isTilted(degrees);
  const isFlipped = style.get("flipH") === "1" || style.get("flipV") === "1";
  return isFlipped || isTilted(degrees) || Math.round((degrees + directionOf(style)) / 90) % 4 !== 0;
}
