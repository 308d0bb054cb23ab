import { useEffect } from "react";
import { startTimer } from "#src/editor/widgets/schedule.ts";
import { useToast } from "#src/editor/widgets/toast.tsx";
import { trustedWorkerUrl } from "#src/editor/workers/client/start-worker.ts";
import { flushOpenDesign } from "./services.ts";

/** Delays precaching so that the first screen loads first. */
const registrationDelayMs = 3000;

/**
 * Registers the service worker for offline use and offers updates. Skips localhost, where other programs might use the
 * same port.
 */
export function useOffline(): void {
  const showToast = useToast();
  useEffect(() => {
    if (
      import.meta.env.DEV ||
      !("serviceWorker" in navigator) ||
      /^(?:localhost|127\.[\d.]+|\[::1\])$/.test(location.hostname)
    )
      return;
    async function register(): Promise<void> {
      const registration = await navigator.serviceWorker.register(trustedWorkerUrl("service-worker.js"));
      async function applyUpdate(): Promise<void> {
        await flushOpenDesign();
        // Another tab might have activated the update already.
        if (registration.waiting === null) return location.reload();
        navigator.serviceWorker.addEventListener("controllerchange", () => location.reload());
        registration.waiting.postMessage("take over");
      }
      function offerUpdate(): void {
        registration.installing?.addEventListener("statechange", offerUpdate, { once: true });
        if (registration.waiting === null || navigator.serviceWorker.controller === null) return;
        showToast({
          message: "A new version of Plimsoll is ready.",
          actionLabel: "Reload",
          onAction: () => void applyUpdate(),
          durationMs: Number.POSITIVE_INFINITY,
        });
      }
      registration.addEventListener("updatefound", offerUpdate);
      offerUpdate();
    }
    // If registration fails, the editor still works online.
    return startTimer(() => void register().catch(() => {}), registrationDelayMs);
  }, [showToast]);
}
