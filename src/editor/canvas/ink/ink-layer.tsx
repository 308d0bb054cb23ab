import { useLayoutEffect, useRef } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { addAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { boxBetween, offsetBetween, zeroPoint } from "#src/core/design/geometry/box.ts";
import { nextId } from "#src/core/design/ids.ts";
import { setPreview } from "#src/editor/ui-store/canvas-slices.ts";
import { preferences } from "#src/editor/ui-store/preferences.ts";
import { isWithin } from "#src/editor/widgets/dom-events.ts";
import { type CanvasTools, useCanvasTools } from "../canvas-context.ts";
import { constrainSquare } from "../constrain.ts";
import type { InkTool } from "../ink-tool.ts";
import { drawArea, findEnclosedNodes } from "../insert/draw-area.ts";
import { dropLocationAt } from "../placement/drop-positions.ts";
import { createArrowTool } from "./arrow-tool.ts";
import { createEraserTool } from "./eraser-tool.ts";
import styles from "./ink.module.css";
import { createLaserTool } from "./laser-tool.ts";
import { captureGestures, type GestureHandler } from "./pointer-gesture.ts";
import { pathOf, simplifyStroke, toStoredStroke } from "./stroke.ts";
import { PenStrip, TypeStrip } from "./tool-strip.tsx";

interface InkLayerProps {
  readonly frame: HTMLElement;
  /** The active drawing tool. If null, only a stylus on a touch screen draws. */
  readonly tool: InkTool | null;
}

/**
 * Captures the pointer for the active drawing tool and renders its preview. The wheel and a second finger still move
 * the viewport.
 */
export function InkLayer({ frame, tool }: InkLayerProps) {
  const tools = useCanvasTools();
  const line = useRef<SVGPathElement>(null);
  const trail = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    if (line.current === null || trail.current === null) return;
    const laser = tool === "laser" ? createLaserTool(trail.current) : null;
    const handler = laser ?? createToolHandler(tools, tool, line.current);
    const release = captureGestures(frame, handler, {
      isShared: tool === "laser" || tool === "area",
      blocksPanning: tool === "area",
      shouldIgnore: (event) => tools.canvas.getState().isSpaceHeld || (tool === null && !isStylusInk(tools, event)),
    });
    return () => {
      release();
      laser?.stop();
    };
  }, [frame, tool, tools]);
  return (
    <>
      <svg className={styles["stroke"]} data-tool={tool ?? undefined} aria-hidden="true">
        <path ref={line} />
      </svg>
      <div className={styles["trail"]} aria-hidden="true">
        <canvas ref={trail} />
      </div>
      {tool === "pen" ? <PenStrip /> : null}
      {tool === "area" ? <TypeStrip /> : null}
    </>
  );
}

/** With the select tool, a stylus draws everywhere except on handles. It operates any other tool as a mouse does. */
function isStylusInk({ session }: CanvasTools, { pointerType, target }: PointerEvent): boolean {
  const isOnHandle = isWithin(target, ".nodrag");
  return pointerType === "pen" && !isOnHandle && session.getState().tool === "select";
}

function createToolHandler(tools: CanvasTools, tool: InkTool | null, line: SVGPathElement): GestureHandler {
  if (tool === "eraser") return createEraserTool(tools);
  if (tool === "area") return createAreaTool(tools, line);
  return tool === "arrow" || tool === "line" ? createArrowTool(tools, line, tool) : createPenTool(tools, line);
}

/**
 * Creates the tool that drags out a box, shape, or container. During the drag, `line` shows the rectangle and enclosed nodes
 * are outlined.
 */
function createAreaTool(tools: CanvasTools, line: SVGPathElement): GestureHandler {
  const { session, view } = tools;
  let from: Position = zeroPoint;
  let to: Position = from;
  let enclosedKey = "";

  const area = (): Box => boxBetween(view.toCanvas(from), view.toCanvas(to));

  return {
    start(point) {
      [from, to] = [point, point];
      line.style.strokeWidth = "1.5px";
    },
    move(point, isConstrained) {
      to = isConstrained ? constrainSquare(from, point) : point;
      const { left, top } = line.ownerSVGElement?.getBoundingClientRect() ?? { left: 0, top: 0 };
      line.setAttribute("d", `M${from.x - left} ${from.y - top}H${to.x - left}V${to.y - top}H${from.x - left}Z`);
      const inside = findEnclosedNodes(tools, area());
      if (inside.join(" ") === enclosedKey) return;
      enclosedKey = inside.join(" ");
      setPreview(session, session.getDiagram(), inside);
    },
    end(isCommitted) {
      line.removeAttribute("d");
      setPreview(session, null);
      enclosedKey = "";
      if (isCommitted) drawArea(tools, area());
    },
  };
}

/** Stroke width, in canvas units. */
const penWidth = 3;

/** Creates the pen tool. `line` previews the stroke, in pixels relative to its SVG element. */
function createPenTool(tools: CanvasTools, line: SVGPathElement): GestureHandler {
  const { session, view } = tools;
  let points: Position[] = [];
  let origin: Position = zeroPoint;
  const updatePreview = () => line.setAttribute("d", pathOf(points.map((point) => offsetBetween(origin, point))));
  return {
    start(point) {
      origin = line.ownerSVGElement?.getBoundingClientRect() ?? zeroPoint;
      const color = preferences.getState().penColor;
      if (color === null) delete line.dataset["colour"];
      else line.dataset["colour"] = color;
      line.style.strokeWidth = `${penWidth * view.zoom()}px`;
      points = [point];
      updatePreview();
    },
    move(point) {
      points.push(point);
      updatePreview();
    },
    end(isCommitted) {
      // Simplify with a tolerance of half a screen pixel, which is invisible.
      const strokePoints = simplifyStroke(points, 0.5).map(view.toCanvas);
      points = [];
      line.removeAttribute("d");
      if (isCommitted) commitStroke(tools, strokePoints);
    },
  };

  function commitStroke({ canvas }: CanvasTools, strokePoints: readonly Position[]): void {
    const design = session.getDiagram();
    const { position, points: pairs } = toStoredStroke(strokePoints);
    const containerIds = new Set(strokePoints.map((point) => dropLocationAt(tools, point).container));
    const [containerId] = containerIds.size === 1 ? containerIds : [null];
    const containerBox = containerId == null ? undefined : canvas.getState().boxes.get(containerId);
    const color = preferences.getState().penColor;
    const annotation = {
      id: nextId(design, "drawing"),
      type: "freehand" as const,
      points: pairs,
      penWidth,
      ...(color === null ? {} : { colour: color }),
      ...(containerId == null || containerBox === undefined
        ? { position }
        : { position: offsetBetween(containerBox, position), parent: containerId }),
    };
    // Strokes less than a second apart merge into one undo step.
    session.runOrNotify("Draw", addAnnotation, { annotation, kinds: kindDirectory }, "ink");
  }
}
