import { useLayoutEffect, useRef } from "react";
import { useStore } from "zustand";
import { preferences } from "#src/editor/ui-store/preferences.ts";
import { ColorPicker } from "#src/editor/widgets/color-picker.tsx";
import { type CanvasTools, useCanvasTools } from "../canvas-context.ts";
import { createAreaTool } from "./area-tool.ts";
import { createArrowTool } from "./arrow-tool.ts";
import { createEraserTool } from "./eraser-tool.ts";
import styles from "./ink.module.css";
import type { InkTool } from "./ink-tool.ts";
import { createLaserTool } from "./laser-tool.ts";
import { createPenTool } from "./pen-tool.ts";
import { captureGestures, type GestureHandler } from "./pointer-gesture.ts";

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
      shouldIgnore: (event) => tools.canvas.getState().isSpaceHeld || (tool === null && event.pointerType !== "pen"),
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
      {tool === "pen" ? <PenColors /> : null}
    </>
  );
}

function createToolHandler(tools: CanvasTools, tool: InkTool | null, line: SVGPathElement): GestureHandler {
  if (tool === "eraser") return createEraserTool(tools);
  if (tool === "area") return createAreaTool(tools, line);
  return tool === "arrow" || tool === "line" ? createArrowTool(tools, line, tool) : createPenTool(tools, line);
}

function PenColors() {
  const color = useStore(preferences, ({ penColor }) => penColor);
  return (
    <div className={styles["colours"]}>
      <ColorPicker label="Pen color" value={color} onChange={(penColor) => preferences.setState({ penColor })} />
    </div>
  );
}
