import entries from "./entries.json" with { type: "json" };

/** A template's gallery metadata. Its design file is `<id>.plimsoll.json`. */
export interface TemplateEntry {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly tags: readonly string[];
  /** The ID of the journey to select on opening, if the one with the longest path isn't the template's subject. */
  readonly featuredJourney?: string;
}

/** A gallery section, with its entries in display order. */
export interface TemplateGroup {
  readonly title: string;
  readonly entries: readonly TemplateEntry[];
}

export const templateGroups: readonly TemplateGroup[] = entries;
