// The test bundles this file, because Playwright can't load the catalog.
import { catalog, kindDirectory as kinds, kindTitle } from "#library/catalog.ts";
import { createView } from "#src/analysis/appearance/views/create-view.ts";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { peersOf } from "#src/analysis/sets/equal-members.ts";
import { productName } from "#src/core/component-api/product-name.ts";
import { omit, put } from "#src/core/design/commands/command-result.ts";
import { duplicateItems } from "#src/core/design/commands/insert-copies.ts";
import type { Annotation, Design, DesignNode } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import { type BoxesById, expandBox } from "#src/core/design/geometry/box.ts";
import { nextId } from "#src/core/design/ids.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { idsOf, mapValues } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import type { Result } from "#src/core/util/result.ts";

export interface Tabs {
  readonly isView: boolean;
  readonly isProposal: boolean;
}

/** The diagram that one pair of tabs shows. */
export interface Diagram {
  /** The whole model, also in a view. */
  readonly model: Design;
  readonly shown: Design;
  readonly boxes: BoxesById;
  readonly containers: ReadonlySet<string>;
  /** True for a view that has no stored position for a member, because another diagram added or regrouped it. */
  readonly hasUnplacedItems: boolean;
  /** Returns the members of a component's set, as its connections show it. */
  readonly peersOf: (id: string) => readonly string[];
  /** Whether a component has the name of its type, product, or preset. */
  readonly hasDefaultName: (node: DesignNode) => boolean;
}

function unwrap<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

export const readStored = (text: string): Design => unwrap(readDesignFile(text, kinds));

function hasDefaultName({ kind, name, product }: DesignNode): boolean {
  const presetNames = catalog.get(kind)?.presets.map(({ title }) => productName(title)) ?? [];
  return [kindTitle(kind), product, ...presetNames].includes(name);
}

export function diagramIn(stored: Design, { isView, isProposal }: Tabs): Diagram {
  const proposal = required(stored.proposals.get("proposal"), "the proposal");
  const model = isProposal ? applyProposal(stored, proposal).design : stored;
  const view = required(model.views.get("view"), "the view");
  const shown = isView ? visibleSubset(diagramOf(model, view)) : model;
  const isPlaced = ({ id, parent }: DesignNode) => view.nodes?.some((node) => node.id === id && node.parent === parent);
  const hasUnplacedItems = isView && ![...shown.nodes.values()].every(isPlaced);
  const containers = new Set(idsOf([...model.nodes.values()].filter(({ kind }) => kinds.isContainer(kind))));
  const unrouted = { ...model, journeys: mapValues(model.journeys, (journey) => omit(journey, "route")) };
  return {
    model,
    shown,
    boxes: itemBoxesOf(shown, kinds.isContainer),
    containers,
    hasUnplacedItems,
    peersOf: (id) => peersOf(inferTraffic(unrouted), catalog, id),
    hasDefaultName,
  };
}

/**
 * Adds a frame around the client, an arrow, a locked component, a view of the outermost container, and a proposal with
 * one more component.
 */
export function withViewAndProposal(text: string): string {
  const design = readStored(text);
  const nodes = [...design.nodes.values()];
  const find = (isMatch: (node: DesignNode) => boolean) => required(nodes.find(isMatch), "a component");
  const client = find(({ kind }) => kind === "client");
  const cache = find(({ kind }) => kind === "cache");
  const outermost = find(({ kind, parent }) => kinds.isContainer(kind) && parent === undefined);
  const other = find((node) => node !== client && !kinds.isContainer(node.kind));
  const { x, y, width, height } = expandBox(
    required(itemBoxesOf(design, kinds.isContainer).get(client.id), "a box"),
    12,
  );
  const frame: Annotation = { id: "frame", type: "frame", text: "Users", position: { x, y }, size: { width, height } };
  const arrow: Annotation = { id: "arrow", type: "arrow", ends: [{ x: x - 120, y: y - 40 }, { at: client.id }] };
  const drawn = {
    ...design,
    nodes: put(design.nodes, { ...other, locked: true }),
    annotations: put(put(design.annotations, frame), arrow),
  };
  const view = { ...createView(drawn, { name: "Inside", members: [outermost.id] }), id: "view" };
  const current = { ...drawn, views: put(drawn.views, view) };
  const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(current, prefix, reserved);
  const copied = unwrap(duplicateItems(current, { ids: [cache.id], newId, offset: { x: 0, y: 4 }, kinds }));
  const proposed = finishEdit(current, copied);
  return printDesignFile(unwrap(saveProposal(current, { id: "proposal", name: "Second cache", proposed })));
}
