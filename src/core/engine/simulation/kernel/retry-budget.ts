/** The maximum number of banked retries, as in the AWS SDKs (500 tokens at 5 per retry). */
const MAX_TOKENS: number = 100;
/** Absorbs rounding error, so that ten deposits of 0.1 pay for one retry. */
const ROUNDING = 1e-9;

/**
 * A token bucket retry budget (M. Brooker, "Fixing retries with token buckets and circuit breakers," 2022; Google,
 * "Site Reliability Engineering," 2016, chapter 21). Each first attempt adds `ratio` tokens, and each retry costs one.
 * The bucket starts empty and holds at most 100 tokens, so retries never exceed `ratio` times the first attempts, and
 * bursts never exceed that rate by more than 100.
 */
export class RetryBudget {
  private readonly ratio: number;
  private tokens: number = 0;

  /** @param ratio The number of retries earned per first attempt, 0 or more. */
  constructor(ratio: number) {
    this.ratio = ratio;
  }

  recordFirstAttempt(): void {
    this.tokens = Math.min(Math.max(MAX_TOKENS, this.ratio), this.tokens + this.ratio);
  }

  /** Spends one token and returns true if the budget allows a retry. */
  admitsRetry(): boolean {
    if (this.tokens < 1 - ROUNDING) return false;
    this.tokens = Math.max(0, this.tokens - 1);
    return true;
  }
}
