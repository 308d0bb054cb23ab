import { type RefObject, useEffect, useMemo } from "react";
import { type Action, alwaysEnabled } from "#src/editor/session/actions.ts";
import { useActions, useRegisteredActions } from "#src/editor/ui-store/use-session.ts";
import { isComposing } from "#src/editor/widgets/is-composing.ts";
import { matchShortcut } from "#src/editor/widgets/shortcuts.ts";
import type { Review } from "#src/features/interview/state/review.ts";

function timelineActions(review: Review): readonly Action[] {
  const definitions: readonly (readonly [id: string, name: string, keys: readonly string[], run: () => void])[] = [
    ["play", "Play or pause the interview", ["Space"], review.playOrPause],
    ["next", "Go to next step", ["ArrowRight", "ArrowUp"], () => review.step(1)],
    ["before", "Go to previous step", ["ArrowLeft", "ArrowDown"], () => review.step(-1)],
    ["next-phase", "Go to next phase", ["]", "PageUp"], () => review.step(1, "phase")],
    ["phase-before", "Go to previous phase", ["[", "PageDown"], () => review.step(-1, "phase")],
    ["start", "Go to start of interview", ["Home"], () => review.goTo(0)],
    ["end", "Go to end of interview", ["End"], () => review.goTo(Number.POSITIVE_INFINITY)],
  ];
  return definitions.map(([id, name, browserShortcuts, run]) => ({
    id: `timeline-${id}`,
    name,
    group: "view",
    shortcuts: [],
    browserShortcuts,
    disabledReason: alwaysEnabled,
    run,
  }));
}

/**
 * Shortcuts that work while the timeline slider has focus. Sliders normally block letter shortcuts, but this one is
 * focused by default.
 */
const passthroughActionIds = ["write-note", "fit"];

/**
 * Handles playback keys if the timeline or no element has focus, so buttons, fields, and nodes retain their own keys.
 */
export function useTimelineKeys(review: Review, slider: RefObject<HTMLElement | null>): void {
  useRegisteredActions(useMemo(() => timelineActions(review), [review]));
  const actions = useActions();
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (isComposing(event) || (event.target !== slider.current && event.target !== document.body)) return;
      const action = actions.find(({ id, shortcuts, browserShortcuts = shortcuts }) => {
        const isMatch = event.key === " " ? browserShortcuts.includes("Space") : matchShortcut(event, browserShortcuts);
        return isMatch && (id.startsWith("timeline-") || passthroughActionIds.includes(id));
      });
      if (action === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      action.run();
    }
    window.addEventListener("keydown", onKeyDown, true);
    return () => window.removeEventListener("keydown", onKeyDown, true);
  }, [actions, slider]);
}
