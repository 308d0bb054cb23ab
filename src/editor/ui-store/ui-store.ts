import { useLayoutEffect } from "react";
import { useStore } from "zustand";
import { createStore, type StoreApi } from "zustand/vanilla";
import type { Session } from "#src/editor/session/session.ts";
import { useSessionCommands } from "./use-session.ts";

/**
 * A typed key for one piece of UI state. Features define their own slices, so the editor doesn't have to import their
 * types. A change notifies only that slice's subscribers, because some state, such as playback, changes on every frame.
 */
export interface Slice<State> {
  /** Creates the initial state, once per session on first use. */
  readonly createState: (session: Session) => State;
}

/** State that panes share. It isn't saved or undoable, and it ends with the session. */
interface UiStore {
  get<State>(slice: Slice<State>): State;
  /** Replaces the stored state instead of merging into it. */
  set<State>(slice: Slice<State>, state: NoInfer<State>): void;
  /** Returns a function that unsubscribes. */
  subscribe<State>(slice: Slice<State>, listener: (state: State, previous: State) => void): () => void;
}

export function defineSlice<State>(createState: (session: Session) => State): Slice<State> {
  return { createState };
}

/** Defines a slice that starts as null. */
export function defineNullableSlice<State>(): Slice<State | null> {
  return { createState: () => null };
}

const sessionSlices = new WeakMap<Session, Map<Slice<unknown>, unknown>>();

function sliceStore<State>(session: Session, slice: Slice<State>): StoreApi<State> {
  const slices = sessionSlices.getOrInsertComputed(session, () => new Map());
  let store = slices.get(slice) as StoreApi<State> | undefined;
  if (store === undefined) {
    store = createStore<State>(() => slice.createState(session));
    slices.set(slice, store);
  }
  return store;
}

/** Accesses a session's UI store from event handlers and non-React code. */
export function uiStore(session: Session): UiStore {
  return {
    get: (slice) => sliceStore(session, slice).getState(),
    // Pass an updater function, because if `state` itself is a function, zustand would call it instead of storing it.
    set: (slice, state) => sliceStore(session, slice).setState(() => state, true),
    subscribe: (slice, listener) => sliceStore(session, slice).subscribe(listener),
  };
}

const identity = (state: unknown): unknown => state;

/**
 * Reads one piece (slice) of the session's UI state. The component renders again only if the selected value changes by
 * identity.
 */
export function useUi<State>(slice: Slice<State>): State;
export function useUi<State, Selected>(slice: Slice<State>, selector: (state: State) => Selected): Selected;
export function useUi<State>(slice: Slice<State>, selector: (state: State) => unknown = identity): unknown {
  return useStore(sliceStore(useSessionCommands(), slice), selector);
}

/**
 * Shares `state` with other panes while the calling component is mounted, and resets it to null afterward. Memoize
 * `state`.
 */
export function usePublish<State>(slice: Slice<State | null>, state: NoInfer<State>): void {
  const session = useSessionCommands();
  useLayoutEffect(() => {
    uiStore(session).set(slice, state);
    return () => uiStore(session).set(slice, null);
  }, [session, slice, state]);
}
