import type { DesignNode, Position } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { type CollapsedView, collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import type { LabelShape } from "#src/core/design/geometry/label-shapes.ts";
import type { LabelPlacement } from "#src/core/design/geometry/place-labels.ts";
import type { JourneyRate } from "#src/editor/shared/journeys/journey-rates.ts";
import type { Guide } from "./alignment.ts";
import type { Detail, ScreenSize } from "./detail-levels.ts";
import type { Routes } from "./edges/edge-routes.ts";
import type { FlowEdge, FlowNode } from "./react-flow-nodes.ts";
import type { Expansion } from "./shards/expand-nodes.ts";

/** An edge that the user is creating or reconnecting. */
export interface PendingConnection {
  readonly from: string;
  /** If set, the user is moving this end of an existing edge, and `from` is the node at the other end. */
  readonly edge?: { readonly id: string; readonly end: "source" | "target" };
  /** Position of the unattached end, in canvas units. */
  readonly point: Position;
  readonly hoveredNodeId: string | null;
  /** In "drag" mode, releasing the button ends the gesture. In "press" mode, used for touch, the next click ends it. */
  readonly mode: "drag" | "press";
}

/** An open context menu, with its position in client pixels and the item that it applies to. */
export interface OpenMenu {
  readonly point: Position;
  readonly on: { readonly type: "node" | "edge"; readonly id: string } | { readonly type: "canvas" | "view" };
}

/** State of the picker that adds a node downstream of `from`. */
export interface NextNodeRequest {
  readonly from: string;
  readonly placement: "left" | "right" | "up" | "down" | { readonly center: Position };
  /** If set, the node is inserted into this edge instead of getting a new edge. */
  readonly insertEdgeId?: string;
}

/** State of the picker that chooses the other end of a connection. */
export interface TargetRequest extends Pick<PendingConnection, "from" | "edge"> {
  readonly type: "target";
  /** Limits the choices, such as to the members of the collapsed group that the connection was dropped on. */
  readonly among?: readonly DesignNode[];
}

export interface CanvasState {
  readonly nodes: FlowNode[];
  readonly edges: FlowEdge[];
  /** The part of the design that `nodes` and `edges` show. */
  readonly groups: CollapsedView;
  /** Absolute boxes of all nodes, in canvas units. */
  readonly boxes: BoxesById;
  /** Absolute boxes of the removed items that a version comparison shows. */
  readonly removedBoxes: BoxesById;
  /** While a database is expanded, `nodes` and `boxes` differ from the stored positions. */
  readonly expansion: Expansion | null;
  readonly routes: Routes;
  /** Edge label positions, computed by `syncEdgeLabels`. */
  readonly labels: ReadonlyMap<string, LabelPlacement<LabelShape>>;
  /** The selected journey's rates by edge ID, computed by `syncEdgeLabels`. */
  readonly journeyRates: ReadonlyMap<string, JourneyRate>;
  /** ID of the edge whose rate is being edited. */
  readonly rateEditorId: string | null;
  /** Horizontal offsets that move container titles away from crossing edges, computed by `syncContainerTitles`. */
  readonly titleShifts: ReadonlyMap<string, number>;
  readonly detail: Detail;
  /** The scale factor for labels: canvas units per screen pixel (at least 1), updated when zooming stops. */
  readonly unitsPerPixel: number;
  readonly size: ScreenSize;
  readonly hovered: string | null;
  /** True if the hovered item is a component and not a container. */
  readonly isComponentHovered: boolean;
  /** While the space bar is held, any drag pans the viewport. */
  readonly isSpaceHeld: boolean;
  readonly dropTarget: string | null;
  /** ID of the edge that the dragged node would be inserted into. */
  readonly insertInto: string | null;
  /** The database that the component being placed would become part of, with a description of the result. */
  readonly databaseDrop: { readonly id: string; readonly label: string } | null;
  /** Edges that have keyboard focus or are about to get it. They always keep their own DOM element. */
  readonly keyboardEdges: readonly string[];
  /** The edge that shows its rate because it has keyboard focus. */
  readonly focusedEdge: string | null;
  readonly guides: readonly Guide[];
  readonly connection: PendingConnection | null;
  readonly renaming: string | null;
  /** ID of the client node that is prompting the user for a request rate. */
  readonly ratePromptId: string | null;
  /** ID of the most recently added image, which can show an alt text prompt. */
  readonly altTextPromptId: string | null;
  readonly menu: OpenMenu | null;
  readonly next: NextNodeRequest | null;
  /** ID of the node whose component type picker is open. */
  readonly kindPickerNodeId: string | null;
  /** If true, the active tool stays selected after use. */
  readonly isToolLocked: boolean;
  /** The open picker, which selects either a connection target or a parent container for the selection. */
  readonly picker: TargetRequest | { readonly type: "container" } | null;
}

export const emptyCanvas: CanvasState = {
  nodes: [],
  edges: [],
  groups: collapsedViewOf(emptyDesign()),
  boxes: new Map(),
  removedBoxes: new Map(),
  expansion: null,
  routes: new Map(),
  labels: new Map(),
  journeyRates: new Map(),
  rateEditorId: null,
  titleShifts: new Map(),
  detail: "full",
  unitsPerPixel: 1,
  size: "whole",
  hovered: null,
  isComponentHovered: false,
  isSpaceHeld: false,
  dropTarget: null,
  insertInto: null,
  databaseDrop: null,
  keyboardEdges: [],
  focusedEdge: null,
  guides: [],
  connection: null,
  renaming: null,
  ratePromptId: null,
  altTextPromptId: null,
  menu: null,
  next: null,
  kindPickerNodeId: null,
  isToolLocked: false,
  picker: null,
};
