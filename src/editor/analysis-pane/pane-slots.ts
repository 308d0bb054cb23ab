import { type ComponentType, createContext, type ReactNode, useContext } from "react";
import type { Design, Scenario } from "#src/core/design/document.ts";

/** Content that other panes and features supply, because the analysis pane can't import them. */
export interface PaneSlots {
  readonly ScenarioEditor: ComponentType<{ readonly design: Design; readonly scenario: Scenario }>;
  readonly aboveOverview?: ReactNode;
}

export const PaneSlotsContext = createContext<PaneSlots>({ ScenarioEditor: () => null });

export function usePaneSlots(): PaneSlots {
  return useContext(PaneSlotsContext);
}
