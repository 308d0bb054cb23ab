export const closed = 0;
export const open = 1;
export const halfOpen = 2;
