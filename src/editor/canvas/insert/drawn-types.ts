import { Circle, Diamond, Frame, Group, PanelLeft, Square } from "lucide-react";
import type { ComponentType } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { required } from "#src/core/util/required.ts";
import type { Tool } from "#src/editor/session/session.ts";
import { plainKind } from "#src/editor/shared/components/node-suggestions.ts";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";

/** One of the things that the box tool or the container tool can draw. */
interface DrawnType {
  readonly title: string;
  readonly Icon: ComponentType;
  readonly tool: Tool;
}

export const boxTypes: readonly DrawnType[] = [
  { title: "Component", Icon: PanelLeft, tool: { insert: plainKind } },
  { title: "Rectangle", Icon: Square, tool: { insert: plainKind, variant: "rectangle" } },
  { title: "Ellipse", Icon: Circle, tool: { insert: plainKind, variant: "ellipse" } },
  { title: "Diamond", Icon: Diamond, tool: { insert: plainKind, variant: "diamond" } },
];

function kindType(id: string): DrawnType {
  const { title } = required(catalog.get(id), "the container type");
  return { title, Icon: required(kindIcons.get(id), "the type's icon"), tool: { insert: id } };
}

export const containerTypes: readonly DrawnType[] = [
  kindType("boundary"),
  { title: "Group", Icon: Group, tool: { insert: "boundary", variant: "group" } },
  { title: "Frame", Icon: Frame, tool: { write: "frame" } },
  ...[...catalog.keys()].filter((id) => id !== "boundary" && kindDirectory.isContainer(id)).map(kindType),
];
