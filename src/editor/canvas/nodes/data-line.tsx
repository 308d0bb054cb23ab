import type { CSSProperties, JSX, MouseEvent } from "react";
import { catalog } from "#library/catalog.ts";
import { holdingsOf } from "#src/analysis/appearance/data-line.ts";
import { selectEntity, selectedEntitySlice } from "#src/editor/shared/data-model/selected-entity.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import textStyles from "./card-text.module.css";
import styles from "./data-line.module.css";

interface DataLineProps {
  readonly nodeId: string;
  readonly text: string;
  readonly style: CSSProperties;
}

/** The entities on a store's card. Each click highlights the next one. Keyboard users do that in the inspector. */
export function DataLine({ nodeId, text, style }: DataLineProps): JSX.Element {
  const session = useSessionCommands();
  function selectNext({ shiftKey, ctrlKey, metaKey }: MouseEvent): void {
    const ui = uiStore(session);
    // The line is in the middle of the card, so a click that's meant for the card must not end work on a journey.
    if (shiftKey || ctrlKey || metaKey || ui.get(selectedJourneySlice) !== null) return;
    const ids = holdingsOf(session.getDesign(), catalog, nodeId).map(({ entity }) => entity.id);
    const next = ids.indexOf(ui.get(selectedEntitySlice) ?? "") + 1;
    selectEntity(session, ids[next % ids.length] ?? null);
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions lint/a11y/useKeyWithClickEvents: the inspector has a button for each entity.
    <span className={`${textStyles["description"]} ${styles["data"]}`} style={style} onClick={selectNext}>
      {text}
    </span>
  );
}
