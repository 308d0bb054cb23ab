import { useEffect, useState } from "react";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { isLocalhost, parseBaseUrl } from "./team-url.ts";

interface PublicLinks {
  /** True if people on other machines can't open this server's links. */
  readonly isLocalOnly: boolean;
  /** Rewrites an in-app link so that other people can open it. */
  toPublic(link: string): string;
}

/** Returns the relay's `--origin`, or null if there's no relay or it has no public URL. */
async function fetchRelayUrl(): Promise<string | null> {
  try {
    const { origin } = await (await fetch("rooms")).json();
    return typeof origin === "string" ? parseBaseUrl(origin) : null;
  } catch {
    return null;
  }
}

/**
 * Browsers store designs per origin, so a host with a tunnel keeps working on localhost. Their invitations use the
 * tunnel's URL.
 */
export function usePublicLinks(): PublicLinks {
  const [relayUrl, setRelayUrl] = useState<string | null | undefined>();
  useEffect(() => {
    if (isLocalhost) void fetchRelayUrl().then(setRelayUrl);
  }, []);
  return {
    isLocalOnly: relayUrl === null,
    toPublic: (link) => (typeof relayUrl === "string" ? relayUrl + new URL(link).hash : link),
  };
}

/** Opens in a new tab, so that the dialog and any room stay open. */
export function RemoteSetupLink() {
  return (
    <a href="#/manual/sharing/invite-a-remote-friend" target="_blank" rel="noreferrer">
      How to invite someone on another machine
    </a>
  );
}

export function LocalLinkWarning() {
  return (
    <Banner tone="near" title="Links from here work only on this machine">
      Plimsoll is running on localhost. <RemoteSetupLink />
    </Banner>
  );
}
