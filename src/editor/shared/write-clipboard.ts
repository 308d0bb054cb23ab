export type ClipboardType = "text/plain" | "text/html" | "image/png";

export type ClipboardData = Readonly<Partial<Record<ClipboardType, string | Blob>>>;

/** Returns the clipboard. Browsers provide it only over HTTPS and on localhost, so this throws on other pages. */
export function requireClipboard(): Clipboard {
  if (navigator.clipboard === undefined) throw new DOMException("The clipboard is unavailable.", "NotAllowedError");
  return navigator.clipboard;
}

/**
 * Copies data that isn't ready yet. Call it before any `await`, because Safari allows a write only while it handles
 * the click or key press.
 * @param pending null leaves the clipboard unchanged
 */
export async function writeClipboard(
  types: readonly ClipboardType[],
  pending: Promise<ClipboardData | null>,
): Promise<void> {
  const [data, write] = await Promise.allSettled([pending, startWrite(types, pending)]);
  // The browser reports a failure of the data as a denied permission, so the data's own error comes first.
  if (data.status === "rejected") throw data.reason;
  if (data.value !== null && write.status === "rejected") throw write.reason;
}

async function startWrite(types: readonly ClipboardType[], pending: Promise<ClipboardData | null>): Promise<void> {
  const clipboard = requireClipboard();
  const blobs = types.map((type) => [type, toBlob(type, pending)] as const);
  // A browser that denies the write never reads the blobs, which would leave their errors unhandled.
  for (const [, blob] of blobs) blob.catch(() => {});
  await clipboard.write([new ClipboardItem(Object.fromEntries(blobs))]);
}

async function toBlob(type: ClipboardType, pending: Promise<ClipboardData | null>): Promise<Blob> {
  const content = (await pending)?.[type];
  if (content === undefined) throw new Error(`There's no ${type} data to copy.`);
  return new Blob([content], { type });
}
