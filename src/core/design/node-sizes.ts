/** Size of a node on the canvas, in canvas units. */
export const nodeSize = { width: 194, height: 76 } as const;

export const emptyContainerSize = { width: 260, height: 140 } as const;

/** The top padding includes the container's title. */
export const containerPadding = { top: 40, side: 24, bottom: 24 } as const;

/** Leaves space between rows for the lower card's tags and one connection label. */
export const rowGap = 52;

/** Leaves space between columns for edge turns and a short label. */
export const columnGap = 100;
