import { Play } from "lucide-react";
import { journeyName } from "#src/core/design/names.ts";
import { isCurrentRun, type SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { simulate } from "#src/editor/shared/simulate.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { isInProgress } from "#src/editor/ui-store/playback.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SelectField } from "#src/editor/widgets/select-field.tsx";
import styles from "../results.module.css";
import { useThrottledRun } from "../use-throttled-run.ts";
import { RequestTraces } from "./request-traces.tsx";

/** Shows sampled requests from the latest simulation. */
export function TracesPanel() {
  const run = useSession((state) => state.simulation.current);
  const isCurrent = useSession((state) => run !== null && isCurrentRun(run, state));
  const hasTraces = run !== null && (run.traces.length > 0 || isInProgress(run));
  return (
    <div className={styles["section"]}>
      {hasTraces && isCurrent ? null : (
        <SimulatePrompt>
          {hasTraces
            ? "The design or load changed after these requests were traced."
            : "Simulate the design to trace individual requests."}
        </SimulatePrompt>
      )}
      {hasTraces ? <RunTraces run={run} /> : null}
    </div>
  );
}

function SimulatePrompt({ children }: { readonly children: string }) {
  const session = useSessionCommands();
  return (
    <div className={styles["prompt"]}>
      <p className={styles["note"]}>{children}</p>
      <Button size="small" icon={<Play />} onClick={() => simulate(session)}>
        Simulate
      </Button>
    </div>
  );
}

function RunTraces({ run: newest }: { readonly run: SimulationRun }) {
  const session = useSessionCommands();
  const { traces, points, config } = useThrottledRun(newest);
  const design = useSession((state) => config.fixedDesign ?? state.design);
  const selectedJourney = useUi(selectedJourneySlice);
  const ids = points[0]?.journeys.map(({ id }) => id) ?? [];
  const journey = ids.find((id) => id === selectedJourney) ?? ids[0] ?? "";
  return (
    <>
      {ids.length < 2 ? null : (
        <SelectField
          label="Traced journey"
          hideLabel
          value={journey}
          options={ids.map((id) => ({ value: id, label: journeyName(design, id) }))}
          onChange={(id) => uiStore(session).set(selectedJourneySlice, id)}
        />
      )}
      <RequestTraces design={design} traces={traces} journey={journey} />
    </>
  );
}
