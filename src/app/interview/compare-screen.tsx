import { type ReactNode, useEffect, useState } from "react";
import { unique } from "#src/core/util/collections.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { PageBar } from "#src/editor/widgets/page-bar.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { findComparisonError } from "#src/features/interview/model/recording/recording.ts";
import type { InterviewEngine, StoredInterview } from "#src/features/interview/state/ports.ts";
import { type ComparedInterview, ComparePage } from "#src/features/interview/ui/compare/compare-page.tsx";
import { createInterviewEngine } from "#src/features/interview/workers/interview-engine.ts";
import { goHome, hashOf } from "../route.ts";
import { loadInterview } from "./interviews.ts";
import { OpenErrorScreen } from "./open-error-screen.tsx";

export function CompareScreen({ ids }: { readonly ids: readonly string[] }) {
  const [done, setDone] = useState(0);
  const [page, setPage] = useState<ReactNode>(null);
  useEffect(() => {
    const engine = createInterviewEngine();
    evaluateInterviews(unique(ids), engine, setDone).then(
      (all) => setPage(<ComparePage interviews={all} />),
      (error: Error) =>
        setPage(<OpenErrorScreen title="Can't compare these interviews">{error.message}</OpenErrorScreen>),
    );
    return engine.dispose;
  }, [ids]);
  return (
    <>
      <PageBar>
        <Button onClick={goHome}>All designs</Button>
      </PageBar>
      {page ?? <ProgressBar label="Evaluating interviews" value={done} />}
    </>
  );
}

async function evaluateInterviews(
  ids: readonly string[],
  engine: InterviewEngine,
  onProgress: (fraction: number) => void,
) {
  const loaded: StoredInterview[] = [];
  for (const stored of await Promise.all(ids.map(loadInterview))) {
    if (!stored.ok) throw new Error(stored.problem.message);
    loaded.push(stored.value);
  }
  const reason = findComparisonError(loaded.map(({ recording }) => recording));
  if (reason !== null) throw new Error(reason);
  const all: ComparedInterview[] = [];
  for (const stored of loaded) {
    const recordingAnalysis = await engine.call("study", stored.recording, ({ progress }) =>
      onProgress((all.length + progress) / ids.length),
    );
    if (!recordingAnalysis.ok) throw new Error(`Couldn't evaluate a design: ${recordingAnalysis.problem}.`);
    all.push({
      ...stored,
      analysis: recordingAnalysis.value,
      href: hashOf({ screen: "interview", id: stored.recording.id }),
    });
  }
  return all;
}
