import { useEffect, useState } from "react";
import { kindTitle } from "#library/catalog.ts";
import type { SolvedExperiment } from "#src/analysis/what-if/optimization-experiment.ts";
import { inSentence } from "#src/core/util/format.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { setPreview } from "#src/editor/ui-store/canvas-slices.ts";
import { useAction, useDiagram, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { applyExperiment } from "#src/features/guide/model/experiments/apply-experiment.ts";
import { formatExperimentName } from "#src/features/guide/model/experiments/describe-experiment.ts";

/** Adds a component of the given type, downstream of the selected component if there is one. */
export function AddComponentButton({ kind }: { readonly kind: string }) {
  const session = useSessionCommands();
  const addAction = useAction("place-armed-after");
  return (
    <Button
      variant="primary"
      size="small"
      disabled={useIsReadOnly()}
      onClick={() => {
        session.setTool({ insert: kind });
        addAction?.action.run();
      }}
    >
      Add {inSentence(kindTitle(kind))}
    </Button>
  );
}

/** Applies an experiment as one undo step. Hovering over or focusing the button previews the change on the canvas. */
export function ApplyExperimentButton({
  experiment,
  isCurrent,
}: {
  readonly experiment: SolvedExperiment;
  readonly isCurrent: boolean;
}) {
  const session = useSessionCommands();
  const design = useDiagram();
  const canApply = !useIsReadOnly() && isCurrent;
  const [isPreviewing, setIsPreviewing] = useState(false);
  useEffect(() => {
    if (!isPreviewing || !canApply) return;
    const applied = applyExperiment(design, experiment);
    setPreview(session, valueOrNull(applied), [experiment.node]);
    return () => setPreview(session, null);
  }, [session, design, experiment, isPreviewing, canApply]);
  const name = formatExperimentName(design, experiment);
  const verb = experiment.changes.nodes.every(({ id }) => design.nodes.has(id)) ? "Apply" : "Add to design";
  return (
    <Button
      variant={experiment.verdict === "pays" ? "primary" : "default"}
      size="small"
      disabled={!canApply}
      aria-label={`${verb}: ${name}`}
      onPointerEnter={() => setIsPreviewing(true)}
      onPointerLeave={() => setIsPreviewing(false)}
      onFocus={() => setIsPreviewing(true)}
      onBlur={() => setIsPreviewing(false)}
      onClick={(event) => {
        // Move focus to the heading, because applying the experiment unmounts this button.
        event.currentTarget.closest("article")?.querySelector("h2")?.focus();
        if (session.runOrNotify(name, applyExperiment, experiment))
          session.notify("info", `Applied: ${name}.`, { label: "Undo", run: session.undo });
      }}
    >
      {verb}
    </Button>
  );
}
