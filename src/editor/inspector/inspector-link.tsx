import type { ReactNode } from "react";
import { maximizeInspector } from "#src/editor/shared/pane-layout.ts";
import styles from "./inspector-pane.module.css";

/** The inspector sections below the summary that a link can scroll to. */
export type InspectorSection = "settings" | "reason";

interface InspectorLinkProps {
  readonly children: ReactNode;
  /** If set, a click maximizes the inspector and scrolls to this section. */
  readonly to?: InspectorSection;
  readonly onClick?: () => void;
  readonly disabled?: boolean;
}

export function InspectorLink({ children, to, onClick, disabled = false }: InspectorLinkProps) {
  return (
    <button
      type="button"
      className={styles["way"]}
      disabled={disabled}
      onClick={(event) => {
        onClick?.();
        if (to === undefined) return;
        const pane = event.currentTarget.closest("[data-sheet]");
        maximizeInspector();
        // Wait one frame, so that the pane is at full height before it scrolls.
        requestAnimationFrame(() => scrollToSection(pane, to));
      }}
    >
      {children}
    </button>
  );
}

function scrollToSection(pane: Element | null, name: InspectorSection): void {
  const block = pane?.querySelector(`[data-block="${name}"]`);
  block?.scrollIntoView({ block: "start" });
  block?.querySelector<HTMLElement>("input, select, textarea, button")?.focus({ preventScroll: true });
}
