import { LayoutGrid } from "lucide-react";
import {
  type ComponentProps,
  type KeyboardEvent,
  type ReactElement,
  type RefObject,
  useEffect,
  useMemo,
  useRef,
  useState,
} from "react";
import { catalog } from "#library/catalog.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { pendingComponent } from "#src/editor/shared/components/node-creation.ts";
import {
  changePaneLayout,
  paneToggleAction,
  smallTouchScreenQuery,
  usePaneLayout,
} from "#src/editor/shared/pane-layout.ts";
import { useRegisteredActions, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { hasShortcutModifier } from "#src/editor/widgets/dom-events.ts";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { ComponentList } from "./component-list.tsx";
import styles from "./palette.module.css";
import { useComponentButton } from "./use-component-button.ts";

/** The most common component types with short labels, in the order that a request passes through them. */
const commonKinds: readonly (readonly [kind: string, label: string])[] = [
  ["client", "Client"],
  ["load-balancer", "Balancer"],
  ["api-gateway", "Gateway"],
  ["service", "Service"],
  ["worker", "Worker"],
  ["cache", "Cache"],
  ["relational-database", "Database"],
  ["shard", "Shard"],
  ["read-replica", "Replica"],
  ["queue", "Queue"],
];

/** A column of the most common component types. More opens the searchable list of all types beside it. */
export function ComponentPalette(): ReactElement | null {
  const { isLeftFolded } = usePaneLayout();
  // Small touch screens have the common types in the bottom bar, so their palette is only the full list.
  const isListOnly = useMedia(smallTouchScreenQuery);
  const [isListOpen, setListOpen] = useState(false);
  // The buttons share one tab stop, which is the last focused button.
  const [tabStop, setTabStop] = useState(0);
  const palette = useRef<HTMLElement>(null);
  const moreButton = useRef<HTMLButtonElement>(null);
  const isShown = isListOnly ? isListOpen : !isLeftFolded;
  useRegisteredActions(
    useMemo(
      () => [paneToggleAction("toggle-parts", "Component palette", isShown, isListOnly ? setListOpen : showColumn)],
      [isShown, isListOnly],
    ),
  );
  useDismissList(isListOpen, setListOpen, palette);
  if (!isShown) return null;
  const closeList = () => setListOpen(false);
  const tabStopProps = (index: number) => ({ tabIndex: index === tabStop ? 0 : -1, onFocus: () => setTabStop(index) });
  return (
    <aside ref={palette} className={styles["palette"]} aria-label="Component palette">
      {isListOnly ? null : (
        <VerticalToolbar className={styles["column"]} aria-label="Common components" data-over-drawing>
          <div className={styles["tiles"]}>
            {commonKinds.map(([kind, label], index) => (
              <TileButton key={kind} kind={kind} label={label} onDrop={closeList} {...tabStopProps(index)} />
            ))}
          </div>
          <button
            type="button"
            {...tabStopProps(commonKinds.length)}
            ref={moreButton}
            className={styles["more"]}
            aria-label="More components"
            aria-expanded={isListOpen}
            onClick={() => setListOpen(!isListOpen)}
          >
            <LayoutGrid />
            More
          </button>
        </VerticalToolbar>
      )}
      {isListOpen ? (
        <ComponentList
          onDrop={closeList}
          onClose={() => {
            closeList();
            moreButton.current?.focus();
          }}
        />
      ) : null}
    </aside>
  );
}

function showColumn(isShown: boolean): void {
  changePaneLayout({ isLeftFolded: !isShown });
}

interface TileButtonProps {
  readonly kind: string;
  readonly label: string;
  readonly tabIndex: number;
  readonly onFocus: () => void;
  readonly onDrop: () => void;
}

function TileButton({ kind, label, onDrop, ...tabStopProps }: TileButtonProps): ReactElement {
  const definition = catalog.get(kind);
  return (
    <button
      type="button"
      {...tabStopProps}
      {...useComponentButton({ kind }, onDrop)}
      className={styles["tile"]}
      aria-label={definition?.title}
      title={`${definition?.title}: ${definition?.summary}`}
      data-palette-kind={kind}
    >
      <ComponentTile kind={kind} size={27} variant="soft" />
      {label}
    </button>
  );
}

/** Closes the list after the user picks a component or clicks elsewhere, because it covers part of the diagram. */
function useDismissList(
  isOpen: boolean,
  setOpen: (isOpen: boolean) => void,
  palette: RefObject<HTMLElement | null>,
): void {
  const { store } = useSessionCommands();
  useEffect(() => {
    if (!isOpen) return;
    const close = () => setOpen(false);
    const closeIfOutside = ({ target }: Event) => {
      if (target instanceof Node && palette.current?.contains(target) === false) close();
    };
    document.addEventListener("pointerdown", closeIfOutside, true);
    const unsubscribe = store.subscribe(({ tool }, before) => {
      if (tool !== before.tool && pendingComponent(tool) !== null) close();
    });
    return () => {
      document.removeEventListener("pointerdown", closeIfOutside, true);
      unsubscribe();
    };
  }, [isOpen, setOpen, palette, store]);
}

/**
 * A column of buttons that the arrow keys, Home, and End move between. The caller sets their `tabIndex`. Radix's toolbar
 * renders eight components for each button and then renders them again, which delays opening a design.
 */
function VerticalToolbar(props: ComponentProps<"div">): ReactElement {
  return <div {...props} role="toolbar" aria-orientation="vertical" onKeyDown={moveFocus} />;
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  if (hasShortcutModifier(event) || event.shiftKey) return;
  const buttons = [...event.currentTarget.querySelectorAll("button")];
  const index = buttons.findIndex((button) => button.matches(":focus"));
  const indexByKey: Readonly<Record<string, number>> = {
    ArrowUp: index - 1,
    ArrowDown: (index + 1) % buttons.length,
    Home: 0,
    PageUp: 0,
    End: -1,
    PageDown: -1,
  };
  const nextIndex = indexByKey[event.key];
  if (nextIndex === undefined) return;
  event.preventDefault();
  buttons.at(nextIndex)?.focus();
}
