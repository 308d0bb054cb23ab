/** A Boolean function of which independent components are up. It's true if the journey is available. */
export type StructureFunction =
  | { readonly op: "component"; readonly component: number }
  | { readonly op: "all"; readonly of: readonly StructureFunction[] }
  | { readonly op: "any"; readonly of: readonly StructureFunction[] }
  | { readonly op: "at-least"; readonly needed: number; readonly of: readonly StructureFunction[] };

/** A unit that fails and is repaired independently: an instance group, a zone, a region, or a third-party service. */
export interface FailureComponent {
  readonly id: string;
  /** Steady-state probability of being up: MTBF / (MTBF + MTTR). */
  readonly availability: number;
  /** 1 − `availability`, stored separately to avoid cancellation error. */
  readonly unavailability: number;
  /** Mean failures per calendar hour. */
  readonly failuresPerHour: number;
}
