import { shownNodeIds } from "#src/analysis/appearance/views/view-members.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName, recordName } from "#src/core/design/names.ts";
import { childrenOf } from "#src/core/design/queries.ts";
import type { StoredText } from "#src/core/design/text/stored-text.ts";
import type { View } from "#src/core/design/views/view.ts";
import { findById } from "#src/core/util/collections.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { nameKeyOf } from "./node-name-index.ts";
import { journeysNamed } from "./parse-journey-header.ts";
import { quoteText } from "./quoted-text.ts";

export const maxLineLength = 100;

/** On a line of its own, a longer name would be skipped as prose. */
const plainName = /^(?!journey |.*\bx\d)[\p{L}\d]+(?:[ ._/-][\p{L}\d]+){0,3}$/iu;

export const quoteMember = (name: string): string => (plainName.test(name) ? name : quoteText(name));

/**
 * Writes a view's block. If the syntax can't express how the view gets its members, it lists the resulting ones.
 * @param written the design that the surrounding text gives, whose journeys can have other names
 * @param ids the components that have another ID in that text
 */
export function writeView(design: Design, view: View, written = design, ids: StoredText["ids"] = []): string {
  const namesakes = Map.groupBy(design.nodes.values(), nameKeyOf);
  const mention = (id: string): string => {
    const name = nodeName(design, id);
    const isUnique = namesakes.get(normalizeForSearch(name))?.length === 1 && !/[\r⏎]/.test(name);
    return isUnique ? quoteMember(name) : `${quoteText(name)}@${findById(ids, id)?.inText ?? id}`;
  };
  const { members = [], journey, group, excluded } = view;
  const journeyName = written.journeys.get(journey ?? "")?.name ?? journey ?? "";
  const items =
    group || excluded || (journey && journeysNamed(written, journeyName)[0]?.id !== journey)
      ? [...shownNodeIds(design, view)].filter((id) => childrenOf(design, id).length === 0).map(mention)
      : [...(journey ? [`journey ${quoteMember(journeyName)}`] : []), ...members.map(mention)];
  const header = `view ${quoteMember(recordName(view))} {`;
  const line = `${header} ${items.join(", ")} }`;
  return line.length <= maxLineLength ? line : `${[header, ...items].join("\n  ")}\n}`;
}
