import { X } from "lucide-react";
import { type ReactElement, type ReactNode, useCallback, useLayoutEffect, useState } from "react";
import {
  bottomPaneBounds,
  changePaneLayout,
  choosePaneOpen,
  rightPaneBounds,
  smallTouchScreenQuery,
  usePaneLayout,
  useRevealRequestedPage,
} from "#src/editor/shared/pane-layout.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { ErrorBoundary } from "#src/editor/widgets/error-boundary.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { ResizablePane } from "#src/editor/widgets/resizable-pane.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { CommandDialog } from "./command-dialog.tsx";
import { Dock } from "./dock.tsx";
import { FindDialog } from "./find-dialog.tsx";
import { SessionBanners } from "./session-banners.tsx";
import styles from "./shell.module.css";
import { type ShellDialog, useShellActions } from "./shell-actions.ts";
import { ShortcutsDialog } from "./shortcuts-dialog.tsx";
import { TopBar } from "./top-bar.tsx";
import { useAutoOpenPane } from "./use-auto-open-pane.ts";
import { useNotices } from "./use-notices.ts";
import { usePaneOverlay } from "./use-pane-overlay.ts";
import { useRefitForPlayer } from "./use-refit-for-player.ts";
import { useShortcuts } from "./use-shortcuts.ts";

interface ShellProps {
  /** The component palette. Null in read-only views. */
  readonly palette: ReactNode;
  /** The drawing tools in the top bar. */
  readonly tools: ReactNode;
  /** A row below the top bar. */
  readonly bar?: ReactNode;
  /** The bottom bar on small touch screens, with the analysis tabs and the most common components. */
  readonly touchBar: ReactNode;
  readonly canvas: ReactNode;
  readonly quickAdd: ReactNode;
  readonly loadSlider: ReactNode;
  /** The analysis pane and the inspector. */
  readonly pane: ReactNode;
  /** A custom title for the side pane. A pane with a custom title can't be collapsed. */
  readonly paneName?: string;
  /** Banners about browser storage. */
  readonly notices?: ReactNode;
  /** The collaborators shown in the top bar. */
  readonly people: ReactNode;
  readonly shareEntries: ReactElement;
  readonly onHome: () => void;
}

/** Lays out the editor's top bar, panes, and dialogs, and handles shortcuts. The caller supplies the content. */
export function Shell(props: ShellProps) {
  const { palette, tools, touchBar, canvas, quickAdd, loadSlider, pane, paneName, notices, shareEntries, onHome } =
    props;
  const session = useSessionCommands();
  const layout = usePaneLayout();
  const isTouchScreen = useMedia("(pointer: coarse)");
  const [dialog, setDialog] = useState<ShellDialog | null>(null);
  const canCollapsePane = paneName === undefined;
  const isRightShown = !layout.isRightFolded || !canCollapsePane;
  const retryOnChange = useRetryOnChange();
  const playerSlot = useRefitForPlayer();
  useAutoOpenPane(canCollapsePane);
  useShellActions({
    showDialog: setDialog,
    showPane: canCollapsePane ? choosePaneOpen : null,
    isPaneShown: isRightShown,
  });
  const isPaneOverlay = usePaneOverlay(isRightShown && canCollapsePane);
  const isBottomSheet = useMedia(smallTouchScreenQuery);
  useNotices();
  const close = () => setDialog(null);
  useRevealRequestedPage();
  useLayoutEffect(() => {
    document.documentElement.toggleAttribute("data-editor", true);
    return () => document.documentElement.removeAttribute("data-editor");
  }, []);
  return (
    <div className={styles["shell"]}>
      <TopBar
        onHome={onHome}
        onSearch={() => setDialog("search")}
        tools={
          <ErrorBoundary subscribeToRetry={retryOnChange} areaName="The toolbar">
            {tools}
          </ErrorBoundary>
        }
        people={props.people}
        shareEntries={shareEntries}
      />
      {props.bar}
      <div className={styles["body"]}>
        <main className={styles["stage"]} data-palette={palette === null || layout.isLeftFolded ? undefined : ""}>
          <div className={styles["palette"]} data-region="palette">
            <ErrorBoundary subscribeToRetry={retryOnChange} areaName="The component palette">
              {palette}
            </ErrorBoundary>
          </div>
          <div className={styles["banners"]} data-banners="lines">
            {notices}
            <SessionBanners />
          </div>
          <div className={styles["region"]} data-region="canvas">
            <ErrorBoundary subscribeToRetry={retryOnChange} areaName="The canvas">
              {canvas}
            </ErrorBoundary>
          </div>
          <Dock>
            <div className={styles["selection"]} data-slot="selection" />
            <div className={styles["quickAdd"]}>
              <ErrorBoundary subscribeToRetry={retryOnChange} areaName="Quick add">
                {quickAdd}
              </ErrorBoundary>
            </div>
            <div ref={playerSlot} className={styles["loadSlider"]} data-region="dial">
              <ErrorBoundary subscribeToRetry={retryOnChange} areaName="The load slider">
                {loadSlider}
              </ErrorBoundary>
            </div>
            {isTouchScreen ? touchBar : null}
          </Dock>
        </main>
        <ResizablePane
          label={paneName ?? "Analysis"}
          {...(isBottomSheet
            ? { side: "bottom", size: layout.low, ...bottomPaneBounds }
            : { side: "right", size: layout.right, ...rightPaneBounds })}
          collapsed={!isRightShown}
          onSizeCommit={(size) => {
            changePaneLayout(isBottomSheet ? { low: size } : { right: size });
            if (!isPaneOverlay) refitDiagram(session);
          }}
          {...(canCollapsePane && { onCollapsedChange: (isCollapsed: boolean) => choosePaneOpen(!isCollapsed) })}
        >
          {isPaneOverlay && canCollapsePane ? (
            <IconButton
              className={styles["close"]}
              label="Close analysis pane"
              icon={<X size={16} />}
              onClick={() => choosePaneOpen(false)}
            />
          ) : null}
          <div className={styles["region"]} data-region="pane">
            <ErrorBoundary subscribeToRetry={retryOnChange} areaName="The analysis pane">
              {pane}
            </ErrorBoundary>
          </div>
        </ResizablePane>
      </div>
      <CommandDialog open={dialog === "search"} onClose={close} />
      <FindDialog open={dialog === "find"} onClose={close} />
      <ShortcutsDialog open={dialog === "help"} onClose={close} />
      <Shortcuts />
    </div>
  );
}

/** A separate component, so that registering or removing an action doesn't rerender the shell. */
function Shortcuts() {
  useShortcuts();
  return null;
}

/** Returns a subscribe function that lets error boundaries retry after the design or its analysis changes. */
function useRetryOnChange(): (retry: () => void) => () => void {
  const { store } = useSessionCommands();
  return useCallback(
    (retry) =>
      store.subscribe((now, before) => {
        if (now.design !== before.design || now.report !== before.report) retry();
      }),
    [store],
  );
}
