import { type ReactElement, useEffect, useState } from "react";
import type { DesignEdge } from "#src/core/design/document.ts";
import { formatRate } from "#src/core/util/format.ts";
import { amountHint, applyRate, rateFormOf } from "#src/editor/shared/journeys/edit-rate.ts";
import { selectedRateOf } from "#src/editor/shared/journeys/journey-rates.ts";
import { selectedRowOf } from "#src/editor/shared/journeys/selected-row.ts";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import fieldStyles from "#src/editor/widgets/fields/field.module.css";
import { Field } from "#src/editor/widgets/fields/field.tsx";
import { listen } from "#src/editor/widgets/listen.ts";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import styles from "../journey/rate.module.css";
import { edgeReport } from "../report-by-id.ts";
import { AnchoredPopover } from "./anchored-popover.tsx";

/** Edits a connection's rate next to its label. Enter or a click elsewhere applies it, and Escape discards it. */
export function RateEditor({ edge }: { readonly edge: DesignEdge }): ReactElement | null {
  const { session, canvas } = useCanvasTools();
  const { id } = edge;
  const own = selectedRateOf(session, selectedRowOf(session), edge);
  const center = useCanvas(({ labels, routes }) => labels.get(id)?.center ?? routes.get(id)?.label);
  const [form] = useState(() => {
    const state = session.getState();
    const { label, text } = rateFormOf(state, edge, own);
    const total = (edgeReport(state.headline, id)?.demandPerSecond ?? 0) / state.load;
    return {
      label: state.load === 1 ? label : `${label}, at peak load`,
      text: text || formatRate(own?.perSecond ?? total),
    };
  });
  const [text, setText] = useState(form.text);
  const [error, setError] = useState<string>();
  const close = (): void => canvas.setState({ rateEditorId: null });

  // The popover reports Escape in the same way as a click elsewhere.
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (event.key !== "Escape" || isComposing(event)) return;
      consumeEvent(event);
      canvas.setState({ rateEditorId: null });
      focusItem(id);
    }
    return listen(window, "keydown", onKeyDown, true);
  }, [canvas, id]);

  function submit(): boolean {
    const problem = applyRate(session, edge, text, own);
    if (problem === null) close();
    else setError(problem);
    return problem === null;
  }

  if (center === undefined) return null;
  return (
    <AnchoredPopover
      label="Change rate"
      box={{ x: center.x - 30, y: center.y - 11, width: 60, height: 22 }}
      onClose={() => (text === form.text || text.trim() === "" ? close() : submit())}
    >
      <form
        className={styles["form"]}
        onSubmit={(event) => {
          event.preventDefault();
          if (submit()) focusItem(id);
        }}
      >
        <Field label={form.label} hint={amountHint} error={error}>
          {(ids) => (
            <span className={fieldStyles["box"]} data-invalid={error !== undefined}>
              <input
                {...ids}
                className={fieldStyles["input"]}
                value={text}
                autoComplete="off"
                spellCheck={false}
                onChange={({ target }) => {
                  setText(target.value);
                  setError(undefined);
                }}
              />
            </span>
          )}
        </Field>
      </form>
    </AnchoredPopover>
  );
}
