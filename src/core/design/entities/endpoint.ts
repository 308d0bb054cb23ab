/** An EVENT is a WebSocket message, a queue message, or a scheduled trigger. */
export const endpointMethods = ["GET", "POST", "PUT", "PATCH", "DELETE", "RPC", "EVENT"] as const;

/** An operation of the system's API. It documents the design and affects no metric. */
export interface Endpoint {
  readonly id: string;
  readonly method: (typeof endpointMethods)[number];
  /** The URL path, or the name of an RPC or event. */
  readonly path: string;
  readonly journey?: string;
  readonly entity?: string;
  /** ID of the node that serves the endpoint. Absent until it's assigned. */
  readonly servedBy?: string;
  readonly summary?: string;
}
