import { FolderOpen } from "lucide-react";
import { useState } from "react";
import { matchesAllTerms, normalizeForSearch } from "#src/core/util/search-match.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SearchField } from "#src/editor/widgets/search-field.tsx";
import type { Question } from "#src/features/interview/model/questions/question.ts";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { lessonGroup, templates } from "#src/io/templates/templates.ts";
import styles from "./start.module.css";

/** Adds the familiar name of each question's system, except for repair questions, where it would reveal the flaw. */
const entries = questionEntries.map((entry) => {
  const template = templates.find(({ id }) => id === entry.id);
  const isRepair = template?.group === lessonGroup;
  return {
    ...entry,
    group: isRepair ? "Find and fix the flaw" : (template?.group ?? "Other"),
    known: isRepair ? "" : (template?.title.replace(/ (?:with|sharded|on a) .*/, "") ?? ""),
  };
});

function searchQuestions(text: string) {
  const terms = normalizeForSearch(text)
    .split(/\s+/)
    .filter((word) => word !== "");
  return entries.filter(({ title, known: commonName, group }) =>
    matchesAllTerms(`${title} ${commonName} ${group}`, terms),
  );
}

/** A placeholder ID for an imported question, whose real ID could collide with a built-in one. */
export const importedQuestionId = "from a file";

interface QuestionListProps {
  readonly imported: Question | null;
  readonly onOpenFile: () => void;
  /** An empty string selects a random question. */
  readonly selectedId: string;
  readonly attemptedIds: ReadonlySet<string>;
  readonly onSelect: (id: string) => void;
}

export function QuestionList({ selectedId, attemptedIds, imported, onSelect, onOpenFile }: QuestionListProps) {
  const [query, setQuery] = useState("");
  const matches = searchQuestions(query);
  const renderRow = (id: string, title: string, subtitle: string) => (
    <label key={id} className={styles["entry"]}>
      <input type="radio" name="question" checked={selectedId === id} onChange={() => onSelect(id)} />
      <strong>{title}</strong>
      <span>{[subtitle, attemptedIds.has(id) ? "attempted" : ""].filter((text) => text !== "").join(" · ")}</span>
    </label>
  );
  function search(text: string): void {
    setQuery(text);
    const [first] = searchQuestions(text);
    if (text.trim() !== "" && first !== undefined) onSelect(first.id);
  }
  return (
    <div className={styles["questions"]}>
      <SearchField label="Search questions" placeholder="Search questions" value={query} onChange={search} />
      <div className={styles["list"]} role="radiogroup" aria-label="Question">
        {imported !== null && renderRow(importedQuestionId, imported.title, "Imported")}
        {query === "" && renderRow("", "Random question", "A question that you haven't attempted")}
        {[...new Set(matches.map(({ group }) => group))].map((group) => (
          <div key={group}>
            <h3>{group}</h3>
            {matches
              .filter((entry) => entry.group === group)
              .map(({ id, title, known: commonName }) => renderRow(id, title, commonName))}
          </div>
        ))}
        {matches.length === 0 && <p>No matching questions. Try fewer words.</p>}
      </div>
      <Button size="small" variant="quiet" icon={<FolderOpen />} onClick={onOpenFile}>
        Open question or recording…
      </Button>
    </div>
  );
}
