import type { Design } from "#src/core/design/document.ts";
import type { BoxesById } from "#src/core/design/geometry/box.ts";
import type { SimulatedTrace } from "#src/core/results/simulation-report.ts";
import { ascending } from "#src/core/util/collections.ts";
import { positionDot, type RequestDot, type Routes } from "./request-dot-position.ts";
import { type AnimationLeg, animationLengthMs, buildAnimationLegs, type EdgeBetween } from "./trace-animation.ts";

interface TraceAnimation {
  readonly legs: readonly AnimationLeg[];
  readonly lengthMs: number;
}

/** Caches each trace's animation for one speed, so it survives updates to the trace list. */
const animationCache = new WeakMap<SimulatedTrace, { readonly speed: number; readonly animation: TraceAnimation }>();

/** The minimum wall-clock time between a journey's dots. Closer dots would be indistinguishable. */
const minDotIntervalMs = 110;

/** Animates a run's traced requests as dots on the diagram. */
export class RequestAnimator {
  readonly #traces: readonly SimulatedTrace[];
  readonly #edgeBetween: EdgeBetween;

  constructor(traces: readonly SimulatedTrace[], edgeBetween: EdgeBetween) {
    this.#traces = [...traces].sort(ascending(({ arrivedMs }) => arrivedMs));
    this.#edgeBetween = edgeBetween;
  }

  *dotsAt(atMs: number, speed: number, routes: Routes, boxes: BoxesById): Generator<RequestDot> {
    const queuedCounts = new Map<string, number>();
    const slots = new Map<string, number>();
    for (const trace of this.#traces) {
      const sinceMs = atMs - trace.arrivedMs;
      if (sinceMs < 0) break;
      // Show one dot per journey per time slot. Slots are fixed, so dropping older traces doesn't hide a visible dot.
      const slot = Math.floor(trace.arrivedMs / (minDotIntervalMs * speed));
      if (slots.get(trace.journey) === slot) continue;
      slots.set(trace.journey, slot);
      const { legs, lengthMs } = animationOf(trace, speed, this.#edgeBetween);
      if (sinceMs >= lengthMs) continue;
      for (const leg of legs) {
        if (sinceMs < leg.from || sinceMs >= leg.until) continue;
        const dot = positionDot(leg, (sinceMs - leg.from) / (leg.until - leg.from), routes, boxes, queuedCounts);
        if (dot !== null) yield dot;
      }
    }
  }
}

function animationOf(trace: SimulatedTrace, speed: number, edgeBetween: EdgeBetween): TraceAnimation {
  const cached = animationCache.get(trace);
  if (cached?.speed === speed) return cached.animation;
  const legs = buildAnimationLegs(trace, speed, edgeBetween);
  const animation = { legs, lengthMs: animationLengthMs(legs) };
  animationCache.set(trace, { speed, animation });
  return animation;
}

export function createEdgeLookup({ edges }: Pick<Design, "edges">): EdgeBetween {
  const ids = new Map([...edges.values()].map(({ id, source, target }) => [`${source} ${target}`, id]));
  return (source, target) => ids.get(`${source} ${target}`) ?? null;
}
