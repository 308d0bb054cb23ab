/** Returns null if the text is missing or isn't JSON. */
export function parseJsonOrNull(text: string | null): unknown {
  try {
    return JSON.parse(text ?? "null");
  } catch {
    return null;
  }
}
