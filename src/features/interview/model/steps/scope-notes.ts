import { kindDirectory } from "#library/catalog.ts";

import type { Annotation, Design } from "#src/core/design/document.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import { bottomOf, overlaps } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { withPlacements } from "#src/core/design/placements.ts";
import { placeholderPattern } from "#src/core/design/text/placeholder.ts";
import { indexById, maxOf } from "#src/core/util/collections.ts";
import { isOwnPrompt, type Question } from "../questions/question.ts";

const noteTitles = ["Requirements", "Estimates", "Entities", "API"] as const;
type NoteTitle = (typeof noteTitles)[number];

const headings: Readonly<Record<NoteTitle, RegExp>> = {
  Requirements: /^(?:functional |core )?(?:requirements?|reqs|features|functional|frs?)\s*(?::|$)/i,
  Estimates: /^(?:capacity )?(?:estimat(?:es|ions?)|numbers|back.of.(?:the.)?envelope)\s*(?::|$)/i,
  Entities: /^(?:core )?(?:entities|data model|schema|tables)\s*(?::|$)/i,
  API: /^(?:rest )?(?:apis?(?: design| endpoints)?|endpoints)\s*(?::|$)/i,
};

const noteId = (title: NoteTitle): string => `scope-${title.toLowerCase()}`;
const starterTitleOf = (id: string): NoteTitle | undefined => noteTitles.find((title) => noteId(title) === id);

export const isScopeNote = ({ id }: Pick<Annotation, "id">): boolean => starterTitleOf(id) !== undefined;

/** Returns the lines under a heading in any note, without list markers, emphasis, and placeholders. */
export function noteLines(design: Design, title: NoteTitle): readonly string[] {
  return [...design.annotations.values()].flatMap(({ id, text = "" }) => {
    // A starter note counts even if the candidate typed over its heading.
    let section = starterTitleOf(id);
    return text.split("\n").flatMap((source) => {
      const line = source
        .replace(placeholderPattern, "")
        .replace(/^\s*(?:(?:[-•#]+|[*+]\s|\d+[.)]\s)\s*)+|(?<!\d)\*\*|\*\*(?!\d)|`/g, "")
        .trim();
      // A list item such as "- Endpoints: id, url" isn't a heading.
      if (!/^\s*[-*] /.test(source)) section = noteTitles.find((each) => headings[each].test(line)) ?? section;
      return (section === title && line.replace(headings[title], "").trim()) || [];
    });
  });
}

/** In canvas units. `space` leaves room for about 16 lines above the diagram. */
const row = { width: 270, gap: 24, space: 440 } as const;

/** Adds the starter notes in a row above the diagram, so that they can't grow into each other. */
export function withScopeNotes(design: Design, question: Question, isLive = false): Design {
  const lines: Record<NoteTitle, readonly string[]> = {
    Requirements: ["_What users can do…_"],
    Estimates:
      isOwnPrompt(question) && question.numbers.length === 0
        ? ["_Searches: 5M/day * 3…_"]
        : question.numbers.map(({ asks }) => `${asks}: _…_`),
    Entities: ["_User: id, name…_"],
    API: ["_POST /users…_"],
  };
  const { x, y } = boundingBoxOf([...itemBoxesOf(design, kindDirectory.isContainer).values()]);
  const notes = noteTitles
    .filter((title) => lines[title].length > 0)
    .filter((title) => question.kind === "design" || title === "Estimates")
    .filter((title) => !isLive || title === "Requirements")
    .map(
      (title, index, { length }): Annotation => ({
        id: noteId(title),
        type: "text",
        textSize: "medium",
        text: [`**${title}**`, ...lines[title]].join("\n- "),
        position: { x: x + index * (row.width + row.gap), y: y - (length > 1 ? row.space : row.space / 2) },
        size: { width: row.width, height: row.gap },
      }),
    );
  const annotations = indexById([...notes, ...design.annotations.values()]);
  return withNoteClear({ ...design, annotations }, noteId("Estimates"));
}

/** Moves a note up by as much as it has grown into the items below it. */
export function withNoteClear(design: Design, id: string): Design {
  const note = design.annotations.get(id);
  const boxes = itemBoxesOf(design, kindDirectory.isContainer);
  const box = boxes.get(id);
  if (!box || !note?.position) return design;
  const covered = [...boxes.values()].filter((other) => other.y > box.y && overlaps(box, other));
  const overlap = maxOf(covered, ({ y }) => bottomOf(box) + row.gap - y, 0);
  const position = { ...note.position, y: note.position.y - overlap };
  return overlap === 0 ? design : withPlacements(design, { positions: new Map([[id, position]]) });
}
