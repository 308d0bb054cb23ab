import { type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import { canvasItemCount } from "#src/core/design/queries.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { DraggedTile } from "#src/editor/shared/components/dragged-tile.tsx";
import { previewSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { openQuickAddSlice } from "#src/editor/ui-store/handler-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useAction, useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { startTimer } from "#src/editor/widgets/schedule.ts";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";
import { type CanvasTools, useCanvasTools } from "../canvas-context.ts";
import { placeNodeInView } from "../placement/place-node.ts";
import { getPlacementArea } from "../placement/placement-area.ts";
import styles from "./empty-hint.module.css";

/** Delay before the hint reappears on an emptied canvas, so that undoing the first edit doesn't bring it back. */
const hintDelayMs = 60_000;

/** Shows three ways to start on an empty canvas. Clicking an example performs it. */
export function EmptyHint() {
  const isEmpty = useSession(({ diagram }) => !diagram.shown && canvasItemCount(diagram) === 0);
  const hasPreview = useUi(previewSlice, ({ design }) => design !== null);
  const isReadOnly = useIsReadOnly();
  const [isSuppressed, setIsSuppressed] = useState(false);
  useEffect(() => {
    if (!isEmpty) {
      setIsSuppressed(true);
      return;
    }
    return startTimer(() => setIsSuppressed(false), hintDelayMs);
  }, [isEmpty]);
  return isEmpty && !hasPreview && !isReadOnly && !isSuppressed ? <StarterExamples /> : null;
}

const typedExample = "users 1k/s -> api -> redis";

function StarterExamples() {
  const tools = useCanvasTools();
  const isSelecting = useSession(({ tool }) => tool === "select");
  const isTouchScreen = useMedia("(pointer: coarse)");
  const dropTarget = useDragFromPalette();
  return (
    <div className={classNames(styles["hint"], !isSelecting && styles["passThrough"])}>
      <h2>Draw a system</h2>
      <div className={styles["examples"]}>
        <StarterExample
          title="Drag a component here"
          description="Start with a client or a service"
          onShow={() => placeNodeInView(tools, { kind: "service" })}
        >
          <span ref={dropTarget}>
            <DraggedTile />
          </span>
        </StarterExample>
        <StarterExample
          title="Drag from its edge to connect"
          description="Requests follow the arrow"
          onShow={() => addExample(tools, "api -> db")}
        >
          <ExampleCard kind="service">API</ExampleCard>
          <svg className={styles["arrow"]} viewBox="0 0 44 12" aria-hidden="true">
            <path d="M0 6H36" />
            <path d="M43 6L35 2V10Z" />
            <circle cx={0} cy={6} r={4} />
          </svg>
          <ExampleCard kind="relational-database">DB</ExampleCard>
        </StarterExample>
        <StarterExample
          title={isTouchScreen ? "Or type" : "Or press / and type"}
          description="Add a rate to get metrics"
          onShow={() => uiStore(tools.session).get(openQuickAddSlice)?.(typedExample)}
        >
          <span className={styles["field"]}>
            <kbd>/</kbd>
            {typedExample}
          </span>
        </StarterExample>
      </div>
      <p>
        You can also <ActionLink id="home">start from a template</ActionLink>,{" "}
        <ActionLink id="open-file">import a file</ActionLink> such as Compose, Kubernetes, or draw.io, or paste Mermaid
        or an image. Double-click to add text.
      </p>
    </div>
  );
}

/** Returns a ref for the drop target, and makes its animation start at the palette's Service tile if that's visible. */
function useDragFromPalette(): RefObject<HTMLSpanElement | null> {
  const target = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    const element = target.current;
    const canvas = element?.closest("section");
    if (element == null || canvas == null) return;
    const observer = new ResizeObserver(() => {
      const from = document.querySelector("[data-palette-kind=service] svg")?.getBoundingClientRect();
      if (from === undefined) return;
      const to = element.getBoundingClientRect();
      element.style.setProperty("--drag-from-x", `${from.x + from.width / 2 - to.x - to.width / 2}px`);
      element.style.setProperty("--drag-from-y", `${from.y + from.height / 2 - to.y - to.height / 2}px`);
    });
    observer.observe(canvas);
    return () => observer.disconnect();
  }, []);
  return target;
}

/** Adds a line of text syntax at the viewport center. */
function addExample({ session, view }: CanvasTools, source: string): void {
  const design = session.getDiagram();
  const { drawn, undoLabel } = planText(parseTextSyntax(source), { ...getPlacementArea(view), design });
  session.runOrNotify(undoLabel, upsertRecords, { records: drawn, kinds: kindDirectory });
}

interface StarterExampleProps {
  readonly title: string;
  readonly description: string;
  readonly onShow: () => void;
  readonly children: ReactNode;
}

function StarterExample({ title, description, onShow, children }: StarterExampleProps) {
  return (
    <button type="button" className={styles["example"]} onClick={onShow}>
      <span className={styles["illustration"]} aria-hidden="true" translate="no">
        {children}
      </span>
      <strong>{title}</strong>
      <span className={styles["description"]}>{description}</span>
    </button>
  );
}

function ExampleCard({ kind, children }: { readonly kind: string; readonly children: string }) {
  return (
    <span className={styles["card"]}>
      <ComponentTile kind={kind} size={24} />
      {children}
    </span>
  );
}

function ActionLink({ id, children }: { readonly id: string; readonly children: string }) {
  const found = useAction(id);
  if (found === null) return children;
  return (
    <button type="button" className={styles["link"]} onClick={found.action.run}>
      {children}
    </button>
  );
}
