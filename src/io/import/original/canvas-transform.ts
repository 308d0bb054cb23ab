import { kindDirectory } from "#library/catalog.ts";
import type { Design, Position } from "#src/core/design/document.ts";
import { type Box, bottomRightOf, boxBetween, rightOf, zeroPoint } from "#src/core/design/geometry/box.ts";
import { textSizes } from "#src/core/design/geometry/layout-text.ts";
import { boundingBoxOf, sceneOf } from "#src/core/design/geometry/scene.ts";
import { columnGap } from "#src/core/design/node-sizes.ts";
import type { Arrowhead, ExactStroke } from "#src/core/design/style/exact-stroke.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { clamp, roundToDigits } from "#src/core/util/numbers.ts";
import type { Decoration, DrawnBoxStyle } from "./drawn-items.ts";

/** Rounds to a fraction that adds and subtracts without error. */
const round = (length: number): number => Math.round(4 * length) / 4;

/** The range of `fontSize`, and the upper limit of other exact lengths. */
const minFontSize = 1;
const maxLength = 1000;

/** The one scale and offset that take everything in a drawing to the canvas. */
export class CanvasTransform {
  readonly #scale: number;
  readonly #from: Position;
  readonly #to: Position;

  /** Gives the most common font the medium size, and puts the items to the right of what the design has. */
  constructor(items: readonly Decoration[], current: Design) {
    const fontSizes = items.flatMap((item) => ("outline" in item && item.text !== "" ? item.style.fontSize : []));
    const usualSize = fontSizes.sort((a, b) => a - b)[fontSizes.length >> 1] ?? textSizes.medium;
    const isEmpty = current.nodes.size + current.annotations.size === 0;
    const { bounds } = sceneOf(current, kindDirectory.isContainer);
    this.#scale = clamp(textSizes.medium / usualSize, 0.25, 4);
    this.#from = boundingBoxOf(items.map(({ box }) => box));
    this.#to = isEmpty ? zeroPoint : { x: rightOf(bounds) + columnGap, y: bounds.y };
  }

  length(length: number): number {
    return round(length * this.#scale);
  }

  point({ x, y }: Position): Position {
    return { x: this.#to.x + this.length(x - this.#from.x), y: this.#to.y + this.length(y - this.#from.y) };
  }

  offset(offset: Position | undefined): Position | undefined {
    return offset && { x: this.length(offset.x), y: this.length(offset.y) };
  }

  box(box: Box): Box {
    const { x, y, width, height } = boxBetween(this.point(box), this.point(bottomRightOf(box)));
    return { x, y, width: Math.max(1, width), height: Math.max(1, height) };
  }

  stroke({ width, cornerRadius, round, dashes, start, end, band }: ExactStroke): ExactStroke {
    const scaled = (length: number): number => clamp(roundToDigits(length * this.#scale, 3), 0, maxLength);
    const scaleHead = (head: Arrowhead | undefined): Arrowhead | undefined =>
      head && { ...head, length: scaled(head.length), width: scaled(head.width) };
    const optional = definedFields({
      cornerRadius: cornerRadius && scaled(cornerRadius),
      round,
      dashes: dashes?.map(scaled),
      start: scaleHead(start),
      end: scaleHead(end),
      band: band && { ...band, width: scaled(band.width) },
    });
    return { width: scaled(width), ...optional };
  }

  style<Drawn extends DrawnBoxStyle>(style: Drawn): Drawn {
    const scaled = (length: number | undefined, min = 0): number | undefined =>
      length === undefined ? undefined : clamp(this.length(length), min, maxLength);
    const lengths = definedFields({
      fontSize: scaled(style.fontSize, minFontSize),
      descriptionSize: scaled(style.descriptionSize, minFontSize),
      strokeWidth: scaled(style.strokeWidth),
      cornerRadius: scaled(style.cornerRadius),
      textOffset: this.offset(style.textOffset),
    });
    return { ...style, ...lengths };
  }
}
