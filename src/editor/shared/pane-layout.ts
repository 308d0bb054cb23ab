import { useEffect } from "react";
import { useStore } from "zustand";
import { shallow } from "zustand/shallow";
import { createStore, type StoreApi } from "zustand/vanilla";
import { isObject } from "#src/core/util/collections.ts";
import { parseJsonOrNull } from "#src/core/util/parse-json.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";
import { useSessionCommands } from "../ui-store/use-session.ts";

/** Sizes in CSS pixels. */
interface PaneLayout {
  readonly right: number;
  readonly text: number;
  /** The height of the right pane when it's docked below the canvas. */
  readonly low: number;
  readonly isLeftFolded: boolean;
  /** The stored value is the user's last choice, which applies only to designs without traffic. */
  readonly isRightFolded: boolean;
}

interface Bounds {
  readonly min: number;
  readonly max: number;
}

export const rightPaneBounds: Bounds = { min: 320, max: 720 };
export const bottomPaneBounds: Bounds = { min: 280, max: 1200 };

/** In a narrower window, the analysis pane overlays the canvas and starts closed. */
export const sideBySideQuery = "(min-width: 1000px)";

/** Matches phones in both orientations, where the toolbar is at the bottom and the right pane slides up from there. */
export const smallTouchScreenQuery =
  "(pointer: coarse) and (max-width: 699px), (pointer: coarse) and (max-width: 999px) and (max-height: 499px)";

/** Matches windows whose top bar has a button for each common drawing tool. The main menu has the other tools. */
export const wideToolbarQuery = "(min-width: 1200px), (min-width: 1100px) and (not (pointer: coarse))";

const key = "plimsoll.panes";
/** From this window width, the right pane starts wide enough for most table columns. */
const wideWindowWidth = 1600;

function defaultLayout(): PaneLayout {
  return {
    right: window.innerWidth >= wideWindowWidth ? 480 : 404,
    text: 400,
    low: bottomPaneBounds.max,
    isLeftFolded: false,
    isRightFolded: true,
  };
}

/** Returns the stored layout, in which the analysis pane is as the user last left it by choice. */
export function loadLayout(): PaneLayout {
  const defaults = defaultLayout();
  const stored = parseJsonOrNull(readStoredText(key));
  if (!isObject(stored)) return defaults;
  const size = (name: "right" | "text" | "low", { min, max }: Bounds) => {
    const value = stored[name];
    return typeof value === "number" && value >= min && value <= max ? value : defaults[name];
  };
  return {
    right: size("right", rightPaneBounds),
    text: size("text", rightPaneBounds),
    low: size("low", bottomPaneBounds),
    isLeftFolded: stored["isLeftFolded"] === true,
    isRightFolded: stored["isRightFolded"] !== false,
  };
}

let store: StoreApi<PaneLayout> | null = null;

/** Created lazily, because the initial state needs `window`. */
function layoutStore(): StoreApi<PaneLayout> {
  store ??= createStore<PaneLayout>(() => ({ ...loadLayout(), isRightFolded: true }));
  return store;
}

/** Changes and stores the layout. Opening or closing the analysis pane this way isn't stored as the user's choice. */
export function changePaneLayout(changes: Partial<PaneLayout>): void {
  // Opening a design always sets the layout. If nothing changes, keep the object so that the shell doesn't render again.
  layoutStore().setState((layout) => (shallow(layout, { ...layout, ...changes }) ? layout : changes));
  saveLayout(loadLayout().isRightFolded);
}

/** Opens or closes the analysis pane, and stores that as the user's choice. */
export function choosePaneOpen(isOpen: boolean): void {
  layoutStore().setState({ isRightFolded: !isOpen });
  saveLayout(!isOpen);
}

function saveLayout(isRightFolded: boolean): void {
  writeStoredText(key, JSON.stringify({ ...layoutStore().getState(), isRightFolded }));
}

/** Calls the listener whenever the analysis pane opens or closes. Returns an unsubscribe function. */
export function onPaneToggle(listener: (isOpen: boolean) => void): () => void {
  return layoutStore().subscribe(({ isRightFolded }, before) => {
    if (isRightFolded !== before.isRightFolded) listener(!isRightFolded);
  });
}

/** Returns the pane layout, which is persisted on this device. */
export function usePaneLayout(): PaneLayout {
  return useStore(layoutStore());
}

export function revealAnalysisPane(): void {
  changePaneLayout({ isRightFolded: false });
}

/** Turns on the analysis whenever one of its pages or a formula is requested. */
export function useRevealRequestedPage(): void {
  const session = useSessionCommands();
  useEffect(
    () =>
      session.store.subscribe((now, before) => {
        const requests = ["requestedPage", "explainedMetric"] as const;
        if (!requests.some((request) => now[request] !== null && now[request] !== before[request])) return;
        revealAnalysisPane();
        if (now.metricsVisibility === "hidden" && now.redaction === null) session.setMetricsVisibility("shown");
      }),
    [session],
  );
}

/** Returns the action that shows or hides a pane. */
export function paneToggleAction(
  id: string,
  name: string,
  isOn: boolean,
  setShown: (isShown: boolean) => void,
): Action {
  return {
    id,
    name,
    group: "panes",
    keywords: ["show", "hide", "fold", "sidebar"],
    isOn: () => isOn,
    run: () => setShown(!isOn),
  };
}
