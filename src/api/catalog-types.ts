export interface Catalog {
  readonly format: "plimsoll-catalog";
  readonly version: 1;
  readonly kinds: readonly Kind[];
  /** The settings of a connection. */
  readonly edgeSettings: readonly Setting[];
}

/** A component type. */
export interface Kind {
  readonly id: string;
  readonly title: string;
  readonly category: string;
  readonly summary: string;
  /** True if it contains other components, as a zone does. */
  readonly container: boolean;
  readonly settings: readonly Setting[];
  /** A preset's `id` never changes, but its `title` can. */
  readonly presets: readonly Readonly<{ id: string; title: string; settings: Readonly<Record<string, unknown>> }>[];
  /** Its risk rules, each with its condition and a citation. */
  readonly rules: readonly Readonly<{ id: string; title: string; firesWhen: string; source: string }>[];
}

export interface Setting {
  readonly name: string;
  readonly title: string;
  readonly help: string;
  readonly unit: string;
  readonly default: unknown;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly choices?: readonly Readonly<{ value: string; title: string }>[];
  /** The source of the default. */
  readonly source: { readonly text: string };
}

export interface TemplateList {
  readonly format: "plimsoll-templates";
  readonly version: 1;
  readonly templates: readonly Readonly<{ id: string; title: string; summary: string }>[];
}
