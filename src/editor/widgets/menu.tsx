import { Check, ChevronRight } from "lucide-react";
import { Portal, DropdownMenu as Primitive } from "radix-ui";
import { isValidElement, type KeyboardEvent, type ReactElement, type ReactNode, useContext } from "react";
import { classNames } from "./class-names.ts";
import { consumeEvent, hasShortcutModifier, keepFocus } from "./dom-events.ts";
import { isolateRtl } from "./isolate-rtl.tsx";
import { formatShortcut } from "./kbd.tsx";
import styles from "./menu.module.css";
import { PortalContainer } from "./portal-container.tsx";
import { isComposing } from "./shortcuts.ts";

interface MenuAction {
  readonly kind?: "action";
  readonly id: string;
  readonly label: string;
  readonly icon?: ReactNode;
  readonly shortcut?: string | undefined;
  /** In a `MenuAtPoint`, typing this letter selects the entry. */
  readonly letter?: string;
  readonly danger?: boolean;
  /** If set, the entry is disabled and shows this reason. */
  readonly disabledReason?: string | undefined;
  /** If set, the entry is a checkbox item. */
  readonly checked?: boolean;
  readonly onSelect: () => void;
}

interface MenuSeparator {
  readonly kind: "separator";
  readonly id: string;
}

interface MenuGroup {
  readonly kind: "group";
  readonly id: string;
  readonly label: string;
  readonly items: readonly MenuEntry[];
}

interface Submenu {
  readonly kind: "submenu";
  readonly id: string;
  readonly label: string;
  readonly icon?: ReactNode;
  readonly items: Items;
}

/**
 * A list of entries, or an element that renders `MenuEntries`. The element is mounted only while the menu is open, so a
 * closed menu subscribes to nothing.
 */
type Items = readonly MenuEntry[] | ReactElement;

const isElement = (items: Items): items is ReactElement => isValidElement(items);

export type MenuEntry = MenuAction | MenuSeparator | MenuGroup | Submenu;

/** If any entry has an icon or a check mark, all entries reserve space for it, so that the labels align. */
function hasAnyIcon(entries: readonly MenuEntry[]): boolean {
  return entries.some((entry) => {
    if (entry.kind === "separator") return false;
    if (entry.kind === "group") return hasAnyIcon(entry.items);
    return entry.icon !== undefined || (entry.kind !== "submenu" && entry.checked !== undefined);
  });
}

interface EntryProps {
  readonly entry: MenuEntry;
  readonly hasIcons: boolean;
}

function Entry({ entry, hasIcons }: EntryProps) {
  if (entry.kind === "separator") return <Primitive.Separator className={styles["separator"]} />;
  if (entry.kind === "group") {
    return (
      <Primitive.Group>
        <Primitive.Label className={styles["heading"]}>{entry.label}</Primitive.Label>
        <MenuEntries entries={entry.items} hasIcons={hasIcons} />
      </Primitive.Group>
    );
  }
  if (entry.kind === "submenu") {
    return (
      <Primitive.Sub>
        <Primitive.SubTrigger className={styles["item"]}>
          {hasIcons ? <span className={styles["icon"]}>{entry.icon}</span> : null}
          <span className={styles["label"]}>{entry.label}</span>
          <span className={styles["icon"]}>
            <ChevronRight />
          </span>
        </Primitive.SubTrigger>
        <Primitive.SubContent className={styles["menu"]} sideOffset={2} collisionPadding={8}>
          {isElement(entry.items) ? entry.items : <MenuEntries entries={entry.items} />}
        </Primitive.SubContent>
      </Primitive.Sub>
    );
  }
  const keys = entry.shortcut ?? entry.letter;
  const content = (
    <>
      {hasIcons ? <span className={styles["icon"]}>{entry.icon ?? (entry.checked && <Check />)}</span> : null}
      <span className={styles["label"]}>
        {isolateRtl(entry.label)}
        {entry.disabledReason === undefined ? null : (
          <span className={styles["reason"]}>{isolateRtl(entry.disabledReason)}</span>
        )}
      </span>
      {entry.icon && entry.checked ? <Check size={14} /> : null}
      {keys === undefined ? null : <span className={styles["keys"]}>{formatShortcut(keys)}</span>}
    </>
  );
  const shared = {
    className: classNames(styles["item"], entry.danger === true && styles["danger"]),
    disabled: entry.disabledReason !== undefined,
    onSelect: entry.onSelect,
  };
  return entry.checked === undefined ? (
    <Primitive.Item {...shared}>{content}</Primitive.Item>
  ) : (
    <Primitive.CheckboxItem {...shared} checked={entry.checked}>
      {content}
    </Primitive.CheckboxItem>
  );
}

export function MenuEntries({
  entries,
  hasIcons = hasAnyIcon(entries),
}: {
  readonly entries: readonly MenuEntry[];
  readonly hasIcons?: boolean;
}) {
  return entries.map((entry) => <Entry key={entry.id} entry={entry} hasIcons={hasIcons} />);
}

interface MenuProps {
  /** The button that opens the menu. Must be a single element. */
  readonly trigger: ReactNode;
  readonly items: Items;
  readonly align?: "start" | "center" | "end";
}

export function Menu({ trigger, items, align = "start" }: MenuProps) {
  const container = useContext(PortalContainer);
  return (
    <Primitive.Root modal={false}>
      <Primitive.Trigger asChild>{trigger}</Primitive.Trigger>
      <Primitive.Portal container={container}>
        <Primitive.Content className={styles["menu"]} align={align} sideOffset={4} collisionPadding={8}>
          {isElement(items) ? items : <MenuEntries entries={items} />}
        </Primitive.Content>
      </Primitive.Portal>
    </Primitive.Root>
  );
}

interface MenuAtPointProps {
  /** The position in client pixels. */
  readonly point: { readonly x: number; readonly y: number };
  readonly label: string;
  readonly items: readonly MenuEntry[];
  readonly onClose: () => void;
}

/** The widest menu with its margins, in pixels. */
const maxMenuSpan = 330;

/** A menu that opens at given coordinates, for callers such as the canvas that do their own hit testing. */
export function MenuAtPoint({ point, label, items, onClose }: MenuAtPointProps) {
  const container = useContext(PortalContainer);
  const hasSpaceBeside = Math.max(point.x, window.innerWidth - point.x) >= maxMenuSpan;

  function selectByLetter(event: KeyboardEvent): void {
    if (isComposing(event) || hasShortcutModifier(event)) return;
    const letter = event.key.toUpperCase();
    // If no entry has focus, Enter selects the first entry that has a letter shortcut.
    const isEnterWithoutFocus = event.key === "Enter" && event.target === event.currentTarget;
    const entry = items.find(
      (other) => "letter" in other && other.letter !== undefined && (isEnterWithoutFocus || other.letter === letter),
    );
    if (entry === undefined || !("onSelect" in entry)) return;
    consumeEvent(event);
    onClose();
    entry.onSelect();
  }

  return (
    <Primitive.Root key={`${point.x},${point.y}`} modal={false} open onOpenChange={(open) => open || onClose()}>
      <Portal.Root container={container}>
        <Primitive.Trigger asChild>
          <span className={styles["point"]} style={{ left: point.x, top: point.y }} aria-hidden="true" />
        </Primitive.Trigger>
      </Portal.Root>
      <Primitive.Portal container={container}>
        <Primitive.Content
          className={styles["menu"]}
          // Beside the point, a tall menu can slide up and use the window's whole height.
          side={hasSpaceBeside ? "right" : "bottom"}
          align="start"
          sideOffset={2}
          collisionPadding={8}
          aria-label={label}
          aria-labelledby={undefined}
          onCloseAutoFocus={keepFocus}
          onKeyDownCapture={selectByLetter}
        >
          <MenuEntries entries={items} />
        </Primitive.Content>
      </Primitive.Portal>
    </Primitive.Root>
  );
}
