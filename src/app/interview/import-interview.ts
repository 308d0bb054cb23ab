import type { Problem } from "#src/core/design/document.ts";
import { newId } from "#src/editor/storage/browser-storage.ts";
import type { Question } from "#src/features/interview/model/questions/question.ts";
import {
  canMergeRecordings,
  mergeEventLogs,
  type Recording,
} from "#src/features/interview/model/recording/recording.ts";
import { openWindowChannel } from "#src/features/interview/transport/window-channel.ts";
import { createInterviewEngine } from "#src/features/interview/workers/interview-engine.ts";
import { navigate } from "../route.ts";
import { loadInterview, persistInterview } from "./interviews.ts";

/** Questions imported from files, by their key in the URL. They're lost on reload. */
export const importedQuestions = new Map<string, Question>();

/**
 * Imports an interview file. A recording opens in the review, and a question opens in the start dialog. Returns the
 * errors, if any.
 */
export async function importInterviewFile(bytes: Uint8Array): Promise<readonly Problem[]> {
  const engine = createInterviewEngine();
  const response = await engine.call("open", bytes);
  engine.dispose();
  if (!response.ok)
    return [
      {
        code: "shape",
        path: "$",
        message: `Couldn't read the file: ${response.problem}.`,
        expected: "a readable file",
      },
    ];
  if (!response.value.ok) return response.value.problem;
  const file = response.value.value;
  if ("recording" in file) navigate({ screen: "interview", id: (await importRecording(file.recording)).id });
  else {
    const key = `file-${importedQuestions.size + 1}`;
    importedQuestions.set(key, file.question);
    navigate({ screen: "home", practiceQuestion: key });
  }
  return [];
}

/**
 * Merges a recording into storage without overwriting anything, for example to add a colleague's scores. `me` is the
 * user's participant ID from a backup. It defaults to a new interviewer ID.
 */
export async function importRecording(
  recording: Recording,
  me = `interviewer-${newId()}`,
  copyNumber = 1,
): Promise<{ readonly id: string; readonly isNew: boolean }> {
  const id = copyNumber === 1 ? recording.id : `${recording.id.slice(0, 58)}-${copyNumber}`;
  const stored = await loadInterview(id);
  if (!stored.ok) {
    await persistInterview({ recording: { ...recording, id }, me, boardId: null, elapsedMs: 0 });
    return { id, isNew: true };
  }
  const existing = stored.value.recording;
  if (!canMergeRecordings(existing, recording)) return importRecording(recording, me, copyNumber + 1);
  const events = mergeEventLogs(recording.events, existing.events);
  await persistInterview({ ...stored.value, recording: { ...existing, events } });
  const room = openWindowChannel(id, true);
  room.send({ nowMs: 0, events });
  room.close();
  return { id, isNew: events.length > existing.events.length };
}
