import { ChevronDown } from "lucide-react";
import { type ReactElement, useLayoutEffect, useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { copySteps, edgeStepsOf } from "#src/analysis/editing/journeys/number-steps.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { connectionName, journeyLabel, nodeName } from "#src/core/design/names.ts";
import { callsFrom, journeysFrom } from "#src/core/design/queries.ts";
import { ActionLabel } from "#src/editor/shared/action-label.tsx";
import { type Numbering, numberingSlice, stopNumbering } from "#src/editor/shared/journeys/numbering-state.ts";
import { StepsField } from "#src/editor/shared/journeys/steps-field.tsx";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { Menu, MenuEntries } from "#src/editor/widgets/menu.tsx";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import barStyles from "../canvas-bars.module.css";
import { useCanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { readingOrder, revealAndFocusItem } from "../keyboard/tab-order.ts";
import { captureNumberingInput, stepEdits } from "./numbering-input.ts";
import styles from "./trace-bar.module.css";

const buttons = [
  ["Earlier", "Shift+ArrowUp", "Swap with the previous step", stepEdits.earlier],
  ["Later", "Shift+ArrowDown", "Swap with the next step", stepEdits.later],
  ["Skip", "Backspace", "Remove the number", stepEdits.skip],
] as const;

/** Replaces the journey bar while the user numbers connections. */
export function NumberingBar({ edgeId }: Numbering): ReactElement {
  const tools = useCanvasTools();
  const { session } = tools;
  const design = useDesign();
  const edge = design.edges.get(edgeId ?? "");
  useOutline(useMemo(() => (edgeId === null ? undefined : [edgeId]), [edgeId]));
  useLayoutEffect(() => {
    const edgeOrder = (): readonly string[] => {
      const { groups, boxes } = tools.canvas.getState();
      return readingOrder(groups.design, boxes).filter((id) => groups.design.edges.has(id));
    };
    const first = uiStore(tools.session).get(numberingSlice)?.edgeId ?? edgeOrder()[0];
    const reveal = (id: string): void => revealAndFocusItem(tools, id);
    if (first !== undefined) reveal(first);
    return captureNumberingInput(tools.session, { edgeOrder, reveal });
  }, [tools]);
  return (
    <section className={classNames(barStyles["bar"], styles["bar"], styles["numbering"])} aria-label="Number steps">
      <p role="status">{describeStep(design, edge)}</p>
      <div className={styles["steps"]}>
        <StepsField key={edgeId} edge={edge} hideLabel />
      </div>
      {buttons.map(([label, shortcut, hint, edit]) => (
        <Tooltip key={label} content={hint} shortcut={shortcut}>
          <button
            type="button"
            className={barStyles["toggle"]}
            aria-keyshortcuts={shortcut}
            disabled={edgeStepsOf(design, edgeId ?? "").length === 0}
            onClick={() => {
              edit(session, edgeId ?? "");
              focusItem(edgeId ?? "");
            }}
          >
            {label}
          </button>
        </Tooltip>
      ))}
      <Menu
        align="start"
        items={<CopyMenu />}
        trigger={
          <button type="button" className={barStyles["toggle"]}>
            Copy from <ChevronDown size={14} />
          </button>
        }
      />
      <ActionLabel id="clear-step-numbers">Clear</ActionLabel>
      <button
        type="button"
        className={barStyles["toggle"]}
        onClick={() => {
          stopNumbering(session);
          focusItem(edgeId ?? "");
        }}
      >
        Done
      </button>
    </section>
  );
}

function describeStep(design: Design, edge: DesignEdge | undefined): string {
  const hint = "Click connections in order, or use the arrow keys and Space.";
  if (edge === undefined) return hint;
  const name = connectionName(design, edge);
  const steps = edgeStepsOf(design, edge.id);
  return steps.length > 0 ? `Step ${steps.join(", ")}: ${name}.` : `${name} has no number. ${hint}`;
}

/** Lists the journeys, and the clients that have none. */
function CopyMenu(): ReactElement {
  const { runOrNotify } = useSessionCommands();
  const design = useDesign();
  const clients = [...design.nodes.values()].filter(
    ({ id, kind }) =>
      catalog.get(kind)?.role === "source" && callsFrom(design, id).length > 0 && journeysFrom(design, id).length === 0,
  );
  const sources = [
    ...[...splitByService(design).journeys.keys()].map((id) => ({
      id: `journey ${id}`,
      label: journeyLabel(design, id),
      from: { journeyId: id },
    })),
    ...clients.map(({ id }) => ({ id, label: `Requests from ${nodeName(design, id)}`, from: { source: id } })),
  ];
  const entries = sources.map(({ from, ...entry }) => ({
    ...entry,
    onSelect: () => void runOrNotify("Copy step numbers", copySteps, from),
  }));
  const none = { id: "none", label: "Journey", disabledReason: "Connect a client first.", onSelect: () => {} };
  return <MenuEntries entries={entries.length > 0 ? entries : [none]} />;
}
