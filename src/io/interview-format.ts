/**
 * The number of bytes at each end of the file to search for the `format` key. It's near the end if a tool sorted the
 * JSON keys: after the events, and before the question and initial design.
 */
export const scannedBytes = 500_000;

/** Detects whether a file declares itself as an interview recording or a question. */
export function detectInterviewFormat(bytes: Uint8Array): "recording" | "question" | null {
  const text = [bytes.subarray(0, scannedBytes), bytes.subarray(-scannedBytes)]
    .map((chunk) => new TextDecoder().decode(chunk))
    .join("");
  if (/"format"\s*:\s*"plimsoll-interview"/.test(text)) return "recording";
  return /"format"\s*:\s*"plimsoll-question"/.test(text) ? "question" : null;
}
