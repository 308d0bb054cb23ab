import { searchQuestions } from "#src/features/interview/model/questions/search-questions.ts";
import { dataTable } from "#src/io/report/tables/data-table.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { InvalidInputError } from "./cli-errors.ts";
import { formatJson } from "./standard-streams.ts";

/** Formats the built-in questions that match a search, best match first. An empty search lists all of them. */
export function listQuestions(search: string, asJson: boolean): string {
  const matches = searchQuestions(search);
  if (asJson)
    return formatJson(
      matches.map(({ entry: { id, title, levels, aliases, related }, relatedTo }) => ({
        id,
        title,
        levels,
        aliases,
        related,
        relatedTo: relatedTo ?? undefined,
      })),
    );
  if (matches.length === 0) return `No question matches "${search}". Try fewer words, or omit --search to list all.`;
  const rows = matches.map(({ entry, relatedTo }) => ({
    Question: entry.id,
    Title: entry.title,
    Levels: entry.levels.join(", "),
    "Also known as": relatedTo === null ? entry.aliases.join(", ") : `related: similar to ${relatedTo}`,
  }));
  return writeText(dataTable("Questions", rows)).join("\n");
}

/** Suggests the questions that a name such as "whatsapp" could mean, or lists every ID if there are none. */
export function questionNotFound(name: string): InvalidInputError {
  const matches = searchQuestions(name);
  const ids = (matches.length > 0 ? matches : searchQuestions("")).map(({ entry }) => entry.id);
  const expected = ids.length === 1 ? `a question ID, such as ${ids[0]}` : `one of ${ids.join(", ")}`;
  return new InvalidInputError([`${name}: $: question not found; expected a file or ${expected}`]);
}
