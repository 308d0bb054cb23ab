// Codes for the arrival patterns of rate-driven traffic (an open workload).

export const poisson = 0;
export const deterministic = 1;
export const bursty = 2;
export const daily = 3;
export const trace = 4;
