import { TriangleAlert, X } from "lucide-react";
import { createContext, type ReactNode, useCallback, useContext, useEffect, useRef, useState } from "react";
import { isolateRtl } from "./isolate-rtl.tsx";
import { startTimer } from "./schedule.ts";
import styles from "./toast.module.css";

export interface ToastMessage {
  readonly message: ReactNode;
  /** The toast's style. "over" is for errors, which stay visible until the user dismisses them. */
  readonly tone?: "neutral" | "over";
  readonly actionLabel?: string;
  readonly onAction?: () => void;
  /** Defaults to 5,000 ms, or 10,000 ms if the toast has an action. */
  readonly durationMs?: number;
  /** For a running task: the toast stays visible until this signal aborts. */
  readonly signal?: AbortSignal;
}

interface ActiveToast extends ToastMessage {
  readonly id: number;
}

const ShowToast = createContext<(toast: ToastMessage) => void>(() => {
  throw new Error("useToast must be called inside a ToastProvider.");
});

/** Returns a function that shows a toast at the bottom of the screen and announces it to screen readers. */
export function useToast(): (toast: ToastMessage) => void {
  return useContext(ShowToast);
}

/** Shows one toast at a time. A new toast replaces the current toast. */
export function ToastProvider({ children }: { readonly children: ReactNode }) {
  const [toast, setToast] = useState<ActiveToast | null>(null);
  const lastId = useRef(0);
  const show = useCallback((message: ToastMessage) => {
    lastId.current += 1;
    const shown = { ...message, id: lastId.current };
    setToast(shown);
    message.signal?.addEventListener("abort", () => setToast((current) => (current === shown ? null : current)));
  }, []);
  const dismiss = useCallback((id: number) => setToast((current) => (current?.id === id ? null : current)), []);
  return (
    <ShowToast value={show}>
      {children}
      <section className={styles["region"]} aria-label="Messages" aria-live="polite" aria-relevant="additions text">
        {toast === null ? null : <Toast key={toast.id} toast={toast} onDismiss={dismiss} />}
      </section>
    </ShowToast>
  );
}

function durationOf(toast: ToastMessage): number {
  if (toast.durationMs !== undefined) return toast.durationMs;
  if (toast.tone === "over" || toast.signal !== undefined) return Number.POSITIVE_INFINITY;
  return toast.onAction === undefined ? 5000 : 10_000;
}

function Toast({ toast, onDismiss }: { readonly toast: ActiveToast; readonly onDismiss: (id: number) => void }) {
  const [isPaused, setPaused] = useState(false);
  const durationMs = durationOf(toast);
  useEffect(() => {
    if (isPaused || !Number.isFinite(durationMs)) return;
    return startTimer(() => onDismiss(toast.id), durationMs);
  }, [isPaused, durationMs, onDismiss, toast.id]);
  const { onAction } = toast;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: hover and focus only pause the dismiss timer.
    <div
      className={styles["toast"]}
      onPointerEnter={() => setPaused(true)}
      onPointerLeave={() => setPaused(false)}
      onFocus={() => setPaused(true)}
      onBlur={() => setPaused(false)}
    >
      {toast.tone === "over" ? <TriangleAlert aria-label="Error" /> : null}
      <span className={styles["message"]}>{isolateRtl(toast.message)}</span>
      {onAction === undefined ? null : (
        <button
          type="button"
          className={styles["action"]}
          onClick={() => {
            onAction();
            onDismiss(toast.id);
          }}
        >
          {toast.actionLabel ?? "Undo"}
        </button>
      )}
      <button type="button" className={styles["close"]} aria-label="Dismiss" onClick={() => onDismiss(toast.id)}>
        <X />
      </button>
    </div>
  );
}
