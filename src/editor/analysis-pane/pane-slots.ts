import { createContext, type ReactNode, useContext } from "react";

/** Content that other panes and features supply, because the analysis pane can't import them. */
export interface PaneSlots {
  readonly traces: ReactNode;
  /** Saved what-if scenarios. */
  readonly scenarios: ReactNode;
  readonly aboveOverview?: ReactNode;
}

export const PaneSlotsContext = createContext<PaneSlots>({ traces: null, scenarios: null });

export function usePaneSlots(): PaneSlots {
  return useContext(PaneSlotsContext);
}
