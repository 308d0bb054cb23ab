import { useEffect, useState } from "react";
import { idsOf } from "#src/core/util/collections.ts";
import { startTimer } from "#src/editor/widgets/schedule.ts";
import { useBox, useCanvasTools } from "../canvas-context.ts";
import { CanvasPortal } from "../portals.tsx";
import styles from "./reparent-flash.module.css";

const flashMs = 900;

/** Briefly outlines nodes that just moved into a container, because they now fail if the container fails. */
export function ReparentFlash() {
  const { session } = useCanvasTools();
  const [ids, setIds] = useState<readonly string[]>([]);
  useEffect(
    () =>
      session.store.subscribe(({ design: { nodes } }, { design: before }) => {
        if (nodes === before.nodes) return;
        const reparented = [...nodes.values()].filter(
          ({ id, parent }) => parent !== undefined && before.nodes.has(id) && before.nodes.get(id)?.parent !== parent,
        );
        if (reparented.length > 0) setIds(idsOf(reparented));
      }),
    [session],
  );
  useEffect(() => {
    if (ids.length === 0) return;
    return startTimer(() => setIds([]), flashMs);
  }, [ids]);
  return (
    <CanvasPortal>
      {ids.map((id) => (
        <Outline key={id} id={id} />
      ))}
    </CanvasPortal>
  );
}

function Outline({ id }: { readonly id: string }) {
  const box = useBox(id);
  if (box === undefined) return null;
  return (
    <div
      className={styles["taken"]}
      data-taken-in
      style={{ left: box.x, top: box.y, width: box.width, height: box.height }}
    />
  );
}
