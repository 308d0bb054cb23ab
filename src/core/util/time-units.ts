export const minuteMs = 60_000;
export const hourMs = 3_600_000;
export const dayMs = 86_400_000;
export const secondsPerDay = 86_400;
/** An average year of 365.25 days. */
export const hoursPerYear = 8766;
