import type { Problem } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { decodeFileText, describeUndecodable } from "#src/io/decode-file-text.ts";
import { detectInterviewFormat } from "#src/io/interview-format.ts";
import type { Question } from "../questions/question.ts";
import type { Recording } from "../recording/recording.ts";
import { readQuestion } from "./read-question.ts";
import { readRecording } from "./read-recording.ts";

type InterviewFile = { readonly recording: Recording } | { readonly question: Question };

/** Parses a recording or question file. */
export function openInterviewFile(bytes: Uint8Array): Result<InterviewFile, readonly Problem[]> {
  const reject = (code: Problem["code"], message: string, expected: string) =>
    fail([{ code, path: "$", message, expected }]);
  if (bytes.length > 2 * limits.textLength + 2)
    return reject(
      "too-large",
      `The file is too large (${bytes.length} bytes).`,
      `at most ${limits.textLength} characters`,
    );
  const text = decodeFileText(bytes);
  if (text === null) return fail([describeUndecodable()]);
  const format = detectInterviewFormat(bytes);
  if (format === null)
    return reject(
      "shape",
      "The file isn't an interview recording or question.",
      '"format": "plimsoll-interview" or "plimsoll-question"',
    );
  if (format === "question") {
    const read = readQuestion(text);
    return read.ok ? succeed({ question: read.value }) : read;
  }
  const read = readRecording(text);
  return read.ok ? succeed({ recording: read.value }) : read;
}
