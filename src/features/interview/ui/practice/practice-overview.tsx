import { type ReactElement, useState } from "react";
import { useStore } from "zustand";
import home from "#src/editor/home/designs.module.css";
import { Button } from "#src/editor/widgets/button.tsx";
import { Tabs } from "#src/editor/widgets/tabs.tsx";
import { difficultyOf, formatConcepts } from "#src/features/interview/model/progress/concepts.ts";
import { suggestQuestion } from "#src/features/interview/model/progress/progress.ts";
import type { StoredInterview } from "#src/features/interview/state/ports.ts";
import { PastInterviews, type PastInterviewsProps } from "../history/past-interviews.tsx";
import { type InterviewSetup, loadPreferences, persistPreferences } from "../start/interview-setup.ts";
import { useStartQuestion } from "../start/use-start-question.ts";
import { LessonList, type LessonListProps } from "./lesson-list.tsx";
import { OwnDesignPractice, type OwnDesignPracticeProps } from "./own-design-practice.tsx";
import styles from "./practice.module.css";
import { practiceTabStore } from "./practice-tab.ts";
import { QuestionList } from "./question-list.tsx";

interface PracticeOverviewProps extends PastInterviewsProps, OwnDesignPracticeProps, LessonListProps {
  /** The user's finished solo interviews, newest first. */
  readonly attempts: readonly StoredInterview[];
  /** Returns the link to a question's start dialog. With an empty ID, the user chooses or types the question. */
  readonly setupHrefOf: (questionId: string) => string;
  readonly onStart: (setup: InterviewSetup) => Promise<void>;
}

/** The Practice page: a suggestion, past interviews, and the lists of questions and lessons. */
export function PracticeOverview(props: PracticeOverviewProps): ReactElement {
  const { interviews, attempts, hrefOf, setupHrefOf } = props;
  const tab = useStore(practiceTabStore);
  const [preferences, setPreferences] = useState(loadPreferences);
  const start = useStartQuestion(props.onStart);
  const attemptedIds = attempts.map(({ recording }) => recording.question.id);
  const suggestion = suggestQuestion(attempts[0]?.result?.weakness ?? null, preferences.level, attemptedIds);
  const questions = (
    <QuestionList
      attempts={attempts}
      preferences={preferences}
      reviewHrefOf={(attempt) => hrefOf(attempt, "review")}
      setupHrefOf={setupHrefOf}
      onPreferencesChange={(next) => {
        setPreferences(next);
        persistPreferences(next);
      }}
      onStart={(id) => start(id, preferences)}
    />
  );
  // The design of an unfinished interview opens as that interview, which has no drills or goals.
  const ownDesigns = props.designs.filter(({ id }) => !interviews.some(({ boardId }) => boardId === id));
  const lessons = (
    <>
      <LessonList lessonHrefOf={props.lessonHrefOf} />
      <OwnDesignPractice designs={ownDesigns} onDrill={props.onDrill} onGoal={props.onGoal} />
    </>
  );
  return (
    <>
      <div className={styles["top"]}>
        {suggestion && (
          <section className={styles["suggestion"]} aria-label="Suggested question">
            <div>
              <p>{suggestion.reason}</p>
              <h2>{suggestion.entry.title}</h2>
              <p>
                {difficultyOf(suggestion.entry)} · {formatConcepts(suggestion.entry)}
              </p>
            </div>
            <Button variant="primary" onClick={() => start(suggestion.entry.id, preferences)}>
              Start interview
            </Button>
          </section>
        )}
        <div className={home["card"]}>
          <a className={home["open"]} href={setupHrefOf("")}>
            <span className={styles["custom"]}>
              <strong>Set up an interview</strong>
              <span>Interview someone, use your own prompt, or get a random question.</span>
            </span>
          </a>
        </div>
      </div>
      <PastInterviews interviews={interviews} hrefOf={hrefOf} onRemove={props.onRemove} />
      <div className={styles["lists"]}>
        <Tabs
          label="Practice"
          value={tab}
          onChange={(id) => practiceTabStore.setState(id, true)}
          tabs={[
            { id: "questions", label: "Interview questions", content: questions },
            { id: "lessons", label: "Five-minute practice", content: lessons },
          ]}
        />
      </div>
    </>
  );
}
