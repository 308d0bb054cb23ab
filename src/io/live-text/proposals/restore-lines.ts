import { kindDirectory } from "#library/catalog.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { diffDesigns } from "#src/core/design/change.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { isSameProposalName, type Proposal } from "#src/core/design/proposals/proposal.ts";
import { findOverlappedCards } from "#src/core/design/removed/overlapped-cards.ts";
import { type ItemRef, withoutItems } from "#src/core/design/removed/removed-items.ts";
import { addedItemKeys } from "#src/core/design/removed/removed-proposals.ts";
import { excluding, lookUpAll } from "#src/core/util/collections.ts";
import { Draft } from "../../text-syntax/design-draft.ts";
import { positionNewNodes } from "../../text-syntax/plan-text.ts";
import { onlyIn } from "../compare-text.ts";
import { findDisplaced, restoreItems } from "../restore-items.ts";
import { keepDrawing, matchTyped } from "./keep-drawing.ts";

interface RestoredLines {
  readonly design: Design;
  readonly returned: readonly ItemRef[];
}

/** Gives the design of an edited block its proposal's drawing, and that of the lines that return to it. */
export function restoreLines(
  stored: Design,
  proposal: Proposal,
  typed: Design,
  versions: readonly Proposal[],
): RestoredLines {
  const designOf = (version: Proposal): Design => matchTyped(stored, applyProposal(stored, version).design, typed);
  let drawn = designOf(proposal);
  let newKeys = excluding(addedItemKeys(diffDesigns(stored, typed)), addedItemKeys(proposal.change));
  const returned: ItemRef[] = [];
  for (const version of versions.filter(({ name }) => isSameProposalName(name, proposal.name))) {
    const remainingKeys = excluding(newKeys, addedItemKeys(version.change));
    if (remainingKeys.length === newKeys.length) continue;
    newKeys = remainingKeys;
    const past = designOf(version);
    const nodeIds = onlyIn(past, drawn, "nodes");
    const overlaps = findOverlappedCards(past, nodeIds, kindDirectory);
    const nodes = nodeIds.map((id): ItemRef => ({ table: "nodes", id, overlapped: overlaps.get(id) ?? [] }));
    const edges = onlyIn(past, drawn, "edges").map((id): ItemRef => ({ table: "edges", id }));
    const items = [...nodes, ...edges];
    drawn = restoreItems(drawn, { items, restoration: diffDesigns(withoutItems(past, items), past) }, typed);
    returned.push(...nodes.filter(({ id }) => drawn.nodes.has(id)));
  }
  const design = keepDrawing(stored, drawn, typed);
  const displaced = findDisplaced(design, returned).filter((id) => !stored.nodes.has(id));
  const draft = new Draft(design);
  for (const node of lookUpAll(design.nodes, displaced)) draft.nodes.set(node.id, omit(node, "position"));
  positionNewNodes(draft, new Set(displaced), {});
  return { design: draft.design, returned };
}
