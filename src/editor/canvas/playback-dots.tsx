import { useEffect, useRef } from "react";
import { createEdgeLookup, RequestAnimator } from "#src/analysis/metrics/simulation/request-animator.ts";
import type { RequestDot } from "#src/analysis/metrics/simulation/request-dot-position.ts";
import type { Position } from "#src/core/design/document.ts";
import { withHidden } from "#src/core/design/geometry/collapsed-view.ts";
import { labelBoxes } from "#src/core/design/geometry/place-labels.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { findRun, playbackSlice, usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { readTokens, useThemeVersion } from "#src/editor/widgets/theme.ts";
import styles from "./canvas.module.css";
import { useCanvasTools } from "./canvas-context.ts";
import { clearContext } from "./clear-context.ts";

const colorTokens = ["--brand", "--over", "--panel", "--near"] as const;
type DotColors = Readonly<Record<(typeof colorTokens)[number], string>>;

/** Draws the in-flight requests of a simulation run as dots on a canvas above the diagram. */
export function PlaybackDots() {
  const element = useRef<HTMLCanvasElement>(null);
  const tools = useCanvasTools();
  const playback = usePlaybackCommands();
  const theme = useThemeVersion();
  const runId = useUi(playbackSlice, (state) => state.run);
  const traces = useSession((state) => findRun(state, runId)?.traces);
  // biome-ignore lint/correctness/useExhaustiveDependencies: The colors must be read again if the theme changes.
  useEffect(() => {
    const canvas = element.current;
    const context = canvas?.getContext("2d") ?? null;
    if (canvas === null || context === null || traces === undefined) return;
    const colors = readTokens(canvas, colorTokens);
    const paths = new RequestAnimator(traces, createEdgeLookup(tools.session.getDesign()));
    let lastFrameKey = "";
    let frame = requestAnimationFrame(function draw() {
      frame = requestAnimationFrame(draw);
      const { atMs, speed } = playback.getState();
      const { x, y, zoom } = tools.view.viewport();
      const { clientWidth: width, clientHeight: height } = canvas;
      const { routes, boxes, groups, labels, detail } = tools.canvas.getState();
      const frameKey = `${atMs} ${speed} ${x} ${y} ${zoom} ${width} ${height}`;
      if (frameKey === lastFrameKey) return;
      lastFrameKey = frameKey;
      clearContext(context);
      const radius = clamp(3.75 * zoom, 2.5, 5);
      for (const dot of paths.dotsAt(atMs, speed, withHidden(routes, groups), withHidden(boxes, groups))) {
        drawDot(context, dot, { x: dot.x * zoom + x, y: dot.y * zoom + y }, radius, colors);
      }
      // The dots pass behind the labels.
      for (const box of detail === "full" ? [...labels.values()].flatMap(labelBoxes) : [])
        context.clearRect(box.x * zoom + x, box.y * zoom + y, box.width * zoom, box.height * zoom);
    });
    return () => cancelAnimationFrame(frame);
  }, [tools, playback, traces, theme]);
  return (
    <div className={styles["dotsOverlay"]} aria-hidden="true">
      <canvas ref={element} />
    </div>
  );
}

/** A solid dot is a request in transit or in service. A hollow dot is queued, and a crossed dot has failed. */
function drawDot(
  context: CanvasRenderingContext2D,
  dot: RequestDot,
  center: Position,
  radius: number,
  colors: DotColors,
): void {
  context.beginPath();
  context.arc(center.x, center.y, radius, 0, 2 * Math.PI);
  context.lineWidth = 1.5;
  const color = dot.failed ? colors["--over"] : dot.isWaiting ? colors["--near"] : colors["--brand"];
  context.fillStyle = dot.isWaiting ? colors["--panel"] : color;
  context.strokeStyle = dot.isWaiting ? color : colors["--panel"];
  context.fill();
  context.stroke();
  if (!dot.failed) return;
  const arm = radius * 0.5;
  context.beginPath();
  context.moveTo(center.x - arm, center.y - arm);
  context.lineTo(center.x + arm, center.y + arm);
  context.moveTo(center.x + arm, center.y - arm);
  context.lineTo(center.x - arm, center.y + arm);
  context.strokeStyle = dot.isWaiting ? color : colors["--panel"];
  context.stroke();
}
