import type { Session, SessionState } from "./session.ts";

/** Resolves with the first state that meets the condition. */
export function waitForState({ store }: Session, predicate: (state: SessionState) => boolean): Promise<SessionState> {
  return new Promise((resolve) => {
    const check = (state: SessionState) => {
      if (!predicate(state)) return;
      unsubscribe();
      resolve(state);
    };
    const unsubscribe = store.subscribe(check);
    check(store.getState());
  });
}
