import { expect } from "vitest";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { findProposal, saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import type { Annotation, Design, DesignNode } from "#src/core/design/document.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";
import { indexById, mapValues } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { testPng } from "../design/sample-images.ts";

/** Gives a proposal what its block doesn't show: positions, icons, an image, a sticky note, and moved notes. */
export function drawInProposal(session: Session, name: string, image: DesignImage = testPng("img")): void {
  const stored = session.getStored();
  const proposal = required(valueOrNull(findProposal(stored, name)), name);
  const { design } = applyProposal(stored, proposal);
  const position = { x: -900, y: -900 };
  const style = (node: DesignNode): DesignNode =>
    stored.nodes.has(node.id) ? node : { ...node, position: { x: -2000, y: 77 }, icon: "none", image: image.id };
  const annotations: readonly Annotation[] = [
    ...[...design.annotations.values()].map((each) => ({ ...each, position: { x: 3, y: 4 } })),
    { id: `sticky-${proposal.id}`, type: "note", position, text: `Sticky in ${name}` },
  ];
  const proposed: Design = {
    ...design,
    nodes: mapValues(design.nodes, style),
    annotations: indexById(annotations),
    images: new Map(design.images).set(image.id, image),
  };
  expect(session.runOnStored("Draw", saveProposal, { ...proposal, proposed })).toBeNull();
}
