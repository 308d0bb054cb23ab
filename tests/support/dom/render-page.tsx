import "@testing-library/jest-dom/vitest";
import { cleanup, render } from "@testing-library/react";
import type { ReactNode } from "react";
import { onTestFinished } from "vitest";
import { ToastProvider } from "#src/editor/widgets/toast.tsx";

/** Renders a page that has no open design. */
export function renderPage(page: ReactNode): void {
  render(<ToastProvider>{page}</ToastProvider>);
  onTestFinished(() => {
    cleanup();
    localStorage.clear();
  });
}
