import { SlidersHorizontal } from "lucide-react";
import { type ReactElement, useState } from "react";
import { capitalize } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import gallery from "#src/editor/home/gallery.module.css";
import { Button } from "#src/editor/widgets/button.tsx";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { optionsOf } from "#src/editor/widgets/fields/options.ts";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { HiddenStatus } from "#src/editor/widgets/visually-hidden.tsx";
import {
  conceptsOf,
  conceptTitles,
  difficultyOf,
  easiestFirst,
  formatConcepts,
} from "#src/features/interview/model/progress/concepts.ts";
import { levels } from "#src/features/interview/model/questions/question.ts";
import {
  type QuestionMatch,
  questionGroup,
  repairGroup,
  searchQuestions,
} from "#src/features/interview/model/questions/search-questions.ts";
import { interviewLengths } from "#src/features/interview/model/round/phases.ts";
import { formatScores } from "#src/features/interview/model/rubric/areas.ts";
import type { StoredInterview } from "#src/features/interview/state/ports.ts";
import type { SetupPreferences } from "../start/interview-setup.ts";
import styles from "./practice.module.css";

interface QuestionListProps {
  readonly attempts: readonly StoredInterview[];
  readonly preferences: SetupPreferences;
  readonly reviewHrefOf: (attempt: StoredInterview) => string;
  readonly setupHrefOf: (questionId: string) => string;
  readonly onPreferencesChange: (preferences: SetupPreferences) => void;
  readonly onStart: (questionId: string) => void;
}

export function QuestionList(props: QuestionListProps): ReactElement {
  const { preferences, onPreferencesChange } = props;
  const [query, setQuery] = useState("");
  const [concept, setConcept] = useState<string | null>(null);
  const found = searchQuestions(query);
  const matches = query.trim() === "" ? found.toSorted((a, b) => easiestFirst(a.entry, b.entry)) : found;
  const matchesOf = (id: string | null) => matches.filter(({ entry }) => id === null || conceptsOf(entry).includes(id));
  const shown = matchesOf(concept);
  function showAll(): void {
    setQuery("");
    setConcept(null);
  }
  return (
    <div className={styles["panel"]}>
      <div className={styles["bar"]}>
        <SearchField
          label="Search questions"
          placeholder="Search questions, such as Uber"
          value={query}
          onChange={setQuery}
        />
        <span>
          Start at
          <SegmentedControl
            label="Default level"
            value={preferences.level}
            options={optionsOf(levels, capitalize)}
            onChange={(level) => onPreferencesChange({ ...preferences, level })}
          />
        </span>
        <SegmentedControl
          label="Default duration"
          value={preferences.minutes}
          options={interviewLengths.map((value) => ({ value, label: `${value} min` }))}
          onChange={(minutes) => onPreferencesChange({ ...preferences, minutes })}
        />
      </div>
      <fieldset className={gallery["groups"]} aria-label="Topic">
        {[null, ...Object.keys(conceptTitles)].map((id) => (
          <button key={id} type="button" aria-pressed={concept === id} onClick={() => setConcept(id)}>
            {id === null ? "All" : conceptTitles[id]} <span>{matchesOf(id).length}</span>
          </button>
        ))}
      </fieldset>
      <HiddenStatus>{formatQuantity(shown.length, "question")}</HiddenStatus>
      {shown.length === 0 ? (
        <EmptyState title="No matching questions" actions={<Button onClick={showAll}>Show all questions</Button>}>
          Try fewer words, or another topic.
        </EmptyState>
      ) : (
        <ul className={styles["questions"]} aria-label="Questions">
          {shown.map((match) => (
            <QuestionRow key={match.entry.id} match={match} {...props} />
          ))}
        </ul>
      )}
    </div>
  );
}

interface QuestionRowProps extends QuestionListProps {
  readonly match: QuestionMatch;
}

function QuestionRow({ match, attempts, reviewHrefOf, setupHrefOf, onStart }: QuestionRowProps): ReactElement {
  const { entry } = match;
  const last = attempts.find(({ recording }) => recording.question.id === entry.id);
  return (
    <li>
      <div className={styles["name"]}>
        <strong>{entry.title}</strong> <span>{describeMatch(match)}</span>
      </div>
      <span className={styles["difficulty"]} data-difficulty={difficultyOf(entry)}>
        {difficultyOf(entry)}
      </span>
      <span className={styles["concepts"]}>{formatConcepts(entry)}</span>
      <div className={styles["actions"]}>
        <a href={setupHrefOf(entry.id)} aria-label={`Options for ${entry.title}`}>
          <SlidersHorizontal aria-hidden="true" />
          <span>Options</span>
        </a>
        <Button size="small" aria-label={`Start ${entry.title}`} onClick={() => onStart(entry.id)}>
          Start
        </Button>
      </div>
      {last && (
        <a className={styles["result"]} href={reviewHrefOf(last)}>
          Last result: {last.result ? formatScores(last.result.scores) : "open the review"}
        </a>
      )}
    </li>
  );
}

/** Lists a question's other names, except for a repair question, where they would reveal the fix. */
function describeMatch({ entry, relatedTo }: QuestionMatch): string {
  if (relatedTo !== null) return `Similar to ${relatedTo}`;
  if (questionGroup(entry) === repairGroup) return repairGroup;
  const aliases = entry.aliases.filter((alias) => !entry.title.toLowerCase().includes(alias.toLowerCase()));
  // Names such as "gRPC" keep their case.
  return aliases.join(", ").replace(/^[a-z]+\b/, capitalize);
}
