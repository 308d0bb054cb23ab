import { X } from "lucide-react";
import { type ReactNode, type RefCallback, useCallback, useEffect, useLayoutEffect, useState } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { hasChanged } from "#src/editor/session/has-changed.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { isPaneClosedIn, setPaneClosedIn } from "#src/editor/shared/closed-panes.ts";
import { isSequenceOpenSlice } from "#src/editor/shared/journeys/sequence-view-state.ts";
import {
  bottomPaneBounds,
  changePaneLayout,
  choosePaneOpen,
  loadLayout,
  onPaneToggle,
  rightPaneBounds,
  sideBySideQuery,
  smallTouchScreenQuery,
  usePaneLayout,
  useRevealRequestedPage,
} from "#src/editor/shared/pane-layout.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { settingsRequestSlice, useInspectorVisibility } from "#src/editor/shared/show-settings.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { ErrorBoundary } from "#src/editor/widgets/error-boundary.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { listen } from "#src/editor/widgets/listen.ts";
import { ResizablePane } from "#src/editor/widgets/resizable-pane.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { Dock } from "./dock.tsx";
import sequenceStyles from "./sequence-stage.module.css";
import { SessionBanners } from "./session-banners.tsx";
import styles from "./shell.module.css";
import { type ShellDialog, useShellActions } from "./shell-actions.ts";
import { ShellDialogs } from "./shell-dialogs.tsx";
import summaryStyles from "./summary.module.css";
import textStyles from "./text-pane-frame.module.css";
import { TextPaneFrame } from "./text-pane-frame.tsx";
import { TopBar } from "./top-bar.tsx";
import { useExportProgress } from "./use-export-progress.tsx";
import { useNotices } from "./use-notices.ts";
import { useShortcuts } from "./use-shortcuts.ts";

interface ShellProps {
  /** The component palette. Null in read-only views. */
  readonly palette: ReactNode;
  /** The text pane. */
  readonly text: ReactNode;
  /** The drawing tools in the top bar. */
  readonly tools: ReactNode;
  /** Replaces Text, Analyze, and Share in the top bar. They move to the menu. */
  readonly controls?: ReactNode;
  /** A row below the top bar. */
  readonly bar?: ReactNode;
  /** The bottom bar on small touch screens, with the analysis tabs and the most common components. */
  readonly touchBar: ReactNode;
  /** The verdict, for touch screens that are too narrow to keep the analysis pane open. */
  readonly verdict?: ReactNode;
  /** Key metrics beside the canvas. Even if null, they make the shell a viewer for small touch screens. */
  readonly summary?: ReactNode;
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
  readonly onHome: () => void;
}

/** Lays out the editor's top bar, panes, and dialogs, and handles shortcuts. The caller supplies the content. */
export function Shell(props: ShellProps) {
  const { tools, palette, touchBar, canvas, quickAdd, loadSlider, pane, paneName, notices, onHome } = props;
  const session = useSessionCommands();
  const layout = usePaneLayout();
  const isTouchScreen = useMedia("(pointer: coarse)");
  const [dialog, setDialog] = useState<ShellDialog | null>(null);
  const isSequenceOpen = useUi(isSequenceOpenSlice);
  const canCollapsePane = paneName === undefined;
  const isRightShown = !layout.isRightFolded || !canCollapsePane;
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
  useExportProgress();
  useShortcuts();
  useRevealRequestedPage();
  useInspectorVisibility();
  useClosePaneWithInspector();
  useLayoutEffect(() => {
    document.documentElement.toggleAttribute("data-editor", true);
    return () => document.documentElement.removeAttribute("data-editor");
  }, []);
  return (
    <div className={styles["shell"]} data-viewer={props.summary === undefined ? undefined : ""}>
      <TopBar
        onHome={onHome}
        onSearch={() => setDialog("search")}
        tools={<Area name="The toolbar">{tools}</Area>}
        people={props.people}
        controls={props.controls}
      />
      {props.bar}
      {isTouchScreen && isPaneOverlay ? props.verdict : null}
      <div className={classNames(styles["body"], textStyles["body"])}>
        {props.summary == null ? null : (
          <section className={summaryStyles["summary"]} aria-label="Summary">
            {props.summary}
          </section>
        )}
        <TextPaneFrame>{props.text}</TextPaneFrame>
        <main
          className={classNames(styles["stage"], isSequenceOpen && sequenceStyles["stage"])}
          data-palette={palette === null || layout.isLeftFolded ? undefined : ""}
        >
          <div className={styles["palette"]} data-region="palette">
            <Area name="The component palette">{palette}</Area>
          </div>
          <div className={styles["banners"]} data-banners="lines" tabIndex={-1}>
            {notices}
            <SessionBanners />
          </div>
          <div className={styles["region"]} data-region="canvas">
            <Area name="The canvas">{canvas}</Area>
          </div>
          <Dock>
            <div className={styles["selection"]} data-slot="selection" />
            <div className={styles["quickAdd"]}>
              <Area name="Quick add">{quickAdd}</Area>
            </div>
            <div ref={playerSlot} className={styles["loadSlider"]} data-region="dial">
              <Area name="The load slider">{loadSlider}</Area>
            </div>
            {isBottomSheet ? touchBar : null}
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
            <Area name="The analysis pane">{pane}</Area>
          </div>
        </ResizablePane>
      </div>
      <ShellDialogs dialog={dialog} onClose={() => setDialog(null)} />
    </div>
  );
}

/** Confines a render error to one area, which tries again after the design or its analysis changes. */
function Area({ name, children }: { readonly name: string; readonly children: ReactNode }): ReactNode {
  const { store } = useSessionCommands();
  const retryOnChange = (retry: () => void) =>
    store.subscribe((now, before) => {
      if (hasChanged(now, before, ["design", "report"])) retry();
    });
  return (
    <ErrorBoundary areaName={name} subscribeToRetry={retryOnChange}>
      {children}
    </ErrorBoundary>
  );
}

/**
 * Opens the analysis pane for the first rate, and for a design with traffic unless the user closed the pane in it.
 * Whenever the pane opens or closes, the diagram is fitted to the remaining area.
 */
function useAutoOpenPane(isEnabled: boolean): void {
  const session = useSessionCommands();
  // Run before the canvas first fits the diagram, so that it measures its final width.
  useLayoutEffect(() => {
    if (!isEnabled) return;
    const { store } = session;
    const initial = store.getState();
    const isOpen = canOpen(initial) && (shouldShowMetrics(initial) || !loadLayout().isRightFolded);
    changePaneLayout({ isRightFolded: !isOpen });
    const stopWatchingPane = onPaneToggle((isNowOpen) => {
      // A pane that overlays the canvas leaves no area to fit, and closing it is only the way back to the diagram.
      if (!matchMedia(sideBySideQuery).matches) return;
      refitDiagram(session);
      if (isStoredHere(store.getState())) setPaneClosedIn(store.getState().designId, !isNowOpen);
    });
    const stopWatchingTraffic = store.subscribe((now, before) => {
      const isFirstRate = now.design !== before.design && !hasTraffic(before.design) && shouldShowMetrics(now);
      if (isFirstRate && matchMedia(sideBySideQuery).matches) changePaneLayout({ isRightFolded: false });
    });
    return () => {
      stopWatchingPane();
      stopWatchingTraffic();
    };
  }, [session, isEnabled]);
}

/** With the analysis off, the pane opens only for settings, so it closes with them. */
function useClosePaneWithInspector(): void {
  const isOffAndDeselected = useSession(
    ({ metricsVisibility, redaction, selectedNodes, selectedEdges }) =>
      metricsVisibility === "hidden" && redaction === null && selectedNodes.size + selectedEdges.size === 0,
  );
  const hasRequest = useUi(settingsRequestSlice, (request) => request !== null);
  useLayoutEffect(() => {
    if (isOffAndDeselected && !hasRequest) changePaneLayout({ isRightFolded: true });
  }, [isOffAndDeselected, hasRequest]);
}

function canOpen({ designId }: SessionState): boolean {
  return matchMedia(sideBySideQuery).matches && !isPaneClosedIn(designId);
}

/** Share links and rooms have placeholder design IDs, so a choice stored for one would apply to all of them. */
function isStoredHere({ saveState }: SessionState): boolean {
  return saveState.state !== "lent" && !(saveState.state === "read-only" && saveState.isFollowing === true);
}

/**
 * Returns true if the window is so narrow that the side pane overlays the canvas. Escape then closes the pane before
 * doing anything else, and so does starting a simulation, whose player the pane would cover.
 */
function usePaneOverlay(isShown: boolean): boolean {
  const isOverlay = !useMedia(sideBySideQuery);
  const session = useSessionCommands();
  useEffect(() => {
    if (!isOverlay) return;
    return uiStore(session).subscribe(playbackSlice, ({ run }, before) => {
      if (run !== null && run !== before.run) changePaneLayout({ isRightFolded: true });
    });
  }, [isOverlay, session]);
  useEffect(() => {
    if (!isOverlay || !isShown) return;
    const onKeyDown = (event: KeyboardEvent) => {
      const isPopupOpen =
        document.querySelector("dialog[open], [role=menu], [data-radix-popper-content-wrapper]") !== null;
      if (event.key !== "Escape" || event.defaultPrevented || isPopupOpen) return;
      consumeEvent(event);
      changePaneLayout({ isRightFolded: true });
    };
    // Use the capture phase to run before the canvas, where Escape clears the selection.
    return listen(document, "keydown", onKeyDown, { capture: true });
  }, [isOverlay, isShown]);
  return isOverlay;
}

/** Returns a ref for the simulation player's slot. The diagram is refitted when the player appears or disappears. */
function useRefitForPlayer(): RefCallback<HTMLElement> {
  const session = useSessionCommands();
  return useCallback(
    (slot) => {
      if (slot === null) return;
      let playerHeight = 0;
      const observer = new ResizeObserver(() => {
        const height = slot.querySelector("[data-player]")?.clientHeight ?? 0;
        if (height !== playerHeight) refitDiagram(session);
        playerHeight = height;
      });
      observer.observe(slot);
      return () => observer.disconnect();
    },
    [session],
  );
}
