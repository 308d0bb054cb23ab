import { Maximize, Minus, Plus } from "lucide-react";
import { type ReactNode, useEffect, useEffectEvent, useMemo, useState } from "react";
import type { Box } from "#src/core/design/geometry/box.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { showLogos } from "#src/editor/shared/components/use-logo.ts";
import { useImageTheme } from "#src/editor/shared/theme-choice.ts";
import { useSvgUrl } from "#src/editor/shared/use-svg-url.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import type { BuiltImport } from "#src/io/import/build-import.ts";
import type { RenderedDiagram } from "#src/io/svg/render-svg.ts";
import { DiagramMarks, labelBox } from "./diagram-marks.tsx";
import type { ImportEngine, ImportRequests, SourceSummary } from "./import-engine.ts";
import styles from "./preview-diagram.module.css";
import type { SelectedItem } from "./selected-item.ts";
import { SourceSnippet, snippetSize } from "./source-lines.tsx";
import { useEngineResult } from "./use-engine-result.ts";
import { useViewport, zoomStep } from "./use-viewport.ts";
import { findFreeCorner, minDetailZoom, revealInViewport, visibleArea, zoomViewport } from "./viewport.ts";

interface PreviewDiagramProps {
  readonly engine: ImportEngine;
  readonly summary: SourceSummary;
  readonly built: BuiltImport;
  readonly selected: SelectedItem | null;
  readonly onSelect: (itemId: string | null) => void;
  /** Controls for the bar below the diagram. */
  readonly children: ReactNode;
}

const noBounds: Box = { x: 0, y: 0, width: 1, height: 1 };

/** The design as it will be imported. The lists next to it offer every selection to keyboard users. */
export function PreviewDiagram({ engine, summary, built, selected, onSelect, children }: PreviewDiagramProps) {
  const [element, setElement] = useState<HTMLElement | null>(null);
  const theme = useImageTheme();
  const { shownAs } = useMemo(() => collapsedViewOf(built.design), [built]);
  const [wantsExpanded, setExpanded] = useState(false);
  const isExpanded = wantsExpanded || shownAs.has(selected?.nodeId ?? selected?.edgeId ?? "");
  const request = useMemo(
    () => ({ built, theme, isExpanded, isOverview: false, hasLogos: showLogos.isOn() }),
    [built, theme, isExpanded],
  );
  const drawn = useEngineResult(engine, "draw", request);
  const diagram = drawn?.value ?? null;
  const { pane, viewport, setViewport, handlers } = useViewport(element, diagram?.view ?? noBounds);
  const area = visibleArea(viewport, pane);
  const isOverview = viewport.zoom < minDetailZoom;
  const selectedBox = diagram === null || selected === null ? null : boxOfItem(diagram, selected);

  const revealSelection = useEffectEvent(() => {
    const revealed = selectedBox === null ? viewport : revealInViewport(viewport, selectedBox, pane);
    if (revealed !== viewport) setViewport(revealed);
  });
  // Expanding groups moves everything, so the old view no longer applies.
  const isDrawnExpanded = drawn?.request.isExpanded;
  // biome-ignore lint/correctness/useExhaustiveDependencies: it runs whenever the groups expand or collapse.
  useEffect(() => setViewport(null), [isDrawnExpanded, setViewport]);
  const shownId = selectedBox === null || isDrawnExpanded !== isExpanded ? null : selected?.id;
  useEffect(() => {
    if (shownId !== null) revealSelection();
  }, [shownId]);

  const panel = { width: snippetSize.width / viewport.zoom, height: snippetSize.height / viewport.zoom };
  const counts = `${formatQuantity(built.preview.componentCount, "component")} and ${formatQuantity(built.design.edges.size, "connection")}`;
  return (
    <div className={styles["diagram"]}>
      <div className={styles["pane"]}>
        {/* biome-ignore lint/a11y/useKeyWithClickEvents: the lists select the same items. */}
        <div
          ref={setElement}
          className={styles["surface"]}
          role="img"
          aria-label={`Diagram of ${counts}. Arrow keys pan, and plus and minus zoom.`}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard pans and zooms it.
          tabIndex={0}
          {...handlers}
          onClick={({ target, currentTarget }) => {
            // A drag ends in a click on the surface itself.
            if (target !== currentTarget && target instanceof Element)
              onSelect(target.closest("[data-item]")?.getAttribute("data-item") ?? null);
          }}
        >
          {drawn !== null && (
            <svg viewBox={`${area.x} ${area.y} ${area.width} ${area.height}`} aria-hidden="true">
              {isOverview ? (
                <OverviewImage engine={engine} request={drawn.request} />
              ) : (
                <DiagramImage diagram={drawn.value} />
              )}
              <DiagramMarks
                diagram={drawn.value}
                preview={drawn.request.built.preview}
                isOverview={isOverview}
                selected={selected}
              />
            </svg>
          )}
        </div>
        {selected?.at !== undefined && (
          <SourceSnippet
            engine={engine}
            summary={summary}
            heading={selected.heading}
            at={selected.at}
            corner={findFreeCorner(area, panel, [...(diagram?.cards.values() ?? [])], selectedBox)}
            onClose={() => {
              onSelect(null);
              element?.focus();
            }}
          />
        )}
      </div>
      <div className={styles["bar"]}>
        {children}
        {shownAs.size > 0 && (
          <Button
            size="small"
            onClick={() => {
              setExpanded(!isExpanded);
              onSelect(null);
            }}
          >
            {isExpanded ? "Collapse groups" : "Expand groups"}
          </Button>
        )}
        <div className={styles["zoom"]} role="toolbar" aria-label="Zoom">
          <IconButton
            label="Zoom out"
            icon={<Minus />}
            size="small"
            onClick={() => setViewport(zoomViewport(viewport, 1 / zoomStep))}
          />
          <span>{Math.round(viewport.zoom * 100)}%</span>
          <IconButton
            label="Zoom in"
            icon={<Plus />}
            size="small"
            onClick={() => setViewport(zoomViewport(viewport, zoomStep))}
          />
          <IconButton label="Zoom to fit" icon={<Maximize />} size="small" onClick={() => setViewport(null)} />
        </div>
      </div>
    </div>
  );
}

function boxOfItem(diagram: RenderedDiagram, { nodeId = "", edgeId = "" }: SelectedItem): Box | null {
  const points = diagram.routes.get(edgeId)?.points;
  const line = points === undefined ? null : boundingBoxOf(points.map((point) => ({ ...point, width: 0, height: 0 })));
  return diagram.cards.get(nodeId) ?? labelBox(diagram, edgeId) ?? line;
}

function DiagramImage({ diagram }: { readonly diagram: RenderedDiagram }) {
  return <image href={useSvgUrl(diagram.svg)} {...diagram.view} />;
}

interface OverviewImageProps {
  readonly engine: ImportEngine;
  readonly request: Parameters<ImportRequests["draw"]>[0];
}

function OverviewImage({ engine, request }: OverviewImageProps) {
  const overview = useMemo(() => ({ ...request, isOverview: true }), [request]);
  const drawn = useEngineResult(engine, "draw", overview);
  return drawn === null ? null : <DiagramImage diagram={drawn.value} />;
}
