/** The number of steps counted so far. One step is about one complex multiplication. */
let spent = 0;
/** The step count at which the innermost `WorkBudget.run` aborts. */
let deadline = Number.POSITIVE_INFINITY;

class BudgetExceededError extends Error {}

/**
 * Counts work that is about to start. Throws if the budget is exhausted, so don't call it in the middle of a cache
 * update.
 */
export function spend(steps: number): void {
  spent += steps;
  if (spent > deadline) throw new BudgetExceededError();
}

/**
 * A limit on computation that several tasks share. It counts steps instead of time, so the machine's speed doesn't
 * affect results.
 */
export class WorkBudget {
  private remaining: number;

  constructor(steps: number) {
    this.remaining = steps;
  }

  /**
   * Returns the task's result, or undefined if the task exceeds the budget. An enclosing budget is charged too, but it
   * doesn't interrupt this task.
   * @param ownSteps steps reserved for this task, so that a cheap task finishes even if the shared budget is exhausted
   */
  run<Value extends NonNullable<unknown> | null>(task: () => Value, ownSteps = 0): Value | undefined {
    const enclosing = deadline;
    const poolFrom = spent + ownSteps;
    deadline = poolFrom + this.remaining;
    try {
      return task();
    } catch (error) {
      if (error instanceof BudgetExceededError) return undefined;
      throw error;
    } finally {
      this.remaining = Math.max(0, this.remaining - Math.max(0, spent - poolFrom));
      deadline = enclosing;
    }
  }
}
