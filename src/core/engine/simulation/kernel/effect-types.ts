// Codes for the faults and load changes that can be injected into a run.

export const down = 0;
export const slow = 1;
export const errors = 2;
export const cold = 3;
export const traffic = 4;
export const partition = 5;
export const release = 6;
export const scale = 7;
