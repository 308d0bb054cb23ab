import { type ReactNode, useState } from "react";
import { SessionBanners } from "#src/editor/shell/session-banners.tsx";
import { type ShellDialog, useShellActions } from "#src/editor/shell/shell-actions.ts";
import { ShellDialogs } from "#src/editor/shell/shell-dialogs.tsx";
import { useNotices } from "#src/editor/shell/use-notices.ts";
import { useShortcuts } from "#src/editor/shell/use-shortcuts.ts";
import { ErrorBoundary } from "#src/editor/widgets/error-boundary.tsx";
import { usePageTitle } from "#src/editor/widgets/use-page-title.ts";
import { DrillHost } from "#src/features/interview/ui/drill-host.tsx";
import { PreviewableCanvas } from "../previewable-canvas.tsx";
import styles from "./canvas-frame.module.css";

interface CanvasFrameProps {
  readonly title: string;
  readonly top: ReactNode;
  readonly below: ReactNode;
  readonly side: ReactNode;
  readonly sideName: string;
  /** If set, replaces the canvas and the side pane. */
  readonly page?: ReactNode;
}

/** Lays out the interview review's canvas and side pane, with the editor's shortcuts. */
export function CanvasFrame({ title, top, page, ...panes }: CanvasFrameProps) {
  const [dialog, showDialog] = useState<ShellDialog | null>(null);
  useShellActions({ showDialog, showPane: null, isPaneShown: true });
  useShortcuts();
  useNotices();
  usePageTitle(title);
  return (
    <div className={styles["frame"]}>
      <div className={styles["top"]}>{top}</div>
      {page === undefined ? (
        <CanvasAndSidePane {...panes} />
      ) : (
        <main className={styles["page"]} data-region="pane">
          <ErrorBoundary areaName="The page">{page}</ErrorBoundary>
        </main>
      )}
      <ShellDialogs dialog={dialog} onClose={() => showDialog(null)} />
      <DrillHost />
    </div>
  );
}

function CanvasAndSidePane({ below, side, sideName }: Omit<CanvasFrameProps, "title" | "top">): ReactNode {
  return (
    <>
      <main className={styles["stage"]}>
        <div className={styles["board"]} data-region="canvas">
          <div className={styles["banners"]} data-banners="lines">
            <SessionBanners />
          </div>
          <ErrorBoundary areaName="The canvas">
            <PreviewableCanvas />
          </ErrorBoundary>
        </div>
        <div className={styles["below"]} data-region="dial">
          {below}
        </div>
      </main>
      <aside className={styles["side"]} aria-label={sideName} data-region="pane">
        <ErrorBoundary areaName="The side pane">{side}</ErrorBoundary>
      </aside>
    </>
  );
}
