import { ChevronDown, ChevronUp } from "lucide-react";
import { type ReactNode, type RefObject, useLayoutEffect, useRef, useState } from "react";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { openQuickAddSlice } from "#src/editor/ui-store/handler-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import styles from "./shell.module.css";

/**
 * The controls at the bottom of the canvas. In short windows, they collapse to one button until the user clicks it or
 * starts typing.
 */
export function Dock({ children }: { readonly children: ReactNode }) {
  const session = useSessionCommands();
  const hasLoadSlider = useSession(shouldShowMetrics);
  const [isExpanded, setExpanded] = useState(false);
  const dock = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  useDockStates(dock);
  const label = hasLoadSlider ? "Load" : "Quick add";
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape collapses the dock from any control inside it.
    <div
      ref={dock}
      className={styles["dock"]}
      data-over-drawing
      data-unfolded={isExpanded ? "" : undefined}
      onKeyDown={(event) => {
        if (!isExpanded || event.key !== "Escape" || event.defaultPrevented) return;
        consumeEvent(event);
        setExpanded(false);
        button.current?.focus();
      }}
    >
      <Button
        ref={button}
        className={styles["unfold"]}
        variant="quiet"
        icon={isExpanded ? <ChevronDown /> : <ChevronUp />}
        aria-expanded={isExpanded}
        aria-label={hasLoadSlider ? `${label} and quick add` : label}
        onClick={() => {
          const hasOnlyQuickAdd = !hasLoadSlider && !matchMedia("(pointer: coarse)").matches;
          if (hasOnlyQuickAdd) uiStore(session).get(openQuickAddSlice)?.(null);
          else setExpanded(!isExpanded);
        }}
      >
        <span>{label}</span>
      </Button>
      {children}
    </div>
  );
}

/** The dock's states, by the name that a canvas overlay lists in `data-yields` to hide during that state. */
const stateSelectors = { player: "[data-player]", line: '[data-line="open"]', dock: "[data-unfolded]" };

/**
 * Lists the dock's current states in the stage's `data-dock` attribute. With `:has()` instead, any change in the dock,
 * such as a load slider step, would restyle the whole canvas.
 */
function useDockStates(dockRef: RefObject<HTMLElement | null>): void {
  useLayoutEffect(() => {
    const dock = dockRef.current;
    const stage = dock?.parentElement;
    if (dock == null || stage == null) return;
    const update = (): void => {
      const states = Object.entries(stateSelectors)
        .filter(([, selector]) => dock.matches(selector) || dock.querySelector(selector) !== null)
        .map(([state]) => state)
        .join(" ");
      if (stage.dataset["dock"] !== states) stage.dataset["dock"] = states;
    };
    update();
    const observer = new MutationObserver(update);
    observer.observe(dock, { subtree: true, childList: true, attributeFilter: ["data-line", "data-unfolded"] });
    return () => observer.disconnect();
  }, [dockRef]);
}
