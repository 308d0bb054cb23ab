/**
 * Returns the ID under which results list the requests of a journey that one service handles. IDs in a design can't
 * contain a slash, so they never collide with this one.
 */
export const rowId = (journeyId: string, serviceId: string): string => `${journeyId}/${serviceId}`;

interface RowParts {
  readonly journeyId: string;
  /** Null if the ID is that of a whole journey. */
  readonly serviceId: string | null;
}

export function parseRowId(id: string): RowParts {
  const [journeyId = id, serviceId = null] = id.split("/");
  return { journeyId, serviceId };
}

/** Returns the ID of a row's journey. Returns a journey's ID unchanged. */
export const journeyIdOf = (id: string): string => parseRowId(id).journeyId;
