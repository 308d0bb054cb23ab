/** Returns the clipboard. Browsers provide it only over HTTPS and on localhost, so this throws on other pages. */
export function requireClipboard(): Clipboard {
  if (navigator.clipboard === undefined) throw new DOMException("The clipboard is unavailable.", "NotAllowedError");
  return navigator.clipboard;
}
