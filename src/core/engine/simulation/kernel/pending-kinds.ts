// Codes for the operations that a `PendingRecord` tracks.

export const resilientCall = 0;
export const join = 1;
export const message = 2;
