import { Play } from "lucide-react";
import { totalPeakRate } from "#src/core/compile/peak-rates.ts";
import { isLimitPending, limitsOf, maxLoadOf, peakRateOf } from "#src/core/metrics/headline-metrics.ts";
import { unique } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { simulate } from "#src/editor/shared/simulate.ts";
import { useComputing } from "#src/editor/shared/use-computing.ts";
import {
  previewLoad,
  scalingPlanSlice,
  scalingPreviewSlice,
  scalingRequestSlice,
} from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { LoadSlider } from "#src/editor/widgets/fields/load-slider.tsx";
import styles from "./load-slider-bar.module.css";
import { WhatIfMenu } from "./what-if-menu.tsx";

/** The load slider, the What if menu, and the Simulate button. */
export function LoadSliderBar() {
  const session = useSessionCommands();
  const hasSlider = useSession(shouldShowMetrics);
  const canSimulate = useSession(({ design, redaction }) => design.nodes.size > 0 && redaction === null);
  if (!canSimulate) return null;
  return (
    <div className={styles["bar"]}>
      {hasSlider ? <SessionLoadSlider /> : null}
      {hasSlider ? <WhatIfMenu /> : null}
      <Button
        variant="contrast"
        className={styles["simulate"]}
        icon={<Play />}
        data-simulate-button
        onClick={() => simulate(session)}
      >
        Simulate
      </Button>
    </div>
  );
}

/** Rounds away floating-point differences between loads, which would cause a second render per slider step. */
function selectPeakRate({ headline, design }: SessionState): number {
  return roundToDigits(headline === null ? totalPeakRate(design) : peakRateOf(headline), 12);
}

function SessionLoadSlider() {
  const session = useSessionCommands();
  const load = useSession((state) => state.load);
  const saturationLoad = useSession(({ headline }) => headline && limitsOf(headline).maxLoad);
  const loadLimit = useSession(({ headline }) => (headline === null ? null : maxLoadOf(headline)));
  const limitDigits = useSession((state) => state.headline?.limitDigits);
  const isLoadLimitPending = useSession(({ headline }) => headline !== null && isLimitPending(headline));
  const isComputing = useComputing();
  const peakRate = useSession(selectPeakRate);
  const scaling = useUi(scalingPlanSlice);
  const requestedLoad = useUi(scalingRequestSlice, (request) => request?.load ?? null);
  const previewTitle = useUi(scalingPreviewSlice, (preview) => preview?.title);
  if (scaling !== null && scaling.load > 1 && (scaling.status === "running" || scaling.status === "ready")) {
    return (
      <LoadSlider
        load={requestedLoad ?? load}
        peakRate={peakRate === 0 ? null : peakRate}
        plan={{ max: scaling.load, stepLoads: unique(scaling.steps.map(({ fromLoad }) => fromLoad)).slice(1) }}
        description={previewTitle}
        pending={scaling.status === "running" ? "the scaling plan" : null}
        onChange={(next) => previewLoad(session, next)}
        onReset={() => {
          previewLoad(session, null);
          session.setLoad(1);
        }}
      />
    );
  }
  return (
    <LoadSlider
      load={load}
      peakRate={peakRate === 0 ? null : peakRate}
      saturationLoad={saturationLoad}
      loadLimit={loadLimit}
      limitDigits={limitDigits}
      pending={isComputing ? "the remaining metrics" : isLoadLimitPending ? "max throughput" : null}
      onChange={session.setLoad}
    />
  );
}
