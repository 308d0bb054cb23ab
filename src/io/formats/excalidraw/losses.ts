import { quarterTurnsOf } from "#src/core/design/geometry/turn-box.ts";
import { asList, asString } from "../../import/json-source.ts";
import { toCoordinate } from "../drawing/drawing.ts";
import type { Loss } from "../drawing/losses.ts";
import { isTilted } from "../drawing/rotation.ts";
import type { Element } from "./parse-elements.ts";
import { isHatched } from "./style-table.ts";

/** Helvetica, Cascadia, Nunito, and Liberation Sans, which look like Plimsoll's fonts. */
const plainFonts: readonly unknown[] = [undefined, 2, 3, 6, 9];

const isOutline = ({ type }: Element): boolean => /^(?:rectangle|ellipse|diamond)$/.test(type);

/** Everything visible in Excalidraw that a design can't store, with the most noticeable first. */
export const losses: readonly Loss<Element>[] = [
  {
    noun: "embedded web page",
    outcome: "drawn as an empty box",
    applies: ({ type }) => type === "embeddable" || type === "iframe",
  },
  {
    noun: "translucent shape",
    outcome: "drawn opaque, in a paler color",
    applies: (element) => isOutline(element) && toCoordinate(element.fields["opacity"]) % 100 > 0,
  },
  {
    noun: "image",
    outcome: "drawn without rotation, flipping, or cropping",
    applies: ({ type, degrees, fields, isCropped }) =>
      type === "image" &&
      (isTilted(degrees) ||
        quarterTurnsOf(degrees) !== 0 ||
        (Boolean(fields["crop"]) && !isCropped) ||
        asList(fields["scale"]).includes(-1)),
  },
  {
    noun: "line",
    outcome: "drawn with simpler ends",
    applies: ({ fields }) =>
      [fields["startArrowhead"], fields["endArrowhead"]].some((end) => /_(?:or|exactly)_/.test(asString(end))),
  },
  {
    noun: "label",
    outcome: "drawn in Plimsoll's font",
    applies: (element) => element.text !== "" && !plainFonts.includes((element.label ?? element).fields["fontFamily"]),
  },
  {
    noun: "sketched shape",
    outcome: "drawn with clean lines and no hatching",
    applies: (element) =>
      isOutline(element) && (toCoordinate(element.fields["roughness"]) > 0 || isHatched(element.fields)),
  },
  {
    noun: "link",
    outcome: "left out, because only shapes can link, and only to web pages",
    applies: ({ type, link, fields }) =>
      Boolean(fields["link"]) && (link === undefined || /^(?:arrow|line|freedraw)$/.test(type)),
  },
];
