import type { DesignNode } from "./document.ts";

/** A validation error in a kind's settings. `path` is relative to the settings object. */
export interface SettingError {
  readonly path: readonly (string | number)[];
  readonly message: string;
  /** A phrase that completes "Expected …". */
  readonly expected: string;
  /** True for a setting that the kind doesn't define, unless it looks like a typo. */
  readonly isUnrecognized?: boolean;
}

/** The kind lookups that the design document needs. The component library implements this interface. */
export interface KindDirectory {
  has(kind: string): boolean;
  /** Returns true if the kind can contain other nodes. Returns false for an unknown kind. */
  isContainer(kind: string): boolean;
  /** Returns true if the kind only sends requests, as a client does. Returns false for an unknown kind. */
  isSource(kind: string): boolean;
  /** Returns the closest matches for an unknown or misspelled kind, best first. */
  suggest(kind: string): readonly string[];
  /** Returns the kinds that match an alias, such as a product name, a common term, or a different capitalization. */
  findByAlias(alias: string): readonly string[];
  /** Validates the raw settings of a known kind and returns the errors. Unknown keys are errors. */
  checkSettings(kind: string, settings: unknown): readonly SettingError[];
  /**
   * Returns a setting's set or default value, or null if it has neither. Returns undefined if the kind or the numeric
   * setting doesn't exist.
   */
  numberOf(kind: string, settings: unknown, name: string): number | null | undefined;
  numericSettings(kind: string): readonly string[];
  /** The part of the upgrade to format 2 that depends on the component's type. */
  upgradeComponent(node: DesignNode): DesignNode;
}

export type IsContainer = KindDirectory["isContainer"];
