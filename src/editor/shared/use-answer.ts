import { useEffect, useRef, useState } from "react";
import type { ComparedAnswer } from "#src/analysis/comparison/option-comparison.ts";
import { questionTitle } from "#src/analysis/what-if/saved-questions.ts";
import type { WhatIfAnswer, WhatIfQuestion } from "#src/core/results/what-if-answer.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { answerRevisionSlice } from "#src/editor/ui-store/open-question.ts";
import { useIsSimulating } from "#src/editor/ui-store/playback.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useLoad, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { useBackgroundAnalysis } from "./use-background-analysis.ts";

interface AnswerRun {
  /** Unless `status` is "ready", this answers the previous inputs. */
  readonly answer: ComparedAnswer | null;
  readonly status: "running" | "canceled" | "failed" | "ready";
  readonly setCanceled: (isCanceled: boolean) => void;
}

/** Answers the question in a worker while the caller is mounted, and again after each edit or change of load. */
export function useAnswer(question: WhatIfQuestion): AnswerRun {
  const session = useSessionCommands();
  const result = useSession((state) => state.answer.result);
  const hasFailed = useSession((state) => state.answer.failure !== null);
  const revision = useSession((state) => state.modelRevision);
  const load = useLoad();
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  const query = { type: "answer", question, load, whatIfEffects } as const;
  const key = JSON.stringify([query, revision]);
  const [canceledKey, setCanceledKey] = useState<string | null>(null);
  const earlierResult = useRef(result);
  const minRevision = useUi(answerRevisionSlice);
  const isReady = result !== null && result.revision >= minRevision && sameJson(result.question, query);
  const isCanceled = canceledKey === key;
  useBackgroundAnalysis(query, !isReady && !isCanceled);
  return {
    answer: isReady || result !== earlierResult.current ? (result?.value ?? null) : null,
    status: isReady ? "ready" : isCanceled ? "canceled" : hasFailed ? "failed" : "running",
    setCanceled(cancels) {
      setCanceledKey(cancels ? key : null);
      if (!cancels) session.startBackgroundAnalysis(query);
    },
  };
}

/** Shows the answer on the canvas, except during a simulation. */
export function useMarks(answer: WhatIfAnswer | null): void {
  const session = useSessionCommands();
  const isSimulating = useIsSimulating();
  useEffect(() => {
    if (answer === null || isSimulating || answer.marks.length === 0)
      return uiStore(session).set(blastRadiusSlice, null);
    const { question, marks } = answer;
    const effects = "effects" in question ? question.effects : [];
    uiStore(session).set(blastRadiusSlice, {
      title: questionTitle(session.getDesign(), question),
      nodes: keyBy(marks, (mark) => mark.node),
      cutEdges: new Set(effects.flatMap(({ type, target = "" }) => (type === "partition" ? target : []))),
    });
  }, [session, answer, isSimulating]);
}
