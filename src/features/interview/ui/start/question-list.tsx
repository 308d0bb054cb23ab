import { FolderOpen } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import { joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import type { Question } from "#src/features/interview/model/questions/question.ts";
import {
  type QuestionMatch,
  questionGroup,
  repairGroup,
  searchQuestions,
} from "#src/features/interview/model/questions/search-questions.ts";
import styles from "./start.module.css";

/** Lists a question's other names, except for a repair question, where they would reveal the fix. */
function describeMatch({ entry, relatedTo }: QuestionMatch): string {
  if (relatedTo !== null) return `Similar to ${relatedTo}`;
  if (questionGroup(entry) === repairGroup) return "";
  const aliases = entry.aliases.filter((alias) => !entry.title.toLowerCase().includes(alias.toLowerCase()));
  // Names such as "gRPC" keep their case.
  return aliases.join(", ").replace(/^[a-z]+\b/, capitalize);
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
  const isSearching = query.trim() !== "";
  const headingOf = ({ entry, relatedTo }: QuestionMatch): string =>
    isSearching ? (relatedTo === null ? "Matches" : "Related") : questionGroup(entry);
  // A link, the command palette, or a search can select a question that's scrolled out of view.
  const list = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each search moves the selected row.
  useEffect(() => {
    const frame = requestAnimationFrame(() =>
      list.current?.querySelector(":checked")?.scrollIntoView({ block: "center" }),
    );
    return () => cancelAnimationFrame(frame);
  }, [query]);
  const renderRow = (id: string, title: string, subtitle: string) => (
    <label key={id} className={styles["entry"]}>
      <input type="radio" name="question" checked={selectedId === id} onChange={() => onSelect(id)} />
      <strong>{title}</strong>
      <span>{joinNonEmpty([subtitle, attemptedIds.has(id) ? "attempted" : ""], " · ")}</span>
    </label>
  );
  function search(text: string): void {
    setQuery(text);
    const [first] = searchQuestions(text);
    if (text.trim() !== "" && first !== undefined) onSelect(first.entry.id);
  }
  return (
    <div className={styles["questions"]}>
      <SearchField
        label="Search questions"
        placeholder="Search questions, such as Uber"
        value={query}
        onChange={search}
      />
      <div ref={list} className={styles["list"]} role="radiogroup" aria-label="Question">
        {imported !== null && renderRow(importedQuestionId, imported.title, "Imported")}
        {!isSearching && renderRow("", "Random question, or your own", "Get a new question, or type a prompt")}
        {unique(matches.map(headingOf)).map((heading) => (
          <div key={heading}>
            <h3>{heading}</h3>
            {matches
              .filter((match) => headingOf(match) === heading)
              .map((match) => renderRow(match.entry.id, match.entry.title, describeMatch(match)))}
          </div>
        ))}
        {matches.length === 0 && (
          <p role="status">No matching questions. Try fewer words, or a topic such as “queue”.</p>
        )}
      </div>
      <Button size="small" variant="quiet" icon={<FolderOpen />} onClick={onOpenFile}>
        Open question or recording…
      </Button>
    </div>
  );
}
