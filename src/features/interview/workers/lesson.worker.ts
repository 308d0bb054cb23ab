import { serveRequests } from "#src/editor/workers/client/serve-requests.ts";
import { runLesson } from "#src/features/interview/model/lessons/run-lesson.ts";

serveRequests({ run: runLesson });
