import { catalog, kindDirectory, kindTitle } from "#library/catalog.ts";
import { groupPurpose } from "#src/analysis/appearance/is-group.ts";
import { productOfPreset } from "#src/analysis/appearance/products-of.ts";
import { presetForName } from "#src/analysis/inference/names/preset-for-name.ts";
import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import { productName } from "#src/core/component-api/product-name.ts";
import { connectNodes } from "#src/core/design/commands/edge-commands.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import type { Command, Design, DesignEdge, DesignNode, Position, Settings } from "#src/core/design/document.ts";
import { centerOf, roundPoint, type Size, zeroPoint } from "#src/core/design/geometry/box.ts";
import { iconBoxOf } from "#src/core/design/geometry/icon-box.ts";
import { nextId } from "#src/core/design/ids.ts";
import { nextNodeName } from "#src/core/design/names.ts";
import { emptyContainerSize, iconCardSize, nodeSize } from "#src/core/design/node-sizes.ts";
import { cardStyleOf, inDesignStyle } from "#src/core/design/style/card-style.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import type { SessionState, Tool } from "#src/editor/session/session.ts";

/** A component, or else a plain shape or group. */
export type NodeChoice = ComponentChoice & Pick<Extract<Tool, { insert: string }>, "variant">;

/** Returns the tool's name, such as "pan", or the type that it adds, such as "client". */
export function toolNameOf(tool: Tool): string {
  if (typeof tool === "string") return tool;
  return "write" in tool ? tool.write : (tool.variant ?? tool.insert);
}

export function isContainerTool(tool: Tool): boolean {
  const name = toolNameOf(tool);
  return name === "frame" || name === "group" || kindDirectory.isContainer(name);
}

/** Returns the component that the next canvas click places, or null if another tool is active. */
export function pendingComponent(tool: Tool): NodeChoice | null {
  if (typeof tool === "string" || "write" in tool) return null;
  const { insert, ...choice } = tool;
  return { kind: insert, ...choice };
}

export function componentTitle({ kind, preset, product, variant }: NodeChoice): string {
  if (variant !== undefined) return capitalize(variant);
  if (product !== undefined) return product;
  return preset === undefined ? kindTitle(kind) : productName(preset);
}

const initialShapeSize: Size = { width: 160, height: 96 };

export function initialNodeSize(design: Design, { kind, variant }: NodeChoice): Size {
  if (kindDirectory.isContainer(kind)) return emptyContainerSize;
  return variant === undefined ? newComponentSize(design) : initialShapeSize;
}

export function newComponentSize(design: Design): Size {
  return cardStyleOf(design, kindDirectory.isContainer) === "icon" ? iconCardSize : nodeSize;
}

/** Returns the center of a new component that appears at a point. An icon is above the center of its box. */
export function newCenterAt(design: Design, point: Position): Position {
  const icon = iconBoxOf(createNode(design, { kind: "service" }, zeroPoint, null));
  return icon === undefined ? point : { x: point.x, y: point.y + iconCardSize.height / 2 - centerOf(icon).y };
}

function variantFields({ variant }: NodeChoice): Partial<DesignNode> {
  if (variant === "group") return { settings: { purpose: groupPurpose } };
  return variant === undefined ? {} : { shape: variant, size: initialShapeSize, textSize: "medium" };
}

/** Creates a node with an ID and a name that are unique in the design. */
export function createNode(
  design: Design,
  component: NodeChoice,
  position: Position,
  parent: string | null,
): DesignNode {
  const kind = catalog.get(component.kind);
  const preset = kind?.presets.find(({ title }) => title === component.preset);
  const product = component.product ?? (kind && preset && productOfPreset(preset.title, kind));
  const settings = component.product ? presetForName(component.product, component.kind) : preset?.settings;
  // A CDN's product doesn't say what it caches.
  const caching = component.kind === "cdn" && product ? ["hitRatio", "ttlMs"] : [];
  const guessed = Object.fromEntries(caching.filter((key) => settings?.[key]).map((key) => [key, "product"]));
  const id = nextId(design, component.variant ?? component.kind);
  const node: DesignNode = {
    id,
    kind: component.kind,
    name: nextNodeName(design, componentTitle(component)),
    ...definedFields({ product }),
    ...(parent === null ? {} : { parent }),
    position: roundPoint(position),
    ...(kindDirectory.isContainer(component.kind) ? { size: emptyContainerSize } : {}),
    // The cast is safe because the conformance tests check that every preset is valid JSON settings.
    ...(settings && { settings: settings as Settings }),
    guessed: component.kind === "undecided" ? { kind: "name" } : guessed,
    ...variantFields(component),
  };
  return inDesignStyle(design, node, kindDirectory.isContainer);
}

/** Returns an unused default name based on the node's component type. */
export function defaultNodeName(design: Design, id: string): string {
  return nextNodeName(design, componentTitle({ kind: design.nodes.get(id)?.kind ?? "" }));
}

/** True if the node still has its default name: the type's title, with an optional number. */
export function hasDefaultName(design: Design, id: string): boolean {
  const { kind = "", name } = design.nodes.get(id) ?? {};
  return name === undefined || name.replace(/ \d+$/, "") === componentTitle({ kind });
}

/** Returns the only selected component, or null. An annotation or a group can't be a caller. */
export function selectedCaller({
  design,
  selectedNodes,
}: Pick<SessionState, "design" | "selectedNodes">): DesignNode | null {
  const [firstId, ...others] = selectedNodes;
  const node = others.length === 0 ? design.nodes.get(firstId ?? "") : undefined;
  return node === undefined || kindDirectory.isContainer(node.kind) ? null : node;
}

/** Clients and groups can't be called. */
export function isCallable(kind: string): boolean {
  return catalog.get(kind)?.role !== "source" && !kindDirectory.isContainer(kind);
}

/** Adds a node and an edge from `source` to it in one undo step. */
export const addConnectedNode: Command<{ readonly node: DesignNode; readonly source: string }> = (
  design,
  { node, source },
) => {
  const added = addNode(design, { node, kinds: kindDirectory });
  if (!added.ok) return added;
  return connectNodes(added.value, { edge: newEdge(added.value, source, node.id), kinds: kindDirectory });
};

export function newEdge(design: Design, source: string, target: string): DesignEdge {
  return { id: nextId(design, `${source}-to-${target}`.slice(0, 56)), source, target, guessed: {} };
}
