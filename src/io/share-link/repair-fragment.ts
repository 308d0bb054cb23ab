/** Each mail filter or link tracker that a link passes through can encode it once more. */
const maxEncodings = 3;

/** Soft hyphens, zero-width spaces, and word joiners, which apps insert so that a long link can wrap. */
const wrapHints = /%C2%AD|%E2%80%8B|%E2%81%A0|[\u00ad\u200b\u2060]/gi;

/**
 * Undoes what chat and mail apps do to a URL fragment: percent-encoding, Markdown escapes, wrap hints, smart dashes,
 * and tracking parameters. Other escapes stay, because an invitation ends with an encoded name.
 *
 * @param fragment the text after the "#"
 */
export function repairFragment(fragment: string): string {
  let text = fragment;
  // A route starts with a slash. If that's encoded, so is everything else.
  for (let round = 0; round < maxEncodings && /^%(?:25)*2F/i.test(text); round += 1)
    text = text.replace(/%([2-7][\da-f])/gi, (_, code: string) => decodeHex(code));
  return text
    .replace(/%(?:25)*(2D|2E|5F|5C)/gi, (_, code: string) => decodeHex(code))
    .replaceAll("\\", "")
    .replace(wrapHints, "")
    .replace(/%E2%80%94|\u2014/gi, "--")
    .replace(/[?&].*/, "");
}

const decodeHex = (code: string): string => String.fromCharCode(Number.parseInt(code, 16));
