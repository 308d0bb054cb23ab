import { useMemo } from "react";
import { type OwnerFit, serverFit, storeFit } from "#src/analysis/inference/owner-kinds.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { requireContent } from "#src/editor/session/actions.ts";
import type { Session } from "#src/editor/session/session.ts";
import { paneToggleAction } from "#src/editor/shared/pane-layout.ts";
import { showDesignSettings, showSettings } from "#src/editor/shared/show-settings.ts";
import { chooseTheme, themeCommands } from "#src/editor/shared/theme-choice.ts";
import { useRegisteredActions, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { analyzeAction } from "./analyze-action.ts";

export type ShellDialog = "search" | "find" | "help";

interface ShellControls {
  readonly showDialog: (dialog: ShellDialog) => void;
  /** Null if the side pane is always visible. */
  readonly showPane: ((isShown: boolean) => void) | null;
  readonly isPaneShown: boolean;
}

/** Registers the shell's actions for shortcuts, the main menu, and the command palette. */
export function useShellActions({ showDialog, showPane, isPaneShown }: ShellControls): void {
  const session = useSessionCommands();
  const actions = useMemo(
    (): readonly Action[] => [
      {
        id: "search",
        name: "Command palette",
        group: "help",
        shortcuts: ["Ctrl+K", "Ctrl+/"],
        keywords: ["search", "run", "command"],
        run: () => showDialog("search"),
      },
      {
        id: "find",
        name: "Find",
        group: "view",
        shortcuts: ["Ctrl+F"],
        keywords: ["search", "go to", "note", "label"],
        disabledReason: requireContent,
        run: () => showDialog("find"),
      },
      {
        id: "help",
        name: "Keyboard shortcuts",
        group: "help",
        shortcuts: ["?"],
        run: () => showDialog("help"),
      },
      {
        id: "manual",
        name: "Manual",
        group: "help",
        run: () => void window.open("#/manual", "_blank", "noreferrer"),
      },
      {
        id: "licenses",
        name: "Licenses",
        group: "help",
        keywords: ["third-party", "notices", "open source"],
        run: () => void window.open("#/manual/licenses", "_blank", "noreferrer"),
      },
      analyzeAction(session, isPaneShown, showPane),
      ...(showPane === null ? [] : [paneToggleAction("toggle-pane", "Analysis pane", isPaneShown, showPane)]),
      {
        id: "pane-journeys",
        name: "Show design settings",
        group: "panes",
        run: () => showDesignSettings(session),
      },
      {
        id: "show-entities",
        name: "Show entities",
        group: "panes",
        keywords: ["table", "key", "fields"],
        run: () => showRecords(session, "entities", storeFit),
      },
      {
        id: "show-endpoints",
        name: "Show API endpoints",
        group: "panes",
        keywords: ["REST", "route", "RPC"],
        run: () => showRecords(session, "endpoints", serverFit),
      },
      {
        id: "next-region",
        name: "Focus next pane",
        group: "panes",
        shortcuts: ["F6"],
        keywords: ["focus", "palette", "canvas", "dial", "pane"],
        run: () => focusNextRegion(1),
      },
      {
        id: "previous-region",
        name: "Focus previous pane",
        group: "panes",
        shortcuts: ["Shift+F6"],
        keywords: ["focus"],
        run: () => focusNextRegion(-1),
      },
      {
        id: "theme",
        name: "Toggle dark mode",
        group: "view",
        shortcuts: ["Alt+Shift+D"],
        keywords: ["theme", "night"],
        run: () => {
          const isDark = getComputedStyle(document.documentElement).colorScheme === "dark";
          chooseTheme(isDark ? "light" : "dark");
        },
      },
      ...themeCommands.map(
        ({ id, label, onRun }): Action => ({
          id,
          name: label,
          group: "view",
          run: onRun,
        }),
      ),
    ],
    [session, showDialog, showPane, isPaneShown],
  );
  useRegisteredActions(actions);
}

/** Opens the records of the selected component if they suit its type, or else those of the whole design. */
function showRecords(session: Session, setting: "entities" | "endpoints", fitOf: (node: DesignNode) => OwnerFit): void {
  const { design, selectedNodes } = session.getState();
  const [id = ""] = selectedNodes;
  const node = selectedNodes.size === 1 ? design.nodes.get(id) : undefined;
  if (node !== undefined && fitOf(node) === "usual") showSettings(session, "nodes", id, setting);
  else showDesignSettings(session, setting);
}

/** The `data-region` values, in the order that F6 cycles through them. */
const regions: readonly string[] = ["text", "palette", "canvas", "style", "dial", "pane", "inspector"];

/** Focus targets by priority: the region's selected item, and then its first focusable control. */
const focusSelectors = [
  "[data-text-editor]",
  ".react-flow__node.selected",
  ".react-flow__node-component",
  '[role="tab"][aria-selected="true"]',
  '[role="option"][tabindex="0"]',
  '[role="slider"]',
  'input:is(:checked, :not([type="radio"]))',
  "input",
  'button[tabindex="0"]',
  "button",
] as const;

/** Moves focus to the next (1) or previous (-1) region, skipping collapsed and empty ones. */
function focusNextRegion(step: 1 | -1): void {
  const currentRegion = document.activeElement?.closest("[data-region]")?.getAttribute("data-region");
  const index = regions.indexOf(currentRegion ?? "");
  const from = index === -1 && step === -1 ? regions.length : index;
  for (let moved = 1; moved <= regions.length; moved += 1) {
    const region = regions[(from + step * moved + 2 * regions.length) % regions.length];
    const target = focusTargetIn(document.querySelector(`[data-region="${region}"]`));
    // The inspector is inside the pane's region.
    if (target === null || target.closest("[data-region]")?.getAttribute("data-region") !== region) continue;
    target.focus();
    return;
  }
}

function focusTargetIn(region: Element | null): HTMLElement | null {
  for (const selector of focusSelectors) {
    for (const element of region?.querySelectorAll<HTMLElement>(selector) ?? []) {
      if (element.checkVisibility({ visibilityProperty: true }) && element.closest("[inert]") === null) return element;
    }
  }
  return null;
}
