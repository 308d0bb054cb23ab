import { isWithin } from "#src/editor/widgets/dom-events.ts";

type Pointer = Pick<PointerEvent, "pointerId" | "pointerType">;

interface PalmTracker {
  /** Records a new contact. Returns true if it's the hand that holds the stylus. */
  down(pointer: Pointer): boolean;
  up(pointerId: number): void;
  hasPalm(): boolean;
  hasStylus(): boolean;
}

/** Classifies a touch as a palm if it overlaps in time with a stylus stroke or with another palm contact. */
export function createPalmTracker(): PalmTracker {
  const [fingers, palms, styluses] = [new Set<number>(), new Set<number>(), new Set<number>()];
  return {
    down({ pointerId, pointerType }) {
      if (pointerType === "pen") {
        styluses.add(pointerId);
        for (const finger of fingers) palms.add(finger);
        fingers.clear();
      }
      if (pointerType !== "touch") return false;
      const isPalm = styluses.size + palms.size > 0;
      (isPalm ? palms : fingers).add(pointerId);
      return isPalm;
    },
    up(pointerId) {
      for (const contacts of [fingers, palms, styluses]) contacts.delete(pointerId);
    },
    hasPalm: () => palms.size > 0,
    hasStylus: () => styluses.size > 0,
  };
}

/** Hides palm contacts from everything in the frame, so that they can't draw, drag, pan, zoom, or open a menu. */
export function rejectPalms(frame: HTMLElement, signal: AbortSignal): void {
  const tracker = createPalmTracker();
  // Listen on the window, so that this runs before the frame's own capture listeners.
  const options = { capture: true, passive: false, signal };
  /** Touch events have no pointer ID, but each `touchstart` directly follows its `pointerdown`. */
  let isLastContactPalm = false;
  const isInFrame = ({ target }: Event): boolean => target instanceof Node && frame.contains(target);
  const blockIf = (isPalm: boolean, event: Event): void => {
    if (!isPalm || !isInFrame(event)) return;
    event.stopPropagation();
    if (event.cancelable) event.preventDefault();
  };
  window.addEventListener(
    "pointerdown",
    (event) => {
      // Between strokes, a tap on a button, such as a pen color, works even if the palm is down.
      const isTap = !tracker.hasStylus() && isWithin(event.target, "button");
      isLastContactPalm = isInFrame(event) && !isTap && tracker.down(event);
      blockIf(isLastContactPalm, event);
    },
    options,
  );
  window.addEventListener("touchstart", (event) => blockIf(isLastContactPalm, event), options);
  for (const type of ["touchmove", "contextmenu"] as const)
    window.addEventListener(type, (event) => blockIf(tracker.hasPalm(), event), options);
  for (const type of ["pointerup", "pointercancel"] as const)
    window.addEventListener(type, ({ pointerId }) => tracker.up(pointerId), options);
}
