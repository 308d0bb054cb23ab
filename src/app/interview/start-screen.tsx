import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { hasRelay } from "#src/features/collaboration/transport/relay-room.ts";
import { takeHomeCopy } from "#src/features/interview/model/room/disclosed-question.ts";
import { parsePracticePath } from "#src/features/interview/ui/start/practice-link.ts";
import { StartDialog } from "#src/features/interview/ui/start/start-dialog.tsx";
import { navigate } from "../route.ts";
import { importedQuestions } from "./import-interview.ts";
import { beginAtConsole, beginInterview, interviews } from "./interviews.ts";

const PromptTraffic = lazyComponent(async () => (await import("./prompt-traffic.tsx")).PromptTraffic);

interface StartScreenProps {
  /** The URL segment that contains the question ID and, optionally, the level and duration. */
  readonly invitation: string;
  readonly onOpenFile: () => void;
}

export function StartScreen({ invitation, onOpenFile }: StartScreenProps) {
  const { question, isTakeHome, ...invited } = parsePracticePath(invitation);
  return (
    <StartDialog
      initialQuestionId={question}
      imported={importedQuestions.get(question) ?? null}
      linkSettings={invited}
      storage={interviews}
      hasRelay={hasRelay}
      TrafficEditor={PromptTraffic}
      onStart={(setup) =>
        beginInterview(
          isTakeHome && setup.question.id === question
            ? { ...setup, question: takeHomeCopy(setup.question, question) }
            : setup,
        )
      }
      onStartAsInterviewer={beginAtConsole}
      onOpenFile={onOpenFile}
      onClose={() => navigate({ screen: "home", page: "practice" })}
    />
  );
}
