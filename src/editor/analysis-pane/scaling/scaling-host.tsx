import { Eye, X } from "lucide-react";
import { useEffect } from "react";
import { formatPlannedCost } from "#src/analysis/metrics/cost-text.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { previewLoad, type ScalingPreview, scalingPreviewSlice } from "#src/editor/ui-store/scaling-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useEditor, useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isDialogOpen } from "#src/editor/widgets/dom-events.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { listen } from "#src/editor/widgets/listen.ts";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { applyPreview } from "./apply-preview.ts";
import styles from "./scaling-host.module.css";
import { syncScalingPlan } from "./sync-scaling-plan.ts";
import { type OpenFollower, syncScalingPreview } from "./sync-scaling-preview.ts";

interface ScalingHostProps {
  readonly openFollower: OpenFollower;
}

/** Runs the scaling plan while it's mounted, and shows a bar above the canvas during a preview. */
export function ScalingHost({ openFollower }: ScalingHostProps) {
  const { session, actions } = useEditor();
  const preview = useUi(scalingPreviewSlice);
  useEffect(() => syncScalingPlan(session), [session]);
  useEffect(() => syncScalingPreview({ session, actions }, openFollower), [session, actions, openFollower]);
  return preview === null ? null : <PreviewBar preview={preview} />;
}

/** Call this if the focused control disappears with the preview. */
function focusSlider(): void {
  document.querySelector<HTMLElement>('[role="slider"][aria-label="Load"]')?.focus();
}

function PreviewBar({ preview }: { readonly preview: ScalingPreview }) {
  const { session } = useEditor();
  const isReadOnly = useIsReadOnly();
  const { monthlyCost } = preview.sized;
  const follower = preview.editor.session;
  const nodeCount = preview.sized.design.nodes.size;
  // The canvas handles a refit only for the session that it shows, so these wait until it has switched.
  // biome-ignore lint/correctness/useExhaustiveDependencies: an added component can be out of view.
  useEffect(() => refitDiagram(follower), [follower, nodeCount]);
  useEffect(() => () => refitDiagram(session), [session]);
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (isComposing(event) || event.defaultPrevented || isDialogOpen()) return;
      const focused = document.activeElement;
      if (event.key === "Escape") {
        previewLoad(session, null);
        requestAnimationFrame(() => focused?.isConnected === false && focusSlider());
      } else if ((event.key === "Delete" || event.key === "Backspace") && focused?.closest(".react-flow")) {
        // The preview explains that it's read-only. The design would say that nothing is selected.
        event.preventDefault();
        follower.removeSelection();
      }
    }
    return listen(document, "keydown", onKeyDown);
  }, [session, follower]);
  return (
    <div className={styles["frame"]}>
      <section className={styles["bar"]} aria-label="Scaling plan preview" data-over-drawing>
        <Eye size={15} />
        <b>Preview</b>
        <span className={styles["title"]} title={preview.title}>
          {preview.title}
        </span>
        {monthlyCost === null ? null : <span className={styles["cost"]}>{formatPlannedCost(preview.sized)}/month</span>}
        {isReadOnly ? null : (
          <Button
            size="small"
            variant="primary"
            onClick={() => {
              focusSlider();
              applyPreview(session);
            }}
          >
            Apply up to here
          </Button>
        )}
        <IconButton
          label="Exit preview"
          shortcut="Escape"
          size="small"
          icon={<X />}
          onClick={() => {
            focusSlider();
            previewLoad(session, null);
          }}
        />
      </section>
    </div>
  );
}
