import type { FileLink } from "./file-links.ts";

export const disconnectedMessage = 'To reconnect, run "plimsoll open FILE --watch" and open the link that it prints.';

/**
 * Reads the watched file, or writes `body` to it. Resolves to null if a read finds the same version, or if a write finds
 * another one.
 */
export async function requestFile(
  { token, version }: Pick<FileLink, "token" | "version">,
  body: string | null = null,
): Promise<string | null> {
  const response = await fetch("watched-file", {
    method: body === null ? "GET" : "PUT",
    headers: { Authorization: `Bearer ${token}`, "Plimsoll-Version": version },
    body,
    signal: AbortSignal.timeout(10_000),
  }).catch(() => null);
  switch (response?.status) {
    case 200:
      return response.text();
    case 204:
    case 412:
      return null;
    case 409:
    case 413:
      throw new Error(await response.text());
    default:
      throw new Error(disconnectedMessage);
  }
}
