import entries from "./entries.json" with { type: "json" };

/** A template's gallery metadata. Its design file is `<id>.plimsoll.json`. */
export interface TemplateEntry {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
  readonly tags: readonly string[];
}

/** A gallery section, with its entries in display order. */
interface TemplateGroup {
  readonly title: string;
  readonly entries: readonly TemplateEntry[];
}

export const templateGroups: readonly TemplateGroup[] = entries;
