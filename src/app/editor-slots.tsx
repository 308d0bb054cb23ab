import type { ComponentProps } from "react";
import { AnalysisPane } from "#src/editor/analysis-pane/analysis-pane.tsx";
import { MobileTabBar } from "#src/editor/analysis-pane/mobile-tab-bar.tsx";
import { VerdictBar } from "#src/editor/analysis-pane/overview/verdict-bar.tsx";
import type { PaneSlots } from "#src/editor/analysis-pane/pane-slots.ts";
import { InspectorPane } from "#src/editor/inspector/inspector-pane.tsx";
import { LoadSliderBar } from "#src/editor/load-slider/load-slider-bar.tsx";
import { DrawingTools } from "#src/editor/palette/drawing-tools.tsx";
import { ComponentPalette } from "#src/editor/palette/palette.tsx";
import { TouchBar } from "#src/editor/palette/touch-bar.tsx";
import { QuickAdd } from "#src/editor/quick-add/quick-add.tsx";
import type { Shell } from "#src/editor/shell/shell.tsx";
import { SimulationStage } from "#src/editor/simulation-pane/simulation-stage.tsx";
import { scalingPreviewSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { EditorContext } from "#src/editor/ui-store/use-session.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { ReadOnlyFields } from "#src/features/versions/ui/read-only-fields.tsx";
import { GoalsHost } from "./interview/goals-host.tsx";
import { PreviewableCanvas } from "./previewable-canvas.tsx";

const LazyTextPane = lazyComponent(async () => (await import("./app-text-pane.tsx")).AppTextPane);

const ScenarioEditor = lazyComponent(
  async () => (await import("#src/editor/simulation-pane/scenarios/scenario-details.tsx")).ScenarioDetails,
);

export const paneSlots: PaneSlots = { ScenarioEditor };

/** The panes and other elements that plug into the editor's layout. */
export type EditorSlots = Omit<ComponentProps<typeof Shell>, "people" | "onHome">;

/**
 * The editor's default panes. The canvas isn't lazy-loaded, because a placeholder would swallow keystrokes meant for
 * it.
 */
export const editorSlots = {
  palette: <ComponentPalette />,
  text: <LazyTextPane />,
  tools: <DrawingTools />,
  verdict: <VerdictBar />,
  touchBar: (
    <>
      <MobileTabBar />
      <TouchBar />
    </>
  ),
  canvas: <PreviewableCanvas />,
  quickAdd: <QuickAdd />,
  loadSlider: (
    <SimulationStage>
      <LoadSliderBar />
    </SimulationStage>
  ),
  pane: <AnalysisPane slots={{ ...paneSlots, aboveOverview: <GoalsHost /> }} inspector={<PreviewableInspector />} />,
};

/** The inspector, which shows the read-only selection of the scaling plan's preview while there is one. */
function PreviewableInspector() {
  const previewEditor = useUi(scalingPreviewSlice, (preview) => preview?.editor);
  if (previewEditor === undefined) return <InspectorPane />;
  return (
    <EditorContext value={previewEditor}>
      <ReadOnlyFields when="after you apply it">
        <InspectorPane />
      </ReadOnlyFields>
    </EditorContext>
  );
}
