import { useEffect, useState } from "react";
import { readStoredText, writeStoredText } from "#src/editor/widgets/stored-text.ts";

const key = "plimsoll.team-address";

/** True on localhost, where share links don't work on other machines. */
export const isLocalhost = /^(?:(?:.*\.)?localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname);

/** Returns the team URL as the user entered it, or an empty string if it isn't set. */
export function readTeamUrl(): string {
  return readStoredText(key) ?? "";
}

export function persistTeamUrl(url: string): void {
  writeStoredText(key, url);
}

/**
 * Normalizes user input to the app's base URL, with a trailing slash. Returns null if it isn't an HTTP or HTTPS URL.
 */
export function parseBaseUrl(input: string): string | null {
  const absoluteUrl = input.includes("://") ? input.trim() : `https://${input.trim()}`;
  if (!/^https?:\S+$/i.test(absoluteUrl) || !URL.canParse(absoluteUrl)) return null;
  const { origin, pathname } = new URL(absoluteUrl);
  return `${origin}${pathname.replace(/\/(?:index\.html)?$/, "")}/`;
}

/** Returns the base URL for share links from `plimsoll-settings.json`, or null if the deployment doesn't set one. */
export function useConfiguredUrl(): string | null {
  const [configuredUrl, setConfiguredUrl] = useState<string | null>(null);
  useEffect(() => {
    fetch("plimsoll-settings.json")
      .then(async (response) => setConfiguredUrl(parseBaseUrl(String((await response.json()).address ?? ""))))
      .catch(() => setConfiguredUrl(null));
  }, []);
  return configuredUrl;
}
