import { isValidId } from "../ids.ts";
import { limits } from "../limits.ts";

const viewPrefix = "view:";

/** Completes "Expected …". */
export const linkRule = 'a URL that starts with "http://" or "https://", or "view:" and the ID of a view';

/**
 * Returns a link as a design stores it, or undefined unless it leads to a web page or a view. Every link from a user, a
 * file, or a collaborator goes through here.
 */
export function parseLink(text: string | undefined): string | undefined {
  const link = text?.trim() ?? "";
  const viewId = linkedViewId(link);
  if (viewId !== undefined) return viewId === null || isValidId(viewId) ? link : undefined;
  if (!/^https?:\/\/[^\s/\\?#"<>`{}]+(?:[/?#]|$)/i.test(link) || /\p{Cc}/u.test(link)) return undefined;
  // These characters would end the link or start a directive in an exported format.
  const url = link.replace(/[\s"<>`\\{}]/g, encodeURIComponent);
  return url.length <= limits.linkLength ? url : undefined;
}

/** Like `parseLink`, for formats that have no views. */
export function parseWebLink(text: string | undefined): string | undefined {
  const link = parseLink(text);
  return linkedViewId(link) === undefined ? link : undefined;
}

/** @param id null for the main diagram */
export function linkToView(id: string | null): string {
  return viewPrefix + (id ?? "");
}

/** Returns null for the main diagram, and undefined if the link isn't to a view. */
export function linkedViewId(link: string | undefined): string | null | undefined {
  return link?.startsWith(viewPrefix) ? link.slice(viewPrefix.length) || null : undefined;
}
