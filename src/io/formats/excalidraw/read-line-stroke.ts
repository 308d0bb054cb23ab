import { distanceBetween } from "#src/core/design/geometry/box.ts";
import type { Polyline } from "#src/core/design/geometry/polyline.ts";
import type { Arrowhead, ExactStroke } from "#src/core/design/style/exact-stroke.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { asString, type JsonRecord } from "../../import/json-source.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import type { Element } from "./parse-elements.ts";

interface HeadSymbol extends Arrowhead {
  readonly name: string;
  readonly names: RegExp;
}

/** Each symbol at its full size, with the name that's written and those that are read as it. */
const symbols: readonly HeadSymbol[] = [
  { shape: "open", length: 23.5, width: 17, name: "arrow", names: /^arrow$/ },
  { shape: "triangle", length: 13.5, width: 12.5, name: "triangle", names: /^triangle/ },
  { shape: "diamond", length: 22, width: 10, name: "diamond", names: /^diamond/ },
  { shape: "circle", length: 14, width: 14, name: "circle", names: /^(?:dot|circle)/ },
  { shape: "fork", length: 18, width: 17, name: "crowfoot_many", names: /many$/ },
  { shape: "bar", length: 18, width: 17, name: "crowfoot_one", names: /one$/ },
  { shape: "bar", length: 0, width: 30, name: "bar", names: /^bar$/ },
];

const elbowRadius = 16;

/** Returns how Excalidraw draws a line. */
export function readLineStroke({ type, fields, points }: Element): ExactStroke {
  const { startArrowhead, endArrowhead = type === "arrow" ? "arrow" : null, strokeStyle, elbowed, roundness } = fields;
  const width = Math.max(0, toCoordinate(fields["strokeWidth"] ?? 2));
  const dashes = strokeStyle === "dashed" ? [8, 8 + width] : strokeStyle === "dotted" ? [1.5, 6 + width] : undefined;
  return {
    width: dashes ? width + 0.5 : width,
    round: true,
    ...definedFields({
      cornerRadius: elbowed === true ? elbowRadius : roundness ? undefined : 0,
      dashes,
      start: readHead(asString(startArrowhead), points),
      end: readHead(asString(endArrowhead), points.toReversed()),
    }),
  };
}

/** A head takes at most half of its segment. */
function readHead(name: string, [tip, next]: Polyline): Arrowhead | undefined {
  const symbol = symbols.find(({ names }) => names.test(name));
  if (symbol === undefined || tip === undefined || next === undefined) return undefined;
  const { shape, length, width } = symbol;
  const scale = Math.min(1, distanceBetween(tip, next) / (2 * Math.max(length, width / 2)));
  return { shape, length: scale * length, width: scale * width, ...(name.endsWith("_outline") && { hollow: true }) };
}

function nameOf(head: Arrowhead | undefined): string | null {
  if (head === undefined) return null;
  const name = symbols.find(({ shape }) => shape === head.shape)?.name ?? "triangle";
  return head.hollow && /^(?:triangle|diamond|circle)$/.test(name) ? `${name}_outline` : name;
}

/** Returns the fields that make Excalidraw draw a stroke. */
export function toStrokeFields({ width, start, end }: ExactStroke): JsonRecord {
  return { strokeWidth: width || 1, startArrowhead: nameOf(start), endArrowhead: nameOf(end) };
}
