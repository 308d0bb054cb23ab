import type { ReactElement } from "react";
import { useStore } from "zustand";
import { isContainerTool, toolNameOf } from "#src/editor/shared/components/node-creation.ts";
import { preferences } from "#src/editor/ui-store/preferences.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Toolbar } from "#src/editor/widgets/toolbar.tsx";
import { useCanvasTools } from "../canvas-context.ts";
import { boxTypes, containerTypes } from "../insert/drawn-types.ts";
import { applyToolInView } from "../placement/place-node.ts";
import { ColorButtons } from "../selection-bar/style-controls.tsx";
import styles from "./ink.module.css";

export function PenStrip(): ReactElement {
  const color = useStore(preferences, ({ penColor }) => penColor);
  return (
    <Toolbar aria-label="Pen color" className={styles["strip"]} data-region="style">
      <ColorButtons value={color} onChange={(penColor) => preferences.setState({ penColor })} />
    </Toolbar>
  );
}

export function TypeStrip(): ReactElement {
  const tools = useCanvasTools();
  const active = useSession(({ tool }) => tool);
  return (
    <Toolbar aria-label="Type to draw" className={styles["strip"]} data-region="style">
      {(isContainerTool(active) ? containerTypes : boxTypes).map(({ title, Icon, tool }) => (
        <Button
          key={title}
          size="small"
          variant="quiet"
          icon={<Icon />}
          pressed={toolNameOf(tool) === toolNameOf(active)}
          onClick={({ detail }) => {
            tools.session.setTool(tool);
            // A keyboard or a screen reader has no pointer to draw with.
            if (detail === 0) applyToolInView(tools);
          }}
        >
          {title}
        </Button>
      ))}
    </Toolbar>
  );
}
