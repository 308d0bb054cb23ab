import { withStoredProducts } from "#src/analysis/inference/current-products.ts";
import type { Design } from "#src/core/design/document.ts";
import { excluding } from "#src/core/util/collections.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";
import { type LinkExtra, linkExtras, printEmbeddedDesign, withSharedProposals } from "#src/io/outgoing-design.ts";

/** The switches in Share. "design" embeds the design, and "hidden" is "views" for a link that shows a view. */
export type ShareExtra = LinkExtra | "design" | "hidden";

const allExtras: readonly ShareExtra[] = [...linkExtras, "design", "hidden"];

const storageKeyOf = (session: Session): string => `plimsoll.share.${session.getState().designId}`;

/** The switches that are on. All start off, and this browser remembers them for each design. */
export const shareExtrasSlice = defineSlice((session): readonly ShareExtra[] => {
  const stored = readStoredText(storageKeyOf(session))?.split(" ") ?? [];
  return allExtras.filter((extra) => stored.includes(extra));
});

export function setShareExtra(session: Session, extra: ShareExtra, isOn: boolean): void {
  const others = excluding(uiStore(session).get(shareExtrasSlice), [extra]);
  const extras = isOn ? [...others, extra] : others;
  writeStoredText(storageKeyOf(session), extras.join(" ") || null);
  uiStore(session).set(shareExtrasSlice, extras);
}

/** Adding views to the whole diagram reveals no component, so it doesn't count for a link to a view. */
export function linkExtrasIn(extras: readonly ShareExtra[], showsView = false): readonly LinkExtra[] {
  return linkExtras.filter((extra) => extras.includes(extra === "views" && showsView ? "hidden" : extra));
}

/** Returns the design with the proposals that a report shows. */
export function sharedDesign(session: Session): Design {
  const { stored, proposalId } = session.getState();
  return withSharedProposals(stored, { proposalId, include: linkExtrasIn(uiStore(session).get(shareExtrasSlice)) });
}

/** Returns the design file to embed in an image or a report, or undefined unless the user asked for it. */
export function embeddedDesignFile(session: Session): string | undefined {
  const { stored, proposalId } = session.getState();
  const extras = uiStore(session).get(shareExtrasSlice);
  if (!extras.includes("design")) return undefined;
  return printEmbeddedDesign(withStoredProducts(stored), { proposalId, include: linkExtrasIn(extras) });
}

/** The command palette exports with the switches in Share, but doesn't show them. */
export function embeddingNoticeOf(session: Session): string {
  return uiStore(session).get(shareExtrasSlice).includes("design") ? "The file includes the editable design." : "";
}
