import {
  Eraser,
  Frame,
  Hand,
  ImagePlus,
  LayoutGrid,
  type LucideIcon,
  MousePointer2,
  MoveUpRight,
  Pencil,
  Square,
  StickyNote,
  Type,
  UserRound,
} from "lucide-react";
import { Toolbar } from "radix-ui";
import type { Tool } from "#src/editor/session/session.ts";
import { useAction, useSession } from "#src/editor/ui-store/use-session.ts";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import styles from "./tool-column.module.css";

/**
 * The toolbar's button groups. Each entry has an action ID, an icon, and the tool that it activates. Unregistered
 * actions are hidden.
 */
const tools: readonly (readonly (readonly [id: string, icon: LucideIcon, toolName?: string])[])[] = [
  [
    ["tool-select", MousePointer2, "select"],
    ["tool-pan", Hand, "pan"],
  ],
  [
    ["tool-box", Square, "undecided"],
    ["tool-actor", UserRound, "client"],
    ["tool-arrow", MoveUpRight, "arrow"],
  ],
  [
    ["add-text", Type, "text"],
    ["add-note", StickyNote, "note"],
    ["add-picture", ImagePlus],
    ["tool-pen", Pencil, "pen"],
    ["tool-eraser", Eraser, "eraser"],
    ["add-frame", Frame, "frame"],
  ],
  [["toggle-parts", LayoutGrid]],
];

export function ToolColumn() {
  return (
    <Toolbar.Root className={styles["column"]} orientation="vertical" aria-label="Tools" data-over-drawing>
      {tools.map((group) => (
        <div key={group[0]?.[0]} className={styles["group"]}>
          {group.map(([id, icon, toolName]) => (
            <ToolButton key={id} id={id} icon={icon} toolName={toolName} />
          ))}
        </div>
      ))}
    </Toolbar.Root>
  );
}

interface ToolButtonProps {
  readonly id: string;
  readonly icon: LucideIcon;
  readonly toolName: string | undefined;
}

function ToolButton({ id, icon: Icon, toolName }: ToolButtonProps) {
  const found = useAction(id);
  const isOn = useSession(({ tool }) => found?.action.isOn?.() ?? toolNameOf(tool) === toolName);
  if (found === null) return null;
  const { name, shortcuts, run } = found.action;
  const shortcutKey = shortcuts.find((keys) => keys.length === 1);
  return (
    <Tooltip content={name} shortcut={shortcutKey} side="right">
      <Toolbar.Button
        className={styles["tool"]}
        aria-label={name}
        aria-keyshortcuts={shortcutKey}
        aria-pressed={isOn}
        onClick={run}
      >
        <Icon />
        {shortcutKey === undefined ? null : <small aria-hidden="true">{shortcutKey}</small>}
      </Toolbar.Button>
    </Tooltip>
  );
}

/** Returns the tool's name, such as "pan", or the type that it adds, such as "client". */
function toolNameOf(tool: Tool): string {
  return typeof tool === "string" ? tool : Object.values(tool).join(" ");
}
