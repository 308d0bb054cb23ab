/**
 * A dummy edge endpoint. React Flow renders an edge only if its nodes have `source` and `target` elements. Plimsoll
 * routes edges itself, so one element at any position serves as both. React Flow's `Handle` would add four store
 * subscriptions per node.
 */
export function EdgeAnchor({ className }: { readonly className: string | undefined }) {
  return <span className={`source target ${className ?? ""}`} data-handlepos="right" aria-hidden="true" />;
}
