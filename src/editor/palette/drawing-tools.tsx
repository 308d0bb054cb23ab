import {
  ChevronDown,
  Eraser,
  Frame,
  Hand,
  ImagePlus,
  type LucideIcon,
  Minus,
  MousePointer2,
  MoveUpRight,
  Pencil,
  Square,
  StickyNote,
  Type,
  UserRound,
} from "lucide-react";
import { Toolbar } from "radix-ui";
import type { ReactElement, ReactNode } from "react";
import type { Tool } from "#src/editor/session/session.ts";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { isContainerTool, pendingComponent, toolNameOf } from "#src/editor/shared/components/node-creation.ts";
import { wideToolbarQuery } from "#src/editor/shared/pane-layout.ts";
import { useAction, useActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { Menu, MenuEntries, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import styles from "./drawing-tools.module.css";

interface ToolEntry {
  readonly actionId: string;
  readonly Icon: LucideIcon;
  /** The `buttonNameOf` the tool that the action activates, if any. */
  readonly toolName?: string;
}

/** In display order. The entries that don't get a button go to the overflow menu. */
const entries: readonly ToolEntry[] = [
  { actionId: "tool-select", Icon: MousePointer2, toolName: "select" },
  { actionId: "tool-pan", Icon: Hand, toolName: "pan" },
  { actionId: "tool-box", Icon: Square, toolName: "undecided" },
  { actionId: "tool-arrow", Icon: MoveUpRight, toolName: "arrow" },
  { actionId: "add-text", Icon: Type, toolName: "text" },
  { actionId: "add-note", Icon: StickyNote, toolName: "note" },
  { actionId: "tool-pen", Icon: Pencil, toolName: "pen" },
  { actionId: "tool-container", Icon: Frame, toolName: "container" },
  { actionId: "tool-eraser", Icon: Eraser, toolName: "eraser" },
  { actionId: "tool-line", Icon: Minus, toolName: "line" },
  { actionId: "tool-actor", Icon: UserRound },
  { actionId: "add-picture", Icon: ImagePlus },
];

/** The drawing tools, as a row of buttons. The overflow menu appears in narrow windows, and while one of its tools is active. */
export function DrawingTools(): ReactElement {
  const isWide = useMedia(wideToolbarQuery);
  const isMedium = useMedia("(min-width: 1000px), (min-width: 900px) and (not (pointer: coarse))");
  const buttonCount = isWide ? 8 : isMedium ? 4 : 0;
  const overflow = entries.slice(buttonCount);
  const active = useSession(({ tool }) => overflow.find(({ toolName }) => toolName === buttonNameOf(tool)));
  const TriggerIcon = active?.Icon ?? ChevronDown;
  return (
    <Toolbar.Root className={styles["tools"]} aria-label="Tools">
      {entries.slice(0, buttonCount).map((entry) => (
        <ToolButton key={entry.actionId} {...entry} />
      ))}
      {isWide && active === undefined ? null : (
        <Menu
          trigger={
            <Toolbar.Button className={styles["tool"]} aria-label="More tools" data-active={active && ""}>
              <TriggerIcon />
            </Toolbar.Button>
          }
          items={<OverflowEntries tools={overflow} />}
        />
      )}
    </Toolbar.Root>
  );
}

function ToolButton({ actionId, Icon, toolName }: ToolEntry): ReactNode {
  const found = useAction(actionId);
  const isActive = useSession(({ tool }) => buttonNameOf(tool) === toolName);
  if (found === null) return null;
  const { name, shortcuts, run } = found.action;
  const shortcut = shortcuts.find((keys) => keys.length === 1);
  return (
    <Tooltip content={name} shortcut={shortcut}>
      <Toolbar.Button
        className={styles["tool"]}
        aria-label={name}
        aria-keyshortcuts={shortcut}
        aria-pressed={isActive}
        onClick={run}
      >
        <Icon />
      </Toolbar.Button>
    </Tooltip>
  );
}

function OverflowEntries({ tools }: { readonly tools: readonly ToolEntry[] }): ReactElement {
  const actions = useActions();
  const state = useSession((current) => current);
  const toolEntries = tools.flatMap(({ actionId, Icon }) =>
    actionEntries([actionId], actions, state).map((entry): MenuEntry => ({ ...entry, ...{ icon: <Icon /> } })),
  );
  return <MenuEntries entries={[...toolEntries, ...actionEntries(["-", "keep-tool"], actions, state)]} />;
}

/** All shapes share one button, and so do all containers. */
function buttonNameOf(tool: Tool): string {
  return isContainerTool(tool) ? "container" : (pendingComponent(tool)?.kind ?? toolNameOf(tool));
}
