import { useShallow } from "zustand/react/shallow";
import { catalog } from "#library/catalog.ts";
import { hasStepNumbers } from "#src/analysis/appearance/drawn-steps.ts";
import { describeStep, type JourneyStep } from "#src/analysis/metrics/steps/journey-steps.ts";
import { type JourneyHighlight, journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { useCanvas } from "../canvas-context.ts";
import styles from "./step-badge.module.css";

interface BadgeText {
  readonly label: string;
  readonly description: string;
  /** True if a slower parallel step hides this step's latency. */
  readonly isHidden: boolean;
}

export function badgeTextOf(step: JourneyStep | undefined): BadgeText | null {
  if (step === undefined) return null;
  const { label, hiddenMs } = step;
  return { label, description: describeStep(step), isHidden: hiddenMs !== null };
}

/** Shows a component's step in the highlighted journey. It positions itself on the card's top left corner. */
export function StepBadge({ id }: { readonly id: string }) {
  const text = useUi(
    journeyHighlightSlice,
    useShallow((highlight: JourneyHighlight | null) => badgeTextOf(highlight?.path?.stepByNode.get(id))),
  );
  return text === null ? null : <Badge {...text} />;
}

export function Badge({ label, description, isHidden }: BadgeText) {
  const size = useCanvas((state) => state.size);
  // The connections already have numbers, which can differ.
  const isNumbered = useSession(({ design }) => hasStepNumbers(design, catalog));
  if (isNumbered) return null;
  return (
    <span
      className={styles["badge"]}
      role="img"
      aria-label={description}
      title={description}
      data-step={label}
      data-size={size}
      data-parallel={isHidden || undefined}
    >
      {label}
    </span>
  );
}
