import { Play } from "lucide-react";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { simulateQuestion } from "#src/editor/shared/simulate-question.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { LoadControl } from "./load-control.tsx";
import styles from "./load-slider-bar.module.css";
import { WhatIfMenu } from "./what-if-menu.tsx";

/** The load control, the What if menu, and the Simulate button. */
export function LoadSliderBar() {
  const session = useSessionCommands();
  const hasSlider = useSession(shouldShowMetrics);
  const canSimulate = useSession(({ design, redaction }) => design.nodes.size > 0 && redaction === null);
  if (!canSimulate) return null;
  return (
    <div className={styles["bar"]}>
      {hasSlider ? <LoadControl /> : null}
      {hasSlider ? <WhatIfMenu /> : null}
      <Button
        variant="contrast"
        className={styles["simulate"]}
        icon={<Play />}
        aria-label="Simulate"
        data-simulate-button
        onClick={() => void simulateQuestion(session)}
      >
        <span>Simulate</span>
      </Button>
    </div>
  );
}
