import { applyProposal, listedSkips, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { proposedChangeOf } from "#src/analysis/proposals/proposal-commands.ts";
import { mapRecords, omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { usedImageIds } from "#src/core/design/images.ts";
import { withoutCopiedProposals } from "#src/core/design/proposals/copied-proposals.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import type { Wording } from "#src/core/design/proposals/wording.ts";
import { pruneViews } from "#src/core/design/prune-views.ts";
import { textField } from "#src/core/design/text/stored-text.ts";
import { definedFields, indexById } from "#src/core/util/collections.ts";
import { cropToView, withFixedMembers } from "./outgoing/crop-to-view.ts";
import { outgoingIds, withOutgoingIds } from "./outgoing/outgoing-ids.ts";
import { withoutHiddenCopies } from "./outgoing/without-hidden-copies.ts";
import { withoutNotes } from "./outgoing/without-notes.ts";
import { withoutSources } from "./outgoing/without-sources.ts";

/** The contents that a link has only on request. With a view, "views" also adds what that view hides. */
export const linkExtras = ["proposals", "views", "notes"] as const;

export type LinkExtra = (typeof linkExtras)[number];

interface Choices {
  /** The proposal that the recipient sees. Defaults to the current design. */
  readonly proposalId?: string | null | undefined;
  readonly include?: readonly LinkExtra[] | undefined;
}

/** A design file or a room. `wording` comes from `currentWording`, because the stored text can be outdated. */
interface FileDestination {
  readonly type: "file";
  readonly wording?: Wording | undefined;
}

/** The design that the author asked to embed in an image, a report, or a drawing. It has all views and notes. */
interface EmbeddedDestination extends Choices {
  readonly type: "embedded";
}

export interface LinkDestination extends Choices {
  readonly type: "link";
  /** A view of the shown design. Defaults to the main diagram. */
  readonly viewId?: string | undefined;
}

type SharedDestination = EmbeddedDestination | LinkDestination;

type Destination = FileDestination | SharedDestination;

/**
 * Decides what leaves the author's storage. Nothing has a hidden copy of what was deleted or replaced. Only a file has
 * text comments, import sources, and the stored IDs, which can have former names.
 */
export function outgoingDesign(stored: Design, destination: Destination = { type: "file" }): Design {
  if (destination.type !== "file") return withSharedIds(sharedContents(stored, destination));
  const { wording } = destination;
  const design = mapAlternatives(stored, withoutHiddenCopies);
  const proposals = mapRecords(design.proposals, (proposal, id) => ({
    ...proposal,
    ...definedFields({ wording: wording?.proposals?.get(id)?.wording }),
  }));
  return { ...design, ...textField(wording?.text), proposals };
}

/** Returns the text of a design file, which has everything. */
export function printOutgoingDesign(stored: Design, wording?: Wording): string {
  return printDesignFile(outgoingDesign(stored, { type: "file", wording }));
}

/** Returns the design file to embed in an image or a report. */
export function printEmbeddedDesign(stored: Design, choices: Choices = {}): string {
  return printDesignFile(outgoingDesign(stored, { type: "embedded", ...choices }));
}

/** Returns what `outgoingDesign` shares, but with the stored IDs, so that a preview can show it with today's results. */
export function sharedContents(stored: Design, destination: SharedDestination): Design {
  const chosen = withSharedProposals(stored, destination);
  const limited = destination.type === "link" ? limitForLink(chosen, destination) : chosen;
  return mapAlternatives(limited, (design) => withoutSources(withoutHiddenCopies(design)));
}

/** Keeps the shown proposal, and the others only on request. */
export function withSharedProposals(stored: Design, choices: Choices): Design {
  if (includes(choices, "proposals")) return stored;
  const proposals = new Map([...stored.proposals].filter(([id]) => id === choices.proposalId));
  return withoutCopiedProposals({ ...stored, proposals });
}

function includes({ include = [] }: Choices, extra: LinkExtra): boolean {
  return include.includes(extra);
}

function limitForLink(stored: Design, link: LinkDestination): Design {
  const design = includes(link, "notes") ? stored : withoutAnyNotes(stored);
  return includes(link, "views") ? design : limitToDiagram(design, link);
}

function withoutAnyNotes(stored: Design): Design {
  const design = mapAlternatives(stored, withoutNotes);
  return { ...design, proposals: mapRecords(design.proposals, (proposal) => omit(proposal, "note")) };
}

/** Keeps only the view that the link shows, or else the main diagram. */
function limitToDiagram(stored: Design, { proposalId, viewId }: LinkDestination): Design {
  const proposal = stored.proposals.get(proposalId ?? "");
  const shown = proposal === undefined ? stored : applyProposal(stored, proposal).design;
  const view = shown.views.get(viewId ?? "");
  if (view === undefined) return mapAlternatives(stored, (design) => pruneViews({ ...design, views: new Map() }));
  const fixedView = withFixedMembers(shown, view);
  return mapAlternatives(stored, (design) => cropToView(design, fixedView));
}

function withSharedIds(shared: Design): Design {
  const ids = outgoingIds(shared);
  const renamed = mapAlternatives(shared, (design) => withOutgoingIds(design, outgoingIds(design, ids)));
  const proposals = [...renamed.proposals.values()].map((each) => ({ ...each, id: ids.get(each.id) ?? each.id }));
  return { ...renamed, proposals: indexById(proposals) };
}

/**
 * Changes the current design and each proposal's in the same way. A stored proposal has each record as it was when the
 * proposal changed it, so it's restated from the results.
 */
function mapAlternatives(stored: Design, change: (design: Design) => Design): Design {
  const current = change(withoutProposals(stored));
  const proposals = mapRecords(stored.proposals, (proposal): Proposal => {
    const { id, name, note, skippedCount: earlierCount = 0 } = proposal;
    const skippedCount = earlierCount + listedSkips(stored, proposal).length;
    return {
      id,
      name,
      ...definedFields({ note }),
      ...proposedChangeOf(current, change(applyProposal(stored, proposal).design)),
      ...(skippedCount > 0 && { skippedCount }),
    };
  });
  const design = { ...current, proposals };
  const usedImages = new Set(usedImageIds(design));
  return { ...design, images: new Map([...design.images].filter(([id]) => usedImages.has(id))) };
}
