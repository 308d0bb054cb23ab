import { useRef, useState } from "react";
import type { WhatIfAnswer, WhatIfQuestion } from "#src/core/results/what-if-answer.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { useBackgroundAnalysis } from "#src/editor/shared/use-background-analysis.ts";
import { answerRevisionSlice } from "#src/editor/ui-store/open-question.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useLoad, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

interface AnswerRun {
  /** Unless `status` is "ready", this answers the previous inputs. */
  readonly answer: WhatIfAnswer | null;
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
