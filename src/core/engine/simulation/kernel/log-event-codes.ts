// Codes for the component-level events in the simulation log. Each is an index into `logEventTypes`.

export const down = 0;
export const up = 1;
export const slow = 2;
export const errors = 3;
export const cold = 4;
export const traffic = 5;
export const partition = 6;
export const ended = 7;
export const ejected = 8;
export const readmitted = 9;
export const tookOver = 10;
export const breakerOpened = 11;
export const breakerHalfOpen = 12;
export const breakerClosed = 13;
export const scaled = 14;
export const rebalanced = 15;
