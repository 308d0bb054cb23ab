import type { Result } from "#src/core/util/result.ts";
import { createRpcWorker } from "#src/editor/workers/client/rpc-worker.ts";
import type { LessonRequest, LessonRun } from "#src/features/interview/model/lessons/run-lesson.ts";
import workerUrl from "./lesson.worker.ts?worker&url";

export interface LessonEngine {
  call(name: "run", request: LessonRequest): Promise<Result<LessonRun, string>>;
  dispose(): void;
}

export const createLessonEngine = (): LessonEngine => createRpcWorker(workerUrl, "lesson");
