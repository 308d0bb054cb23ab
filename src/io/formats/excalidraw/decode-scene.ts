import { limits } from "#src/core/design/limits.ts";
import { decodeFileText } from "../../decode-file-text.ts";
import { asRecord, asString, tryParseJson } from "../../import/json-source.ts";
import { decompress } from "../../png-design.ts";

/**
 * Returns the scene that Excalidraw embeds in an image, or null if it's corrupt or too large. The payload is JSON whose
 * `encoded` string has one character per byte of the compressed scene. Old versions embed the scene itself.
 */
export function decodeScene(payload: Uint8Array): string | null {
  let json = "";
  for (let start = 0; start < payload.length; start += 4096)
    json += String.fromCharCode(...payload.subarray(start, start + 4096));
  const { encoded, compressed } = asRecord(tryParseJson(json));
  if (encoded === undefined) return decodeFileText(payload);
  const bytes = Uint8Array.from(asString(encoded), (char) => char.charCodeAt(0));
  const scene = compressed === true ? decompress(bytes, limits.textLength) : bytes;
  return scene && decodeFileText(scene);
}
