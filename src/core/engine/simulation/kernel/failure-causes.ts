// Failure cause codes. Each is its index in `failureCauses` plus 1, and 0 means success.

export const queueFull = 1;
export const limited = 2;
export const down = 3;
export const error = 4;
export const timeout = 5;
export const breakerOpen = 6;
export const unreachable = 7;
export const impatient = 8;
export const shed = 9;
export const connectionLost = 10;

export const COUNT = 10;
