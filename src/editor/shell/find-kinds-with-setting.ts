import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { cachedSearchPhrase, containsPhrase, isSamePhrase, toSearchPhrase } from "./search-phrase.ts";

interface SettingMatch {
  readonly kind: ComponentKind;
  readonly setting: string;
}

/**
 * Returns the component types that have a setting named in the query. A one-word query must match the setting's whole
 * title.
 */
export function findKindsWithSetting(kinds: Iterable<ComponentKind>, text: string): readonly SettingMatch[] {
  const query = toSearchPhrase(text);
  const isMatch = query.words.length > 1 ? containsPhrase : isSamePhrase;
  return [...kinds].flatMap((kind) => {
    const field = kind.form.find(({ title }) => isMatch(cachedSearchPhrase(title), query));
    return field === undefined ? [] : [{ kind, setting: field.title }];
  });
}
