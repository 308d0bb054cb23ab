import { useCallback, useState } from "react";
import { useRevalidation } from "#src/editor/widgets/fields/field-store.ts";

/** A rejected input value and its error message, kept so that the user can correct it. */
interface RejectedEdit<Value> {
  readonly value: Value;
  readonly reason: string;
}

interface RejectedEditState<Value> {
  readonly rejectedEdit: RejectedEdit<Value> | null;
  /** Tries to apply a value. A rejected value is kept with its error until another value is accepted. */
  readonly attempt: (value: Value, run: () => string | null) => void;
  readonly revert: () => void;
}

/** Tracks a rejected edit. It's discarded when `current`, the value in the design, changes, for example by undo. */
export function useRejectedEdit<Value>(current: unknown): RejectedEditState<Value> {
  const [lastRejected, setLastRejected] = useState<
    (RejectedEdit<Value> & { readonly current: unknown; readonly run: () => string | null }) | null
  >(null);
  const attempt = useCallback(
    (value: Value, run: () => string | null) => {
      const reason = run();
      setLastRejected(reason === null ? null : { value, reason, current, run });
    },
    [current],
  );
  const revert = useCallback(() => setLastRejected(null), []);
  const rejectedEdit = lastRejected !== null && Object.is(lastRejected.current, current) ? lastRejected : null;
  useRevalidation(rejectedEdit !== null, () => rejectedEdit !== null && attempt(rejectedEdit.value, rejectedEdit.run));
  return { rejectedEdit, attempt, revert };
}
