import { Ellipsis } from "lucide-react";
import { useMemo, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { designName } from "#src/core/design/names.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { useActions, useRegisteredActions, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu } from "#src/editor/widgets/menu.tsx";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { minuteOf } from "#src/features/interview/model/round/phases.ts";
import { copyForAiReview } from "../copy-for-ai-review.ts";
import { describeInterview } from "../describe-interview.ts";
import { useReview, useReviewState } from "../interview-context.ts";
import { InterviewHeader } from "../interview-header.tsx";
import { ExportDialog } from "./export-dialog.tsx";
import { type ReviewView, reviewViews } from "./review-page.tsx";

export interface ReviewCommands {
  home(): void;
  openAsNew(design: Design): Promise<void>;
  practiceAgain(): Promise<void>;
  startFromReference(): Promise<void>;
  showInterviews(): void;
  /**
   * Switches between the candidate's and the interviewer's review. Null if the interview was recorded on another
   * machine.
   */
  readonly switchRole: (() => void) | null;
}

interface ReviewBarProps {
  readonly commands: ReviewCommands;
  readonly view: ReviewView;
  readonly onViewChange: (view: ReviewView) => void;
}

export function ReviewBar({ commands, view, onViewChange }: ReviewBarProps) {
  const review = useReview();
  const session = useSessionCommands();
  const [isExporting, setExporting] = useState(false);
  const recording = useReviewState((state) => state.recording);
  const endMs = useReviewState((state) => state.endMs);
  const isFinished = useReviewState(({ round }) => round.endedAtMs !== null);
  const reviewActions = useMemo(() => {
    const action = (id: string, name: string, run: () => unknown, ...shortcuts: string[]): Action => ({
      id,
      name,
      group: "design",
      shortcuts,
      run: () => void (async () => run())().catch((error: Error) => session.notify("problem", `${error.message}.`)),
    });
    function openSnapshot(): Promise<void> {
      const { stored: design } = session.store.getState();
      const name = `${designName(design).slice(0, limits.labelLength - 20)}, minute ${minuteOf(review.store.getState().atMs)}`;
      return commands.openAsNew({ ...design, name });
    }
    async function copyInterview(): Promise<void> {
      const { recording, analysis, failure, hidesRatings } = review.store.getState();
      if (analysis?.progress !== 1)
        throw new Error(failure ?? "The design is still being evaluated. Try again shortly");
      const pendingText = review.engine.call("aiReview", { recording, analysis, hidesRatings }).then((response) => {
        if (!response.ok) throw new Error(`Couldn't create the text: ${response.problem}`);
        return response.value;
      });
      session.notify("info", await copyForAiReview(recording.question.title, pendingText));
    }
    return {
      ai: action("copy-ai-review", "Copy for AI review", copyInterview),
      again: action(
        "practise-again",
        review.log.by === candidate ? "Practice again" : "Try this question",
        commands.practiceAgain,
      ),
      moment: action("open-moment", "Open snapshot as new design", openSnapshot),
      export: action("export-interview", "Export", () => setExporting(true), "Ctrl+S", "Ctrl+P"),
      good: {
        ...action("good-answer", "Start from reference solution", commands.startFromReference),
        disabledReason: () =>
          review.log.store.getState().recording.question.reference === undefined
            ? "This question has no reference solution."
            : null,
      },
      home: action("home", "Show all designs", commands.home),
      ...(commands.switchRole && {
        side: action(
          "other-side",
          `View as ${review.log.by === candidate ? "interviewer" : "candidate"}`,
          commands.switchRole,
        ),
      }),
      compare: {
        ...action("compare-marks", "Show all interviews", commands.showInterviews),
        keywords: ["marks", "compare interviewer scores"],
      },
    };
  }, [review, session, commands]);
  useRegisteredActions(useMemo(() => Object.values(reviewActions), [reviewActions]));
  const menuActionIds = ["open-moment", "good-answer", "other-side", "compare-marks", "-", "theme", "help", "home"];
  return (
    <InterviewHeader
      subtitle={`${describeInterview(recording, endMs)}${isFinished ? "" : " · unfinished"}`}
      onHome={commands.home}
    >
      {view === "replay" && <Button onClick={reviewActions.moment.run}>{reviewActions.moment.name}</Button>}
      <SegmentedControl
        label="View"
        value={view}
        options={reviewViews.filter(({ value }) => value !== "reference" || recording.question.reference)}
        onChange={onViewChange}
      />
      {[reviewActions.again, reviewActions.ai, reviewActions.export].map(({ id, name, run }) => (
        <Button key={id} variant={id === reviewActions.export.id ? "primary" : "default"} onClick={run}>
          {name}
        </Button>
      ))}
      <Menu
        align="end"
        trigger={<IconButton label="Menu" icon={<Ellipsis size={16} />} />}
        items={actionEntries(menuActionIds, useActions(), session.store.getState())}
      />
      {isExporting && <ExportDialog onClose={() => setExporting(false)} />}
    </InterviewHeader>
  );
}
