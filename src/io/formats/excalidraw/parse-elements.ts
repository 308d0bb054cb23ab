import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { centerOf, pointBox } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { rotate, turnBox } from "#src/core/design/geometry/turn-box.ts";
import { parseLink } from "#src/core/design/text/parse-link.ts";
import { fromBase64 } from "#src/core/util/base64.ts";
import { keyBy } from "#src/core/util/collections.ts";
import {
  asList,
  asRecord,
  asRecords,
  asString,
  asText,
  describeJsonError,
  indexLines,
  type JsonRecord,
  tryParseJson,
} from "../../import/json-source.ts";
import { errorOnLine } from "../../import/read-error.ts";
import { maxElements, toCoordinate } from "../drawing/drawing.ts";
import { cropImage } from "./crop-image.ts";
import { decodeScene } from "./decode-scene.ts";

export interface Element {
  readonly key: string;
  readonly line: number;
  readonly type: string;
  readonly text: string;
  /** As it's displayed, after its rotation. */
  readonly box: Box;
  /** Before the rotation. */
  readonly storedBox: Box;
  /** The rotation, clockwise. */
  readonly degrees: number;
  /** The points of a line or an arrow, in absolute coordinates. */
  readonly points: readonly Position[];
  /** Innermost first. */
  readonly groups: readonly string[];
  /** The keys of the elements that a line's start and end are bound to. */
  readonly ends: readonly [string | undefined, string | undefined];
  readonly fields: JsonRecord;
  /** An image's file, in base64. */
  readonly image?: string;
  /** True if `image` has only the area that the author chose. */
  readonly isCropped?: boolean;
  /** Set if it leads to a web page. */
  readonly link: string | undefined;
  /** The text that's bound to the element, once `readDrawing` has found it. */
  readonly label?: Element | undefined;
}

export const customDataOf = ({ fields }: Element): JsonRecord => asRecord(fields["customData"]);

/** A longer path is sampled evenly. */
const maxPoints = { line: 100, freehand: 200 } as const;
const maxGroups = 32;

export interface Scene {
  /** From back to front, without the deleted ones. */
  readonly elements: readonly Element[];
  readonly background: unknown;
}

/** Each cropped image is a copy of its file, so their total is limited. In characters. */
const maxCroppedLength = 20_000_000;

/** Throws a `ReadError` if the text has no scene. */
export function parseElements(text: string): Scene {
  const isImage = /^\s*</.test(text);
  const json = isImage ? decodeScene(fromBase64(payloadOf(text)) ?? new Uint8Array()) : text;
  const scene = tryParseJson(json ?? "");
  if (scene === undefined) {
    if (isImage) throw errorOnLine("The Excalidraw scene in the image is corrupt or expands to more than 20 MB.");
    const { message, line } = describeJsonError(text);
    throw errorOnLine(message, line);
  }
  const { elements, files, appState } = asRecord(scene);
  if (!Array.isArray(elements)) throw errorOnLine('The Excalidraw file has no "elements" list.');
  const all = asRecords(elements).filter(({ isDeleted }) => isDeleted !== true);
  if (all.length > maxElements)
    throw errorOnLine(`The diagram has ${all.length} elements, but the limit is ${maxElements}.`);

  // An entry in `boundElements` has an ID too, but at most a type follows it.
  const lines = indexLines({ path: "", text }, /"id"\s*:\s*"([^"]{0,100})"(?!\s*(?:,\s*"type"\s*:\s*"\w+"\s*)?\})/g);
  const parsed = all.map((fields, index) => parseElement(fields, index, lines.get(asString(fields["id"]))?.line ?? 1));
  let croppedLength = 0;
  const withImages = [...keyBy(parsed, (element) => element.key).values()].map((element) => {
    const url = asString(asRecord(asRecord(files)[asString(element.fields["fileId"])])["dataURL"]);
    if (url === "") return element;
    const { crop } = element.fields;
    if (crop) croppedLength += url.length;
    const cropped = crop && croppedLength <= maxCroppedLength ? cropImage(url, crop) : undefined;
    return { ...element, image: cropped ?? url.slice(url.indexOf(",") + 1), isCropped: cropped !== undefined };
  });
  return { elements: withImages, background: asRecord(appState)["viewBackgroundColor"] };
}

/** A link to another element has the scene's own address, with the element in its query. */
const toWebLink = (link: string): string | undefined => (/[?&]element=/.test(link) ? undefined : parseLink(link));

function payloadOf(svg: string): string {
  const start = svg.indexOf("payload-start");
  return /^payload-start\s*-->([^<]*)/.exec(svg.slice(start))?.[1]?.replace(/\s+/g, "") ?? "";
}

function parseElement(fields: JsonRecord, index: number, line: number): Element {
  const { id, type, originalText, text, name, label, points, groupIds, startBinding, endBinding, start, end } = fields;
  const [x = 0, y = 0, width = 0, height = 0, angle = 0] = ["x", "y", "width", "height", "angle"].map((key) =>
    toCoordinate(fields[key]),
  );
  const inFile: readonly unknown[] =
    Array.isArray(points) && points.length > 1
      ? points
      : [
          [0, 0],
          [width, height],
        ];
  const stride = Math.ceil(inFile.length / (type === "freedraw" ? maxPoints.freehand : maxPoints.line));
  const unrotated = inFile
    .filter((_, at) => at % stride === 0 || at === inFile.length - 1)
    .map((point) => {
      const [dx, dy] = asList(point);
      return { x: x + toCoordinate(dx), y: y + toCoordinate(dy) };
    });
  const isPath = Array.isArray(points) || width < 0 || height < 0;
  const storedBox = isPath ? boundingBoxOf(unrotated.map(pointBox)) : { x, y, width, height };
  const rotated = angle === 0 ? unrotated : unrotated.map((point) => rotate(point, centerOf(storedBox), angle));
  const degrees = (angle * 180) / Math.PI;
  // Scenes that a program generates use `label`, `start`, and `end` instead of bound elements.
  const keyOf = (binding: unknown, skeleton: unknown) =>
    asText(asRecord(binding)["elementId"] ?? asRecord(skeleton)["id"]);
  return {
    key: asString(id) || `#${index}`,
    line,
    type: asString(type),
    text: asString(originalText) || asString(text ?? name ?? asRecord(label)["text"]),
    box: isPath ? boundingBoxOf(rotated.map(pointBox)) : turnBox(storedBox, degrees),
    storedBox,
    degrees,
    points: rotated,
    groups: asList(groupIds).slice(0, maxGroups).map(asString),
    ends: [keyOf(startBinding, start), keyOf(endBinding, end)],
    link: toWebLink(asString(fields["link"])),
    fields,
  };
}
