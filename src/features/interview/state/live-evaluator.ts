import { createStore, type StoreApi } from "zustand/vanilla";
import type { Design } from "#src/core/design/document.ts";
import { withoutImages } from "#src/core/design/images.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { findOpenGap } from "#src/features/interview/model/conversation/script.ts";
import {
  confirmationsOf,
  countConfirmations,
  repairsOf,
} from "#src/features/interview/model/evaluation/confirmations.ts";
import type { Evaluation, EvaluationRequest } from "#src/features/interview/model/evaluation/evaluate-design.ts";
import { specOf } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { findActiveCurveball } from "#src/features/interview/model/round/prompt-state.ts";
import { currentSpec } from "#src/features/interview/model/round/requirement-changes.ts";
import type { InterviewLog } from "./interview-log.ts";
import type { InterviewEngine } from "./ports.ts";

export interface EvaluationState {
  readonly evaluation: Evaluation | null;
  /** False if the evaluation is for an earlier revision of the design. */
  readonly isFresh: boolean;
  readonly failure: string | null;
}

export interface LiveEvaluator {
  readonly store: StoreApi<EvaluationState>;
  /** Reevaluates immediately, even if the design is unchanged. */
  refresh(): void;
  close(): void;
}

/** Debounce delays. Visible results update as the user types. Hidden results wait until editing pauses. */
const debounceMs = { visible: 150, hidden: 3000 } as const;

/**
 * Evaluates the design whenever its model changes, one evaluation at a time. `isAwaited` returns true if a result is
 * visible although the metrics are hidden.
 */
export function startLiveEvaluator(
  session: Session,
  engine: InterviewEngine,
  getRequest: (design: Design) => Omit<EvaluationRequest, "design">,
  isAwaited: () => boolean = () => false,
): LiveEvaluator {
  const store = createStore<EvaluationState>(() => ({ evaluation: null, isFresh: false, failure: null }));
  let timer: ReturnType<typeof setTimeout> | undefined;
  let latestRequestId = 0;
  let queue = Promise.resolve();

  async function evaluate(requestId: number): Promise<void> {
    if (requestId !== latestRequestId) return;
    const { design } = session.store.getState();
    const response = await engine.call("look", { ...getRequest(design), design: withoutImages(design) });
    store.setState({
      evaluation: valueOrNull(response),
      failure: response.ok ? null : response.problem,
      isFresh: requestId === latestRequestId,
    });
  }

  function scheduleEvaluation(delayMs: number): void {
    latestRequestId += 1;
    const requestId = latestRequestId;
    store.setState({ isFresh: false });
    clearTimeout(timer);
    timer = setTimeout(() => {
      queue = queue.then(() => evaluate(requestId));
    }, delayMs);
  }

  const unsubscribe = session.store.subscribe(({ modelRevision, redaction }, before) => {
    const isNeededNow = redaction === null && before.redaction !== null && !store.getState().isFresh;
    if (modelRevision !== before.modelRevision || isNeededNow)
      scheduleEvaluation(redaction === null || isAwaited() ? debounceMs.visible : debounceMs.hidden);
  });
  scheduleEvaluation(0);

  return {
    store,
    refresh: () => scheduleEvaluation(0),
    close() {
      latestRequestId += 1;
      clearTimeout(timer);
      unsubscribe();
    },
  };
}

/** Evaluates an interview's design and active curveball, also when one starts or a route or role is confirmed. */
export function startInterviewEvaluator(session: Session, log: InterviewLog, engine: InterviewEngine): LiveEvaluator {
  function getRequest(design: Design): Omit<EvaluationRequest, "design"> {
    const { recording, round } = log.store.getState();
    const [spec, thrown] = [specOf(recording, design), findActiveCurveball(round)];
    return {
      question: recording.question,
      spec,
      confirmations: confirmationsOf(recording, design, round),
      repairs: repairsOf(recording, design),
      activeCurveball: thrown === null ? undefined : { ...thrown, spec: currentSpec(spec, round) },
    };
  }
  function isAwaited(): boolean {
    const { round } = log.store.getState();
    return findActiveCurveball(round) !== null || findOpenGap(round) !== null;
  }
  const evaluator = startLiveEvaluator(session, engine, getRequest, isAwaited);
  const unsubscribe = log.store.subscribe(({ recording, round }, before) => {
    if (recording === before.recording) return;
    const id = findActiveCurveball(round)?.curveball.id;
    const hasStarted = id !== undefined && id !== findActiveCurveball(before.round)?.curveball.id;
    if (hasStarted || countConfirmations(recording) !== countConfirmations(before.recording)) evaluator.refresh();
  });
  function close(): void {
    unsubscribe();
    evaluator.close();
  }
  return { ...evaluator, close };
}

/** Computes the canvas's metrics from the values that the evaluation uses. Returns a cleanup function. */
export const showEvaluatedValues = (session: Session, { store }: LiveEvaluator): (() => void) =>
  store.subscribe(({ evaluation }) => session.setRedaction(null, evaluation?.sizedDesign));

/** `current` defaults to the latest design in the recording. */
export function evaluationRequest(log: InterviewLog, current?: Design): EvaluationRequest {
  const { recording, round } = log.store.getState();
  const design = withoutImages(current ?? lastDesign(recording));
  const confirmations = confirmationsOf(recording, design, round);
  return {
    design,
    question: recording.question,
    spec: specOf(recording),
    confirmations,
    repairs: repairsOf(recording, design),
  };
}
