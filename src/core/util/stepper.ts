/** A computation that several callers can advance, and that keeps its result. */
export interface Stepper<Value> {
  /** Returns true if no work remains. */
  step(): boolean;
  isDone(): boolean;
  finish(): Value;
}

export function stepper<Value>(steps: Generator<unknown, Value, undefined>): Stepper<Value> {
  let last: IteratorResult<unknown, Value> | null = null;
  const advance = (): IteratorResult<unknown, Value> => {
    if (last?.done !== true) last = steps.next();
    return last;
  };
  return {
    step: () => advance().done === true,
    isDone: () => last?.done === true,
    finish: () => {
      for (let result = advance(); ; result = advance()) if (result.done === true) return result.value;
    },
  };
}
