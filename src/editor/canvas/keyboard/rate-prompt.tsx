import { NodeToolbar, Position } from "@xyflow/react";
import { useCallback, useEffect, useMemo, useState } from "react";
import { catalog } from "#library/catalog.ts";
import { hasTraffic, journeyHasTraffic } from "#src/analysis/compile/journey-rates.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import type { Action } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { FirstRateField } from "#src/editor/shared/journeys/first-rate-field.tsx";
import { promptForRateSlice, requestTraffic } from "#src/editor/shared/journeys/journey-actions.ts";
import { usePublish } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useRegisteredActions, useSession } from "#src/editor/ui-store/use-session.ts";
import { hasShortcutModifier } from "#src/editor/widgets/dom-events.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { promptForRate } from "../insert/prompt-for-rate.ts";
import { isCanvasKeyTarget } from "./canvas-keys.ts";
import styles from "./rate-prompt.module.css";

/** The prompt's offset below its client and its size including suggested rates, in pixels. */
const promptOffset = 28;
const promptSize = { width: 180, height: 64 };

/** Returns the prompt's box for a node's box. Both are in screen pixels. */
export function ratePromptBox({ x, y, width, height }: Box): Box {
  return { x: x + (width - promptSize.width) / 2, y: y + height + promptOffset, ...promptSize };
}

/** Returns the ID of the only selected node if it's a client with no traffic, and null otherwise. */
export function findSelectedIdleClient({ design, selectedNodes }: SessionState): string | null {
  const [id, ...others] = selectedNodes;
  const node = design.nodes.get(id ?? "");
  if (node === undefined || others.length > 0 || catalog.get(node.kind)?.role !== "source") return null;
  const hasRate = [...design.journeys.values()].some(
    (journey) => journey.source === id && journeyHasTraffic(design, journey),
  );
  return hasRate ? null : node.id;
}

/** Prompts for the selected client's request rate, which all metrics are computed from. */
export function RatePrompt() {
  const tools = useCanvasTools();
  usePublish(
    promptForRateSlice,
    useCallback(() => promptForRate(tools), [tools]),
  );
  const actions = useMemo(
    (): readonly Action[] => [
      {
        id: "set-request-rate",
        name: "Set request rate",
        group: "edit",
        keywords: ["add traffic", "rps", "qps"],
        disabledReason: ({ design }) => (hasTraffic(design) ? "The design has a rate. Change it in Load." : null),
        run: () => requestTraffic(tools.session),
      },
    ],
    [tools],
  );
  useRegisteredActions(actions);
  const source = useSession(findSelectedIdleClient);
  const isReadOnly = useIsReadOnly();
  const isBusy = useCanvas((state) => state.renaming !== null || state.connection !== null);
  return source === null || isReadOnly || isBusy ? null : <RateField key={source} source={source} />;
}

function RateField({ source }: { readonly source: string }) {
  const { canvas } = useCanvasTools();
  // The field of a client that was just added mounts later than this component.
  const [input, setInput] = useState<HTMLInputElement | null>(null);
  const isOpened = useCanvas((state) => state.ratePromptId === source);
  useEffect(() => {
    if (!isOpened || input === null) return;
    input.focus();
    canvas.setState({ ratePromptId: null });
  }, [canvas, isOpened, input]);
  useFocusOnDigit(input);
  return (
    <NodeToolbar nodeId={source} isVisible position={Position.Bottom} align="start" offset={promptOffset}>
      <div className={`nodrag nopan ${styles["question"]}`}>
        <FirstRateField
          source={source}
          hiddenLabel="Requests per second"
          inputRef={setInput}
          onDone={() => focusItem(source)}
        />
      </div>
    </NodeToolbar>
  );
}

/** Focuses the rate field if the user types a digit while the client is selected. */
function useFocusOnDigit(input: HTMLInputElement | null): void {
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      const isUnmodified = !hasShortcutModifier(event) && !event.shiftKey;
      if (!/^\d$/.test(event.key) || !isUnmodified || event.defaultPrevented) return;
      const frame = input?.closest("section");
      if (frame == null || !isCanvasKeyTarget(event.target, frame)) return;
      event.stopPropagation();
      input?.focus();
    }
    return listen(document, "keydown", onKeyDown, true);
  }, [input]);
}
