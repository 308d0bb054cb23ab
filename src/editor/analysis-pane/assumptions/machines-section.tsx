import type { JSX } from "react";
import { assumedMachineReason } from "#src/analysis/metrics/assumed-machines.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { usePagedRows } from "../use-paged-rows.tsx";
import styles from "./assumptions.module.css";
import type { Assumptions } from "./use-assumptions.ts";

export function MachinesSection({ design, machines }: Assumptions): JSX.Element | null {
  const session = useSessionCommands();
  const { rows, more } = usePagedRows(machines, 6);
  if (machines.length === 0) return null;
  return (
    <PaneSection id="guessed-machines" count={machines.length}>
      <PaneNote>{assumedMachineReason}</PaneNote>
      <ul className={styles["counts"]}>
        {rows.map(({ id, name, machine }) => {
          const node = design.nodes.get(id);
          return node === undefined ? null : (
            <li key={id}>
              <ComponentTile kind={node.kind} node={node} size={20} />
              <span>{isolateRtl(name)}</span>
              <PaneLink
                aria-label={`${machine}: change the machine of ${name}`}
                onClick={() => showSettings(session, "nodes", id, "machine")}
              >
                {machine}
              </PaneLink>
            </li>
          );
        })}
      </ul>
      {more}
    </PaneSection>
  );
}
