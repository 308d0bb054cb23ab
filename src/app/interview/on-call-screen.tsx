import { useCallback, useEffect, useState } from "react";
import { StatusScreen } from "#src/app/status-screen.tsx";
import { createOnCallEngine } from "#src/app/workers/on-call-engine.ts";
import type { Design } from "#src/core/design/document.ts";
import { createActionRegistry, sessionActions } from "#src/editor/session/actions.ts";
import { EditorContext, type OpenEditor } from "#src/editor/ui-store/use-session.ts";
import { type OnCall, startOnCall } from "#src/features/interview/state/on-call.ts";
import { OnCallBar } from "#src/features/interview/ui/on-call/on-call-bar.tsx";
import { OnCallPane } from "#src/features/interview/ui/on-call/on-call-pane.tsx";
import { useLoaded } from "#src/features/interview/ui/use-loaded.ts";
import styles from "../application.module.css";
import { navigate } from "../route.ts";
import { flushOpenDesign, storage } from "../services.ts";
import { openMirrorSession } from "../sessions.ts";
import { CanvasFrame } from "./canvas-frame.tsx";
import { newSeed } from "./start-exercise.ts";

interface OnCallScreenProps {
  readonly id: string;
  /** The same seed always selects the same fault. */
  readonly seed: number;
}

/** Runs an on-call exercise: injects a hidden fault into a saved design without modifying the design. */
export function OnCallScreen({ id, seed }: OnCallScreenProps) {
  const loaded = useLoaded(useCallback(() => flushOpenDesign().then(() => storage.load(id)), [id]));
  if (loaded === null) return <div className={styles["opening"]}>Loading design…</div>;
  if (loaded.ok) return <OnCallExercise id={id} seed={seed} design={loaded.value.design} />;
  return <StatusScreen title="Can't open this design">{loaded.problem.message}</StatusScreen>;
}

function OnCallExercise({ id, seed, design }: OnCallScreenProps & { readonly design: Design }) {
  const [open, setOpen] = useState<{ readonly editor: OpenEditor; readonly onCall: OnCall } | null>(null);
  useEffect(() => {
    const { session, close } = openMirrorSession(
      "on-call",
      design,
      "The design is read-only during an on-call exercise.",
    );
    session.setRedaction([]);
    const onCall = startOnCall(design, seed, createOnCallEngine());
    const actions = createActionRegistry(sessionActions(session));
    setOpen({ editor: { session, actions }, onCall });
    return () => {
      onCall.close();
      close();
    };
  }, [seed, design]);
  if (open === null) return null;
  return (
    <EditorContext value={open.editor}>
      <CanvasFrame
        title={`On-call exercise: ${design.name}`}
        top={
          <OnCallBar
            onCall={open.onCall}
            onNewIncident={() => navigate({ screen: "on-call", id, seed: newSeed() })}
            onLeave={() => navigate({ screen: "design", id })}
          />
        }
        below={null}
        side={<OnCallPane onCall={open.onCall} />}
        sideName="Monitoring"
      />
    </EditorContext>
  );
}
