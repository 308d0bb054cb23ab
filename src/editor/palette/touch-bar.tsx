import { LayoutGrid, Pencil } from "lucide-react";
import type { ReactElement } from "react";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { useAction, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./touch-bar.module.css";
import { useComponentDrag } from "./use-component-drag.ts";

/** The component types in the bar, each with a short label and whether it also appears in portrait. */
const touchKinds: readonly (readonly [kind: string, label: string, isOnPhones?: true])[] = [
  ["client", "Client", true],
  ["load-balancer", "Balancer"],
  ["service", "Service", true],
  ["cache", "Cache"],
  ["relational-database", "Database", true],
  ["queue", "Queue", true],
  ["worker", "Worker"],
  ["undecided", "Box"],
];

/**
 * The bottom toolbar for phones, with the most common component types. A tap adds one after the selected
 * component.
 */
export function TouchBar() {
  const session = useSessionCommands();
  const addAfterAction = useAction("place-armed-after");
  const pen = useAction("tool-pen");
  const paletteAction = useAction("toggle-parts");
  return (
    <div role="toolbar" aria-label="Add a component" className={styles["bar"]}>
      {touchKinds.map(([kind, label, isOnPhones = false]) => (
        <TouchComponentButton
          key={kind}
          kind={kind}
          label={label}
          isWideOnly={!isOnPhones}
          onTap={() => {
            session.setTool({ insert: kind });
            addAfterAction?.action.run();
          }}
        />
      ))}
      <button type="button" className={styles["button"]} data-wide="" onClick={pen?.action.run}>
        <Pencil />
        Draw
      </button>
      <button type="button" className={styles["button"]} onClick={paletteAction?.action.run}>
        <LayoutGrid />
        More
      </button>
    </div>
  );
}

interface TouchComponentButtonProps {
  readonly kind: string;
  readonly label: string;
  /** If true, the button is hidden in portrait. */
  readonly isWideOnly: boolean;
  readonly onTap: () => void;
}

function TouchComponentButton({ kind, label, isWideOnly, onTap }: TouchComponentButtonProps): ReactElement {
  return (
    <button
      type="button"
      {...useComponentDrag({ kind })}
      className={styles["button"]}
      data-wide={isWideOnly ? "" : undefined}
      onClick={onTap}
    >
      <ComponentTile kind={kind} size={24} variant="soft" />
      {label}
    </button>
  );
}
