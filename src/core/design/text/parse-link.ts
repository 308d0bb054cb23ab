import { formatCount } from "#src/core/util/format.ts";
import { fail, type Result, succeed, valueOrNull } from "#src/core/util/result.ts";
import { idRule, isValidId } from "../ids.ts";
import { limits } from "../limits.ts";

const viewPrefix = "view:";

/** Completes "Expected …". */
export const linkRule = 'a URL that starts with "http://" or "https://", or "view:" and the ID of a view';

const webScheme = /^https?:\/\//i;
const webHost = /^https?:\/\/[^\s/\\?#"<>`{}]+(?:[/?#]|$)/i;

/**
 * Returns a link as a design stores it, if it leads to a web page or a view. Otherwise, returns a phrase that completes
 * "Expected …". Every link from a user, a file, or a collaborator goes through here.
 */
export function checkLink(text: string): Result<string, string> {
  const link = text.trim();
  const viewId = linkedViewId(link);
  if (viewId === undefined) return webScheme.test(link) ? checkWebLink(link) : fail(linkRule);
  return viewId === null || isValidId(viewId) ? succeed(link) : fail(`a view ID of ${idRule}`);
}

/** Like `checkLink`, for formats that have no views. */
export function checkWebLink(text: string): Result<string, string> {
  const link = text.trim();
  if (!webScheme.test(link)) return fail("a URL that starts with https:// or http://");
  if (/\p{Cc}/u.test(link)) return fail("a URL without line breaks, tabs, or other control characters");
  if (!webHost.test(link)) return fail("a URL with a valid host name");
  // These characters would end the link or start a directive in an exported format.
  const url = link.replace(/[\s"<>`\\{}]/g, encodeURIComponent);
  if (url.length <= limits.linkLength) return succeed(url);
  const length = formatCount(url.length, { digits: 6 });
  return fail(`a URL of at most ${formatCount(limits.linkLength)} characters, not ${length}`);
}

export function parseLink(text: string | undefined): string | undefined {
  return valueOrNull(checkLink(text ?? "")) ?? undefined;
}

export function parseWebLink(text: string | undefined): string | undefined {
  return valueOrNull(checkWebLink(text ?? "")) ?? undefined;
}

/** @param id null for the main diagram */
export function linkToView(id: string | null): string {
  return viewPrefix + (id ?? "");
}

/** Returns null for the main diagram, and undefined if the link isn't to a view. */
export function linkedViewId(link: string | undefined): string | null | undefined {
  return link?.startsWith(viewPrefix) ? link.slice(viewPrefix.length) || null : undefined;
}
