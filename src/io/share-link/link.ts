import { deflateSync, Inflate } from "fflate";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Annotation, Design } from "#src/core/design/document.ts";
import { mainProblemOf } from "#src/core/design/file/newer-release.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { loadRange } from "#src/core/design/limits.ts";
import { withViewFields } from "#src/core/design/prune-views.ts";
import type { StoredText } from "#src/core/design/text/stored-text.ts";
import type { View } from "#src/core/design/views/view.ts";
import { fromBase64, toBase64Url } from "#src/core/util/base64.ts";
import { idsOf, indexById, mapValues } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { fail, type Result, succeed, valueOrNull } from "#src/core/util/result.ts";
import { outgoingDesign } from "../outgoing-design.ts";
import { decompress } from "../png-design.ts";
import { repairFragment } from "./repair-fragment.ts";

/** The prefix of encoding version 1: the minified design file, deflated and encoded as base64url. */
const encodingPrefix = "d1.";
const sketchSuffix = "/diagram";
const maxBytes = 5_000_000;

/** The longest URL, in characters, that each medium delivers intact. */
export const linkLimits = { mail: 2000, chats: 3900, documents: 8000 } as const;

/**
 * Encodes a design as the payload of a share link, which opens on the given view or else on the main diagram.
 * @param isSketch opens it with the analysis off
 * @param proposalId opens it on this proposal, which can have views of its own
 */
export function packDesign(
  design: Design,
  viewId = "",
  wording?: StoredText,
  isSketch = false,
  proposalId: string | null = null,
): string {
  const file = JSON.stringify(designToValue(outgoingDesign(design, wording)));
  const packed = deflateSync(new TextEncoder().encode(file), { level: 9 });
  const text = toBase64Url(packed);
  // A number survives chat apps better than an ID, which can have any letter and end with punctuation.
  const proposal = design.proposals.get(proposalId ?? "");
  const proposalSuffix = proposal ? `/proposal${[...design.proposals.values()].indexOf(proposal) + 1}` : "";
  const opened = proposal ? applyProposal(design, proposal).design : design;
  const viewNumber = [...opened.views.keys()].indexOf(viewId) + 1;
  const view = viewNumber > 0 ? `/view${viewNumber}` : "";
  const mode = isSketch && hasTraffic(opened) ? sketchSuffix : "";
  // Apps leave trailing punctuation out of a link. "AA" is a zero byte after the stream's end, which decoders ignore.
  return `${encodingPrefix}${text}${/[-_]$/.test(text) ? "AA" : ""}${proposalSuffix}${view}${mode}`;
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
  if (read.ok) return succeed(read.value);
  return fail(`This link has a design that can't be read: ${mainProblemOf(read.problem)?.message}`);
}

/** Removes notes, images, and other documentation to shorten a link. Metrics and risks don't change. */
export function withoutNotes(design: Design): Design {
  let result = omitDocumentation(withoutProposals(design));
  for (const proposal of design.proposals.values()) {
    const proposed = omitDocumentation(applyProposal(design, proposal).design);
    result = valueOrNull(saveProposal(result, { id: proposal.id, name: proposal.name, proposed })) ?? result;
  }
  return result;
}

function omitDocumentation(design: Design): Design {
  return {
    ...omit(omit(design, "about"), "text"),
    nodes: mapValues(design.nodes, (node) => omit(omit(node, "reason"), "failureAnswers")),
    annotations: indexById(omitNotes([...design.annotations.values()])),
    views: mapValues(design.views, (view) => withViewFields(view, { annotations: omitNotes(view.annotations) })),
    decisions: new Map([...design.decisions].filter(([, { accepts }]) => accepts !== undefined)),
    endpoints: mapValues(design.endpoints, (endpoint) => omit(endpoint, "summary")),
    images: new Map(),
  };
}

/** Removes one diagram's notes and images, and the arrows that are attached to them. */
function omitNotes(annotations: readonly Annotation[] = []): readonly Annotation[] {
  const notes = new Set(idsOf(annotations.filter(({ type }) => type === "note" || type === "image")));
  return annotations.filter(
    ({ id, ends = [] }) => !notes.has(id) && !ends.some((end) => "at" in end && notes.has(end.at)),
  );
}
