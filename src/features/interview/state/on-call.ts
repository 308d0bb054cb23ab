import { createStore, type StoreApi } from "zustand/vanilla";
import type { Design } from "#src/core/design/document.ts";
import { withoutImages } from "#src/core/design/images.ts";
import type { Result } from "#src/core/util/result.ts";
import {
  exerciseSpeed,
  type OnCallAction,
  type OnCallView,
  tickMs,
} from "#src/features/interview/model/on-call/on-call-types.ts";

/** Runs the on-call simulation in a dedicated worker. */
export interface OnCallEngine {
  call(name: "open", request: { readonly design: Design; readonly seed: number }): Promise<Result<OnCallView, string>>;
  call(name: "make", request: OnCallAction): Promise<Result<OnCallView, string>>;
  dispose(): void;
}

interface OnCallState {
  /** Null until the incident starts. */
  readonly view: OnCallView | null;
  readonly problem: string | null;
  readonly isPaused: boolean;
  /** The action in progress, if any. */
  readonly pendingAction: OnCallAction | null;
}

export interface OnCall {
  readonly store: StoreApi<OnCallState>;
  perform(action: OnCallAction): void;
  pause(isPaused: boolean): void;
  close(): void;
}

/**
 * Runs the exercise at its nominal speed, or slower if the machine can't keep up. It's paused until the user
 * acknowledges the alert.
 */
export function startOnCall(design: Design, seed: number, engine: OnCallEngine): OnCall {
  const store = createStore<OnCallState>(() => ({ view: null, problem: null, isPaused: true, pendingAction: null }));
  let pendingRequests = 0;

  async function applyResponse(response: Promise<Result<OnCallView, string>>, action?: OnCallAction): Promise<void> {
    pendingRequests += 1;
    const result = await response;
    pendingRequests -= 1;
    store.setState(({ pendingAction }) => ({
      ...(result.ok ? { view: result.value } : { problem: result.problem }),
      pendingAction: pendingAction === action ? null : pendingAction,
    }));
  }

  const isActive = ({ view, problem }: OnCallState) => view !== null && view.postmortem === null && problem === null;
  const tickTimer = setInterval(() => {
    const state = store.getState();
    if (pendingRequests === 0 && isActive(state) && !state.isPaused)
      void applyResponse(engine.call("make", { type: "wait" }));
  }, tickMs / exerciseSpeed);
  void applyResponse(engine.call("open", { design: withoutImages(design), seed }));

  return {
    store,
    perform(action) {
      if (!isActive(store.getState())) return;
      store.setState({ pendingAction: action });
      void applyResponse(engine.call("make", action), action);
    },
    pause: (isPaused) => store.setState({ isPaused }),
    close() {
      clearInterval(tickTimer);
      engine.dispose();
    },
  };
}
