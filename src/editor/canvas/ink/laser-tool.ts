import type { Position } from "#src/core/design/document.ts";
import { clearContext } from "../clear-context.ts";
import type { GestureHandler } from "./pointer-gesture.ts";

const fadeMs = 1000;
const width = 5;

/**
 * Creates the laser pointer, a fading trail that's never saved or added to the undo history. With reduced motion, it's
 * a dot at the pointer.
 */
export function createLaserTool(canvas: HTMLCanvasElement): GestureHandler & { readonly stop: () => void } {
  const context = canvas.getContext("2d");
  const isReducedMotion = matchMedia("(prefers-reduced-motion: reduce)").matches;
  /** A null entry separates strokes. */
  let trail: ({ readonly position: Position; readonly atMs: number } | null)[] = [];
  let isPressed = false;
  let frame = 0;

  function add(position: Position): void {
    const { left, top } = canvas.getBoundingClientRect();
    trail.push({ position: { x: position.x - left, y: position.y - top }, atMs: performance.now() });
    if (frame === 0) frame = requestAnimationFrame(draw);
  }

  function draw(nowMs: number): void {
    frame = 0;
    if (context === null) return;
    clearContext(context);
    context.strokeStyle = getComputedStyle(canvas).color;
    context.fillStyle = context.strokeStyle;
    context.lineCap = "round";
    if (isReducedMotion) trail = isPressed ? trail.slice(-1) : [];
    trail = trail.filter((point) => point === null || nowMs - point.atMs < fadeMs);
    for (const [index, point] of trail.entries()) {
      const before = trail[index - 1];
      if (point === null) continue;
      const opacity = Math.max(0, 1 - (nowMs - point.atMs) / fadeMs);
      context.globalAlpha = isReducedMotion ? 1 : opacity;
      context.lineWidth = width * (0.4 + 0.6 * opacity);
      context.beginPath();
      if (before == null) {
        context.arc(point.position.x, point.position.y, context.lineWidth / 2, 0, 2 * Math.PI);
        context.fill();
        continue;
      }
      context.moveTo(before.position.x, before.position.y);
      context.lineTo(point.position.x, point.position.y);
      context.stroke();
    }
    if (!isReducedMotion && trail.some((point) => point !== null)) frame = requestAnimationFrame(draw);
  }

  return {
    start(position) {
      isPressed = true;
      add(position);
    },
    move: add,
    end() {
      isPressed = false;
      trail.push(null);
      if (frame === 0) frame = requestAnimationFrame(draw);
    },
    stop() {
      if (frame !== 0) cancelAnimationFrame(frame);
    },
  };
}
