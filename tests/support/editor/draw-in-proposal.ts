import { expect } from "vitest";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { findProposal, saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import type { Annotation, Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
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

/** Gives each item that a proposal adds its own position and details, and pins a note to each component. */
export function drawEachInProposal(session: Session, name: string, image: DesignImage): void {
  const stored = session.getStored();
  const proposal = required(valueOrNull(findProposal(stored, name)), name);
  const { design } = applyProposal(stored, proposal);
  const nodes = new Map(design.nodes);
  const annotations = new Map(design.annotations);
  const added = [...nodes.values()].filter(({ id }) => !stored.nodes.has(id));
  for (const [index, node] of added.entries()) {
    const { id } = node;
    const position = node.parent ? { x: 40, y: 60 } : { x: -2000, y: 77 + 500 * index };
    nodes.set(id, { ...node, position, image: image.id, highlight: "teal", description: `About ${id}` });
    annotations.set(`pin-${id}`, {
      id: `pin-${id}`,
      type: "note",
      pinnedTo: id,
      position: { x: 8, y: 90 },
      text: "Pin",
    });
  }
  const edges = mapValues(
    design.edges,
    (edge): DesignEdge => (stored.edges.has(edge.id) ? edge : { ...edge, color: "red" }),
  );
  const images = new Map(design.images).set(image.id, image);
  const proposed: Design = { ...design, nodes, edges, annotations, images };
  expect(session.runOnStored("Draw", saveProposal, { ...proposal, proposed })).toBeNull();
}
