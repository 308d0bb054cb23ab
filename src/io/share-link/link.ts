import { deflateSync, Inflate } from "fflate";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import type { Design, Table } from "#src/core/design/document.ts";
import { mainProblemOf } from "#src/core/design/file/newer-release.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { loadRange } from "#src/core/design/limits.ts";
import type { Wording } from "#src/core/design/proposals/wording.ts";
import type { View } from "#src/core/design/views/view.ts";
import { fromBase64, toBase64Url } from "#src/core/util/base64.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { type LinkDestination, outgoingDesign, sharedContents } from "../outgoing-design.ts";
import { decompress } from "../png-design.ts";
import { repairFragment } from "./repair-fragment.ts";

/** The prefix of encoding version 1: the minified design file, deflated and encoded as base64url. */
const encodingPrefix = "d1.";
const sketchSuffix = "/diagram";
const maxBytes = 5_000_000;

/** The longest URL, in characters, that each medium delivers intact. */
export const linkLimits = { mail: 2000, chats: 3900, documents: 8000 } as const;

interface LinkOptions extends Omit<LinkDestination, "type"> {
  /** Opens the link with the analysis off. */
  readonly isSketch?: boolean;
}

/** Returns the payload of a share link, which opens on the given proposal and view. */
export function packLink(stored: Design, { isSketch = false, ...choices }: LinkOptions = {}): string {
  const link = { type: "link", ...choices } as const;
  // This design has the stored IDs, and its records are in the same order as the link's.
  const contents = sharedContents(stored, link);
  const proposal = contents.proposals.get(link.proposalId ?? "");
  const opened = proposal ? applyProposal(contents, proposal).design : contents;
  const suffixes = [
    suffixFor("proposal", contents.proposals, proposal?.id),
    suffixFor("view", opened.views, link.viewId),
    isSketch && hasTraffic(opened) ? sketchSuffix : "",
  ];
  return encodeDesign(outgoingDesign(stored, link)) + suffixes.join("");
}

/** A number survives chat apps better than an ID, which can have any letter and end with punctuation. */
function suffixFor(noun: string, table: Table<unknown>, id = ""): string {
  const number = [...table.keys()].indexOf(id) + 1;
  return number > 0 ? `/${noun}${number}` : "";
}

/** Returns a payload that has all of a design file, for opening that file in its owner's editor. */
export function packDesignFile(stored: Design, wording?: Wording): string {
  return encodeDesign(outgoingDesign(stored, { type: "file", wording }));
}

function encodeDesign(design: Design): string {
  const file = JSON.stringify(designToValue(design));
  const text = toBase64Url(deflateSync(new TextEncoder().encode(file), { level: 9 }));
  // Apps leave trailing punctuation out of a link. "AA" is a zero byte after the stream's end, which decoders ignore.
  return `${encodingPrefix}${text}${/[-_]$/.test(text) ? "AA" : ""}`;
}

/** Makes a payload open at a multiple of the peak load. */
export function withLoad(payload: string, load: number): string {
  return load === 1 ? payload : `${payload}/load${Number(load.toPrecision(7))}`;
}

/** Returns the multiple of the peak load that a payload opens at. */
export function linkedLoad(payload: string): number {
  const [, load = "1"] = /\/load(\d+(?:\.\d+)?)/.exec(repairFragment(payload)) ?? [];
  return clamp(Number(load), loadRange.min, loadRange.max);
}

/** Returns true if a payload opens as a plain diagram, without metrics. */
export function isSketchLink(payload: string, design: Design): boolean {
  return !hasTraffic(design) || payload.includes(sketchSuffix);
}

/** Returns the ID of the proposal that a payload opens on, or null for the current design. */
export function linkedProposalId(payload: string, design: Design): string | null {
  return [...design.proposals.keys()][Number(/\/proposal(\d+)/.exec(payload)?.[1]) - 1] ?? null;
}

/** Returns the view that a payload opens on. `design` has the linked proposal applied. */
export function linkedView(payload: string, design: Design): View | undefined {
  return [...design.views.values()][Number(/\/view(\d+)/.exec(payload)?.[1]) - 1];
}

/** Decodes a share link's payload. Returns the design or a one-sentence error message. */
export function unpackDesign(payload: string, kinds: KindDirectory): Result<Design, string> {
  const data = repairFragment(payload);
  if (/^[a-z]\d+\./.test(data) && !data.startsWith(encodingPrefix))
    return fail("This link was created by a newer version of Plimsoll.");
  // Email clients wrap long lines, and chat apps include a trailing period in the link.
  const [text = ""] = /^[\w-]*/.exec(data.slice(encodingPrefix.length).replace(/%(?:25)*(?:20|0[AD])|\s/gi, "")) ?? [];
  const packed = fromBase64(text, { alphabet: "base64url" });
  const bytes = packed === null ? null : decompress(packed, maxBytes, Inflate);
  if (bytes === null)
    return fail("This link is truncated, or its design is larger than 5 MB. Ask the sender for the design file.");
  const read = readDesignFile(new TextDecoder().decode(bytes), kinds);
  if (read.ok) return succeed(read.value);
  return fail(`This link has a design that can't be read: ${mainProblemOf(read.problem)?.message}`);
}
