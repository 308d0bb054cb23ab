import type { ComponentProps } from "react";
import { AnalysisPane } from "#src/editor/analysis-pane/analysis-pane.tsx";
import { MobileTabBar } from "#src/editor/analysis-pane/mobile-tab-bar.tsx";
import type { PaneSlots } from "#src/editor/analysis-pane/pane-slots.ts";
import { Canvas } from "#src/editor/canvas/canvas.tsx";
import { InspectorPane } from "#src/editor/inspector/inspector-pane.tsx";
import { LoadSliderBar } from "#src/editor/load-slider/load-slider-bar.tsx";
import { ComponentPalette } from "#src/editor/palette/palette.tsx";
import { ToolColumn } from "#src/editor/palette/tool-column.tsx";
import { TouchBar } from "#src/editor/palette/touch-bar.tsx";
import { QuickAdd } from "#src/editor/quick-add/quick-add.tsx";
import type { Shell } from "#src/editor/shell/shell.tsx";
import { SimulationStage } from "#src/editor/simulation-pane/simulation-stage.tsx";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { PresenceLayerHost } from "#src/features/collaboration/ui/presence-layer-host.tsx";
import { GoalsHost } from "./interview/goals-host.tsx";

/** The simulation charts, tables, and forms load when the tab is first shown. */
const LazySimulationPane = lazyComponent(
  async () => (await import("#src/editor/simulation-pane/simulation-pane.tsx")).SimulationPane,
);

const LazyRequirementsSheet = lazyComponent(
  async () => (await import("#src/editor/inspector/estimates-page.tsx")).EstimatesPage,
);

export const paneSlots: PaneSlots = {
  traces: <LazySimulationPane />,
  scenarios: null,
  capacityEstimate: <LazyRequirementsSheet />,
};

/** The panes and other elements that plug into the editor's layout. */
export type EditorSlots = Pick<
  ComponentProps<typeof Shell>,
  "bar" | "notices" | "palette" | "tools" | "touchBar" | "canvas" | "quickAdd" | "loadSlider" | "pane" | "paneName"
>;

/**
 * The editor's default panes. The canvas isn't lazy-loaded, because a placeholder would swallow keystrokes meant for
 * it.
 */
export const editorSlots = {
  palette: <ComponentPalette />,
  tools: <ToolColumn />,
  touchBar: (
    <>
      <MobileTabBar />
      <TouchBar />
    </>
  ),
  canvas: <Canvas Overlay={PresenceLayerHost} />,
  quickAdd: <QuickAdd />,
  loadSlider: (
    <SimulationStage>
      <LoadSliderBar />
    </SimulationStage>
  ),
  pane: <AnalysisPane slots={{ ...paneSlots, aboveOverview: <GoalsHost /> }} inspector={<InspectorPane />} />,
};
