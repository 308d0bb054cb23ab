import { useEffect, useState } from "react";
import { isLoadError, loadFailureEvent, reconnectEvent } from "#src/core/util/load-error.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { onResolved, startTimer } from "#src/editor/widgets/schedule.ts";
import styles from "./application.module.css";
import { unsavedInterviews } from "./interview/unsaved-interviews.ts";
import { saveOpenDesigns } from "./services.ts";

const messages = {
  updated: { title: "Plimsoll was updated", text: "Reload to use all features. Your edits are saved first." },
  unreachable: {
    title: "Can't reach the Plimsoll server",
    text: "You can keep editing, but some features can't load. Start the server or reconnect.",
  },
  unknown: { title: "A Plimsoll file didn't load", text: "Reload to use all features. Your edits are saved first." },
} as const;

type Cause = keyof typeof messages;

const probeTimeoutMs = 5000;
const probeIntervalMs = 3000;

/** Every build has a different entry script name, so the served page shows whether this tab is out of date. */
async function findCause(): Promise<Cause> {
  try {
    const response = await fetch(location.pathname, { cache: "no-store", signal: AbortSignal.timeout(probeTimeoutMs) });
    if (!response.ok) return "unreachable";
    const entry = document.querySelector('script[type="module"][src]')?.getAttribute("src") ?? "";
    return (await response.text()).includes(entry) ? "unknown" : "updated";
  } catch {
    return "unreachable";
  }
}

/** Polls until the server responds, because no event says that it has restarted. Returns a function that stops it. */
function watchForServer(onResponse: (cause: Cause) => void): () => void {
  let stop = startTimer(probe, probeIntervalMs);
  function probe(): void {
    stop = onResolved(findCause(), (cause) => {
      if (cause === "unreachable") stop = startTimer(probe, probeIntervalMs);
      else onResponse(cause);
    });
  }
  return () => stop();
}

/** Explains why a script, style sheet, or worker failed to load, and offers a reload. The screen stays usable. */
export function LoadFailureNotice() {
  const [cause, setCause] = useState<Cause | null>(null);
  const [blocker, setBlocker] = useState<string | null>(null);
  const [isDismissed, setDismissed] = useState(false);
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    async function show(): Promise<void> {
      setCause(await findCause());
      setDismissed(false);
    }
    window.addEventListener(loadFailureEvent, show, { signal });
    // Vite fires this for every dynamic import that fails, even if the caller handles the error.
    window.addEventListener("vite:preloadError", ({ payload }) => isLoadError(payload) && show(), { signal });
    window.addEventListener("unhandledrejection", (event) => isLoadError(event.reason) && event.preventDefault(), {
      signal,
    });
    return () => listening.abort();
  }, []);
  useEffect(() => {
    if (cause !== "unreachable") return;
    return watchForServer((current) => {
      setBlocker(null);
      if (current === "updated") return setCause(current);
      // A feature whose file is still missing reports that again when it's used.
      setCause(null);
      dispatchEvent(new Event(reconnectEvent));
    });
  }, [cause]);
  if (cause === null || isDismissed) return null;

  async function reload(): Promise<void> {
    setBlocker(null);
    const [current, isSaved] = await Promise.all([findCause(), saveOpenDesigns()]);
    setCause(current);
    // If the server is unreachable, a reload would replace the editor with the browser's error page.
    if (current === "unreachable") setBlocker("The server still isn't responding, so the page wasn't reloaded.");
    else if (isSaved && unsavedInterviews.size === 0) location.reload();
    else
      setBlocker("Some of your work isn't saved, so the page wasn't reloaded. Download it or free up storage first.");
  }

  function dismiss(): void {
    setDismissed(true);
    setBlocker(null);
  }

  return (
    <section className={styles["loadFailure"]} aria-label="Loading error">
      <Banner
        tone="over"
        title={messages[cause].title}
        onDismiss={dismiss}
        actions={
          <Button size="small" onClick={() => void reload()}>
            Reload
          </Button>
        }
      >
        {blocker ?? messages[cause].text}
      </Banner>
    </section>
  );
}
