/**
 * A dummy edge endpoint. React Flow renders an edge only if its nodes have `source` and `target` elements. Plimsoll
 * routes edges itself, so one hidden element serves as both. React Flow's `Handle` would add four store
 * subscriptions per node.
 */
export function EdgeAnchor() {
  return <span className="source target" data-handlepos="right" hidden />;
}
