import { graphemesOf } from "#src/core/util/intl-text.ts";

/** Starts a browser download of the content. */
export function download(name: string, content: string | Blob, type = "application/json"): void {
  const blob = typeof content === "string" ? new Blob([content], { type }) : content;
  const url = URL.createObjectURL(blob);
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  // Revoke the URL later, because the browser reads the blob after `click()` returns.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/** Device names that Windows reserves, regardless of extension. */
const deviceName = /^(?:con|prn|aux|nul|conin\$|conout\$|com[0-9¹²³]|lpt[0-9¹²³])$/i;
/**
 * Characters that Windows, macOS, or Linux forbid in file names, plus control and bidirectional formatting characters.
 */
const forbidden =
  /[<>:"/\\|?*\p{Cc}\p{Zl}\p{Zp}\p{Co}\p{Cn}\p{Cs}\u061c\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]+/gu;
/** File systems allow 255 bytes. The margin is for the temporary suffix or duplicate number that browsers append. */
const maxFileNameBytes = 200;
const encoder = new TextEncoder();

/** Converts a title in any script to a portable file name: "Bücher: Köln" becomes "Bücher Köln.plimsoll.json". */
export function fileName(title: string, extension: string): string {
  const sanitized = title.normalize("NFC").replace(forbidden, " ").replace(/\s+/g, " ");
  const stem = trimDotsAndSpaces(truncateUtf8(trimDotsAndSpaces(sanitized), maxFileNameBytes - extension.length - 1));
  if (stem === "") return `design.${extension}`;
  const [first = ""] = stem.split(".");
  return deviceName.test(first.trim()) ? `Design ${stem}.${extension}` : `${stem}.${extension}`;
}

/** A leading dot hides a file, and Windows strips trailing dots and spaces. */
function trimDotsAndSpaces(text: string): string {
  return text.replace(/^[. ]+|[. ]+$/g, "");
}

/** Truncates text to `maxBytes` of UTF-8 without splitting a grapheme. */
function truncateUtf8(text: string, maxBytes: number): string {
  let truncated = "";
  let usedBytes = 0;
  for (const segment of graphemesOf(text)) {
    usedBytes += encoder.encode(segment).length;
    if (usedBytes > maxBytes) break;
    truncated += segment;
  }
  return truncated;
}
