import { useCallback, useEffect, useRef } from "react";
import { useStore } from "zustand";
import { roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { useBox, useCanvas, useCanvasTools } from "#src/editor/canvas/canvas-context.ts";
import { createLaserTool } from "#src/editor/canvas/ink/laser-tool.ts";
import { CanvasPortal } from "#src/editor/canvas/portals.tsx";
import { useOnZoom } from "#src/editor/canvas/react-flow-viewport.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import type { Presence, RemoteParticipant } from "#src/features/collaboration/state/presence.ts";
import { participantName, participantStyle } from "./participant-display.ts";
import styles from "./presence-layer.module.css";
import { useBroadcastPointer, useSharedViewport } from "./use-local-presence.ts";

interface PresenceLayerProps {
  readonly presence: Presence;
  readonly frame: HTMLElement;
}

/**
 * Renders other participants' pointers, selections, and laser pointers. Inactive if there are no other participants.
 */
export function PresenceLayer(props: PresenceLayerProps) {
  const hasOthers = useStore(props.presence.store, ({ others }) => others.length > 0);
  return hasOthers ? <RemoteParticipants {...props} /> : null;
}

function RemoteParticipants({ presence, frame }: PresenceLayerProps) {
  const { others, followed } = useStore(presence.store);
  const leader = others.find(({ number }) => number === followed);
  useBroadcastPointer(presence, frame);
  const { session } = useCanvasTools();
  const openViewId = useSession(({ diagram }) => diagram.shown?.view.id);
  const inView = others.filter(({ viewId }) => viewId === openViewId);
  useSharedViewport(presence, leader && inView.includes(leader) ? leader.view : null);
  useEffect(() => {
    if (leader === undefined) return;
    // An unsaved view exists only in the leader's browser, so the main diagram stands in for it.
    const view = session.getDesign().views.get(leader.viewId ?? "");
    if (view?.id !== openViewId) session.openView(view);
  }, [session, leader, openViewId]);
  return (
    <>
      <CanvasPortal>
        <PointersAndSelections others={inView} />
      </CanvasPortal>
      {inView.map((participant) => (
        <Laser key={participant.number} participant={participant} />
      ))}
      {leader !== undefined && (
        <div className={styles["following"]} style={participantStyle(leader.number)}>
          <Button size="small" onClick={() => presence.store.setState({ followed: null })}>
            Stop following {participantName(leader)}
          </Button>
        </div>
      )}
    </>
  );
}

function PointersAndSelections({ others }: { readonly others: readonly RemoteParticipant[] }) {
  const layer = useRef<HTMLDivElement>(null);
  const updateScale = useCallback((zoom: number) => layer.current?.style.setProperty("--size", String(1 / zoom)), []);
  return (
    // Hidden from screen readers because the participant list has the same information.
    <div ref={layer} className={styles["layer"]} aria-hidden="true">
      {others.map(({ number, name, pointer, selected }) => (
        <div key={number} style={participantStyle(number)}>
          {selected.slice(0, maxOutlines).map((id, index) => (
            <Outline key={id} id={id} name={index === 0 ? participantName({ name, number }) : null} />
          ))}
          {pointer !== null && (
            <div className={styles["pointer"]} style={{ translate: `${pointer.x}px ${pointer.y}px` }} data-pointer>
              <svg width="14" height="16" viewBox="0 0 14 16" aria-hidden="true">
                <path d="M1 1v13l4-3.5h7z" />
              </svg>
              <span key={`${pointer.x} ${pointer.y}`}>{participantName({ name, number })}</span>
            </div>
          )}
        </div>
      ))}
      <OnZoom listener={updateScale} />
    </div>
  );
}

/** Calls `listener` on zoom and after the first layout, when the layer element exists. */
function OnZoom({ listener }: { readonly listener: (zoom: number) => void }) {
  const { view } = useCanvasTools();
  useOnZoom(listener);
  useEffect(() => listener(view.zoom()), [listener, view]);
  return null;
}

/** Limits the outlines per participant so that a large selection doesn't slow down other users. */
const maxOutlines = 100;

function Outline({ id, name }: { readonly id: string; readonly name: string | null }) {
  const box = useBox(id);
  const route = useCanvas(({ routes }) => routes.get(id));
  if (route !== undefined)
    return (
      <svg className={styles["line"]} aria-hidden="true">
        <path d={roundedPath(route.points)} />
      </svg>
    );
  if (box === undefined) return null;
  const { x, y, width, height } = box;
  return (
    <div className={styles["outline"]} style={{ translate: `${x}px ${y}px`, width, height }} data-outline={id}>
      {name !== null && <span>{name}</span>}
    </div>
  );
}

function Laser({ participant: { number, pointer, isLaser } }: { readonly participant: RemoteParticipant }) {
  const { view } = useCanvasTools();
  const canvas = useRef<HTMLCanvasElement>(null);
  const laser = useRef<ReturnType<typeof createLaserTool> | null>(null);
  const isOn = isLaser && pointer !== null;
  const { x = 0, y = 0 } = pointer ?? {};
  useEffect(() => {
    if (!isOn || canvas.current === null) return laser.current?.end(true);
    laser.current ??= createLaserTool(canvas.current);
    laser.current.start(view.toClient({ x, y }));
  }, [isOn, x, y, view]);
  useEffect(() => () => laser.current?.stop(), []);
  return (
    <div className={styles["laser"]} style={participantStyle(number)} aria-hidden="true">
      <canvas ref={canvas} data-laser />
    </div>
  );
}
