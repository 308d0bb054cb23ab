import { catalog, kindDirectory } from "#library/catalog.ts";
import { nodeCaption } from "#src/analysis/appearance/node-appearance.ts";
import { setParent } from "#src/core/design/commands/group-commands.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { descendantsOf } from "#src/core/design/queries.ts";
import { ascending } from "#src/core/util/collections.ts";
import type { Session } from "#src/editor/session/session.ts";
import { renderKindIcon } from "#src/editor/shared/kind-assets.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { CommandPalette, type PaletteCommand } from "#src/editor/widgets/command-palette.tsx";
import { rankCommands } from "#src/editor/widgets/rank-commands.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import type { TargetRequest } from "../canvas-state.ts";
import { isContainerKind, nameOf } from "../canvas-store.ts";
import { outermost } from "../containers.ts";
import { connect } from "../edges/connect-gesture.ts";
import { focusItem } from "../focus.ts";

/** Lets keyboard users pick a connection target or a parent container instead of dragging. */
export function TargetPicker() {
  const { canvas, session } = useCanvasTools();
  const choosing = useCanvas((state) => state.picker);
  const design = useSession((state) => (choosing === null ? null : state.diagram));
  if (choosing === null || design === null) return null;
  const { selectedNodes } = session.getState();
  const returnTo = choosing.type === "target" ? choosing.from : [...selectedNodes][0];
  const close = () => {
    canvas.setState({ picker: null });
    if (returnTo !== undefined) focusItem(returnTo);
  };
  const { placeholder, heading, commands } =
    choosing.type === "target"
      ? connectionOptions(session, design, choosing)
      : containerOptions(session, design, selectedNodes);
  const closingCommands = commands.map((command) => ({
    ...command,
    onRun: () => {
      close();
      command.onRun();
    },
  }));
  return (
    <CommandPalette
      onClose={close}
      placeholder={placeholder}
      find={(query) => [{ id: "choices", heading, commands: rankCommands(closingCommands, query) }]}
    />
  );
}

interface PickerOptions {
  readonly placeholder: string;
  readonly heading: string;
  readonly commands: readonly PaletteCommand[];
}

function connectionOptions(session: Session, design: Design, request: TargetRequest): PickerOptions {
  const { from, edge, among = design.nodes.values() } = request;
  const name = nameOf(design, from);
  return {
    placeholder: `Connect ${name} to`,
    heading: edge?.end === "source" ? `${name} is called by` : `${name} calls`,
    commands: [...among]
      // Groups and the component itself come last, because their connections are display-only.
      .sort(ascending((node) => Number(node.id === from || isContainerKind(node.kind))))
      .map((node) => ({ ...commandFor(node), onRun: () => connect(session, request, node.id) })),
  };
}

function containerOptions(session: Session, design: Design, selected: ReadonlySet<string>): PickerOptions {
  const ids = outermost(design, selected);
  const moving = new Set([...ids, ...ids.flatMap((id) => descendantsOf(design, id))]);
  const subject = ids.length === 1 ? nameOf(design, ids[0] ?? "") : `${ids.length} components`;
  const moveTo = (parent: string | null) =>
    session.runOrNotify(`Move ${subject}`, setParent, { ids, parent, kinds: kindDirectory });
  return {
    placeholder: `Move ${subject} to`,
    heading: "Groups",
    commands: [
      // This ID can't collide with a node ID, because node IDs never contain spaces.
      { id: "the open canvas", label: "Canvas", hint: "no group", onRun: () => moveTo(null) },
      ...[...design.nodes.values()]
        .filter((node) => isContainerKind(node.kind) && !moving.has(node.id))
        .map((node) => ({ ...commandFor(node), onRun: () => moveTo(node.id) })),
    ],
  };
}

export function commandFor(node: DesignNode): Omit<PaletteCommand, "onRun"> {
  const kind = catalog.get(node.kind);
  return {
    id: node.id,
    label: recordName(node),
    hint: kind === undefined ? node.kind : nodeCaption(node, kind),
    keywords: [node.kind, node.id],
    icon: renderKindIcon(node.kind),
  };
}
