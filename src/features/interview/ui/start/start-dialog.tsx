import { FolderOpen } from "lucide-react";
import { type ComponentType, Suspense, useCallback, useMemo, useState } from "react";
import { limits } from "#src/core/design/limits.ts";
import { findById } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { optionsById } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { openSketch, promptQuestion } from "#src/features/interview/model/questions/prompt-question.ts";
import { type Level, levels, type Question } from "#src/features/interview/model/questions/question.ts";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { fetchQuestion } from "#src/features/interview/model/reading/fetch-question.ts";
import {
  interviewLengths,
  mainPhases,
  phaseTitles,
  plannedMinutes,
} from "#src/features/interview/model/round/phases.ts";
import type { InterviewStorage } from "#src/features/interview/state/ports.ts";
import { StartRemoteSection } from "../room/room-section.tsx";
import { useLoaded } from "../use-loaded.ts";
import { type InterviewSetup, loadPreferences, nearestLevel, persistPreferences } from "./interview-setup.ts";
import { InviteButton } from "./invite-button.tsx";
import styles from "./start.module.css";
import { type TrafficEditorProps, useOwnTraffic } from "./use-own-traffic.ts";

interface StartDialogProps {
  /** The ID of the initially selected question. */
  readonly initialQuestionId: string;
  /** A question from a file, which replaces the built-in one. */
  readonly imported: Question | null;
  /** The seniority level and interview length from an invitation link. */
  readonly linkSettings: Partial<Pick<InterviewSetup, "level" | "minutes">>;
  readonly onOpenFile: () => void;
  readonly storage: InterviewStorage;
  readonly hasRelay: () => Promise<boolean>;
  /** The journey table, for a question that has no journeys. */
  readonly TrafficEditor: ComponentType<TrafficEditorProps>;
  readonly onStart: (setup: InterviewSetup) => Promise<void>;
  /** Starts the interview as the interviewer, in the console. With `hostName`, also opens a room. */
  readonly onStartAsInterviewer: (setup: InterviewSetup, hostName?: string) => Promise<void>;
  readonly onClose: () => void;
}

const levelExpectations: Readonly<Record<Level, string>> = {
  junior: "Make every journey work.",
  mid: "Build a working design that handles the load.",
  senior: "Meet every requirement, survive failures, and weigh trade-offs.",
  staff: "Also repair every failure, and use no hints.",
};

const questionOptions = optionsById(
  questionEntries.toSorted((first, second) => first.title.localeCompare(second.title, "en")),
  ({ title }) => title,
  "Your own, or a random one",
);

function pickRandomQuestion(level: Level, attemptedIds: ReadonlySet<string>): string {
  const eligible = questionEntries.filter((entry) => entry.levels.includes(level));
  const unattempted = eligible.filter(({ id }) => !attemptedIds.has(id));
  const pool = unattempted.length > 0 ? unattempted : eligible;
  return pool[Math.floor(Math.random() * pool.length)]?.id ?? "";
}

/** Example: "Design a parking garage. It has…" becomes "Parking garage". */
const titleOf = (prompt: string): string =>
  capitalize(/^(?:design (?:an? |the )?)?(.{1,60}?)(?:[.?!](?:\s|$)|\n|$)/iu.exec(prompt)?.[1] ?? "Custom question");

export function StartDialog({
  initialQuestionId,
  imported,
  linkSettings,
  storage,
  hasRelay,
  TrafficEditor,
  onStart,
  onStartAsInterviewer,
  onOpenFile,
  onClose,
}: StartDialogProps) {
  const isBuiltIn = questionEntries.some(({ id }) => id === initialQuestionId);
  const hasChoice = imported === null && !isBuiltIn;
  const [selectedId, setSelectedId] = useState(hasChoice ? "" : initialQuestionId);
  const [preferences, setPreferences] = useState(() => ({ ...loadPreferences(), ...linkSettings }));
  const [showsMetrics, setShowsMetrics] = useState(false);
  const [isStarting, setStarting] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const listed = useLoaded(storage.list);
  const pastInterviews = listed?.ok === true ? listed.value : [];
  const attemptedIds = new Set(pastInterviews.map(({ recording }) => recording.question.id));
  const loaded = useLoaded(useCallback(() => fetchQuestion(selectedId), [selectedId]));
  const [prompt, setPrompt] = useState("");
  const [title, setTitle] = useState("");
  const typed = useMemo(() => {
    const asks = prompt.trim();
    return asks === "" ? null : { ...promptQuestion(title.trim() || titleOf(asks), asks), ...openSketch };
  }, [title, prompt]);
  const selected = imported ?? (selectedId === "" ? typed : loaded);
  const { question, ...traffic } = useOwnTraffic(selected, selectedId);
  const entry = question ?? findById(questionEntries, selectedId);
  const supportedLevels = entry?.levels ?? levels;
  const level = nearestLevel(preferences.level, supportedLevels);
  const { minutes } = preferences;

  async function withSetup(start: (setup: InterviewSetup) => Promise<void>): Promise<void> {
    if (isStarting) return;
    setStarting(true);
    persistPreferences(preferences);
    const resolved = question ?? (await fetchQuestion(selectedId || pickRandomQuestion(level, attemptedIds)));
    if (resolved === null) setProblem("Couldn't load the question. Reload the page.");
    else
      await start({ ...preferences, question: resolved, level, showsMetrics }).catch((error: Error) =>
        setProblem(error.message),
      );
    setStarting(false);
  }

  const footer = (
    <div className={styles["begin"]}>
      <span>The time limit isn't enforced.</span>
      <InviteButton
        label="Interview someone"
        disabled={traffic.problem !== null}
        settings={question && { question, level, minutes }}
        room={
          <StartRemoteSection
            checkRelay={hasRelay}
            onStart={(name) => void withSetup((setup) => onStartAsInterviewer(setup, name))}
          />
        }
      >
        <Button variant="primary" data-autofocus onClick={() => void withSetup(onStartAsInterviewer)}>
          Start as interviewer
        </Button>
      </InviteButton>
      <Button variant="primary" disabled={traffic.problem !== null} onClick={() => void withSetup(onStart)}>
        Start
      </Button>
    </div>
  );

  return (
    <Dialog
      open
      title={hasChoice ? "Set up an interview" : (entry?.title ?? "")}
      className={styles["dialog"]}
      footer={footer}
      onClose={onClose}
    >
      <div className={styles["setup"]}>
        {hasChoice && (
          <div className={styles["question"]}>
            <SelectField label="Question" value={selectedId} options={questionOptions} onChange={setSelectedId} />
            <Button variant="quiet" icon={<FolderOpen />} onClick={onOpenFile}>
              Open question or recording…
            </Button>
          </div>
        )}
        {selectedId === "" ? (
          <>
            <TextField
              label="Your own prompt"
              placeholder="Leave this empty to get a random question when the timer starts."
              multiline
              maxLength={limits.textFieldLength}
              value={prompt}
              onCommit={setPrompt}
            />
            {typed && (
              <TextField label="Title (optional)" maxLength={limits.labelLength} value={title} onCommit={setTitle} />
            )}
          </>
        ) : (
          <p className={styles["asks"]}>{question?.asks}</p>
        )}
        <Suspense>{traffic.editor && <TrafficEditor {...traffic.editor} />}</Suspense>
        {traffic.problem !== null && <Banner tone="over">{traffic.problem}</Banner>}
        <div className={styles["choice"]}>
          <b>Level</b>
          <SegmentedControl
            label="Level"
            value={level}
            options={supportedLevels.map((value) => ({ value, label: capitalize(value) }))}
            onChange={(value) => setPreferences({ ...preferences, level: value })}
          />
          <p>{levelExpectations[level]}</p>
        </div>
        <div className={styles["choice"]}>
          <b>Duration</b>
          <SegmentedControl
            label="Duration"
            value={minutes}
            options={interviewLengths.map((length) => ({ value: length, label: `${length} min` }))}
            onChange={(value) => setPreferences({ ...preferences, minutes: value })}
          />
          <ol aria-label="Minutes per phase">
            {mainPhases.map((phase) => (
              <li key={phase} style={{ flexGrow: plannedMinutes(phase, minutes) }}>
                {phaseTitles[phase]}
                <br />
                {plannedMinutes(phase, minutes)} min
              </li>
            ))}
          </ol>
        </div>
        <SwitchField
          label="Show metrics while designing"
          hint="Hidden metrics are more realistic. Showing them counts as a hint."
          checked={showsMetrics}
          onChange={setShowsMetrics}
        />
        {problem !== null && <Banner tone="over">{problem}</Banner>}
      </div>
    </Dialog>
  );
}
