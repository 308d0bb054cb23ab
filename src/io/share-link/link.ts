import { deflateSync, Inflate } from "fflate";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Annotation, Design } from "#src/core/design/document.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { fromBase64, toBase64 } from "#src/core/util/base64.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { decompress } from "../png-design.ts";
import { repairFragment } from "./repair-fragment.ts";

/** The prefix of encoding version 1: the minified design file, deflated and encoded as base64url. */
const encodingPrefix = "d1.";
const maxBytes = 5_000_000;

/** The longest URL, in characters, that each medium delivers intact. */
export const linkLimits = { mail: 2000, chats: 3900, documents: 8000 } as const;

/** Encodes a design as the payload of a share link. */
export function packDesign(design: Design): string {
  const packed = deflateSync(new TextEncoder().encode(JSON.stringify(designToValue(design))), { level: 9 });
  const text = toBase64(packed).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  // Apps leave trailing punctuation out of a link. "AA" is a zero byte after the stream's end, which decoders ignore.
  return `${encodingPrefix}${text}${/[-_]$/.test(text) ? "AA" : ""}`;
}

/** Decodes a share link's payload. Returns the design or a one-sentence error message. */
export function unpackDesign(payload: string, kinds: KindDirectory): Result<Design, string> {
  const data = repairFragment(payload);
  if (/^[a-z]\d+\./.test(data) && !data.startsWith(encodingPrefix))
    return fail("This link was created by a newer version of Plimsoll.");
  // Email clients wrap long lines, and chat apps include a trailing period in the link.
  const [text = ""] = /^[\w-]*/.exec(data.slice(encodingPrefix.length).replace(/%(?:25)*(?:20|0[AD])|\s/gi, "")) ?? [];
  const packed = fromBase64(
    text
      .replaceAll("-", "+")
      .replaceAll("_", "/")
      .padEnd(Math.ceil(text.length / 4) * 4, "="),
  );
  const bytes = packed === null ? null : decompress(packed, maxBytes, Inflate);
  if (bytes === null)
    return fail("This link is truncated, or its design is larger than 5 MB. Ask the sender for the design file.");
  const read = readDesignFile(new TextDecoder().decode(bytes), kinds);
  return read.ok ? succeed(read.value) : fail(`This link doesn't contain a valid design: ${read.problem[0]?.message}`);
}

/** Removes notes, images, and other documentation to shorten a link. Metrics and risks don't change. */
export function withoutNotes(design: Design): Design {
  const isNote = (id: string) => ["note", "image"].includes(design.annotations.get(id)?.type ?? "");
  const isRetained = ({ id, ends = [] }: Annotation) =>
    !isNote(id) && !ends.some((end) => "at" in end && isNote(end.at));
  return {
    ...omit(omit(design, "about"), "text"),
    nodes: mapValues(design.nodes, (node) => omit(omit(node, "reason"), "failureAnswers")),
    annotations: new Map([...design.annotations].filter(([, annotation]) => isRetained(annotation))),
    decisions: new Map([...design.decisions].filter(([, { accepts }]) => accepts !== undefined)),
    endpoints: mapValues(design.endpoints, (endpoint) => omit(endpoint, "summary")),
    images: new Map(),
  };
}
