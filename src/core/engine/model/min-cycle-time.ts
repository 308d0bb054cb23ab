/**
 * Minimum time between one user's requests if the number of users is fixed. Without it, zero think time and an instant
 * response would stop the clock from advancing.
 */
export const MIN_CYCLE_MS = 1;
