import type { Design } from "#src/core/design/document.ts";
import type { SizeType } from "../scaling-plan.ts";
import type { Trial } from "./trial.ts";

/** A number that a plan can raise without changing the architecture. */
export interface Size {
  readonly key: string;
  readonly node: string;
  readonly type: SizeType;
  /** The value in the architecture's design. A plan never goes below it. */
  readonly min: number;
}

/** Values by size key. A missing size has its minimum. */
export type SizeValues = ReadonlyMap<string, number>;

/** What one resource needs. */
export interface Demand {
  readonly trial: Trial;
  /** The sizes in `trial`. */
  readonly values: SizeValues;
  readonly utilization: number;
  readonly maxUtilization: number;
  /** The sizes of the same architecture at a higher load, which the result must be able to grow into. */
  readonly ceiling: SizeValues | null;
}

/** Chooses the sizes that determine one resource's capacity. */
export interface Scaler {
  /** The `resourceKey` of the resource. */
  readonly resource: string;
  readonly sizes: readonly Size[];
  /** Key of a resource whose sizes also change this one's capacity, and which is therefore sized first. */
  readonly follows?: string;
  /** Relative capacity, assuming that the resource scales linearly. */
  capacityOf(values: SizeValues): number;
  /** Returns the cheapest sizes that meet the demand, or the largest if none does. */
  resize(demand: Demand): SizeValues;
  apply(design: Design, values: SizeValues): Design;
}

/** `id` is an edge's for a pool or a link, and otherwise the node's. */
export function createSize(type: SizeType, node: string, min: number, id = node): Size {
  return { key: sizeKey(type, id), node, type, min };
}

export function sizeKey(type: SizeType, id: string): string {
  return `${type} ${id}`;
}

export function valueOfSize({ key, min }: Size, values: SizeValues): number {
  return Math.max(min, values.get(key) ?? min);
}

/** Relative tolerance for rounding errors in utilization. */
export const rounding = 1e-9;
