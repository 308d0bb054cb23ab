import { download, fileName } from "#src/editor/shared/download.ts";
import { writeClipboard } from "#src/editor/shared/write-clipboard.ts";

/** Copies a prompt, or downloads it if the browser blocks the clipboard. Resolves to a sentence that says which. */
export async function copyForAiReview(title: string, pendingText: Promise<string>): Promise<string> {
  const pendingData = pendingText.then((text) => ({ "text/plain": text }));
  try {
    await writeClipboard(["text/plain"], pendingData);
    return "Copied without private notes. Paste it into any chat assistant.";
  } catch {
    // If the text caused the failure, this throws its error.
    const text = await pendingText;
    download(fileName(title, "ai-review.md"), text, "text/markdown");
    return "The browser blocked clipboard access, so the text was downloaded.";
  }
}
