import type { ReactElement, ReactNode } from "react";
import type { StyledItem } from "#src/core/design/style/item-style.ts";
import { type Color, type StyleKey, styleValues } from "#src/core/design/style/style.ts";
import {
  type StyleChoice,
  type StyleOption,
  styleChoiceOf,
  styleOptionTitle,
  styleSelection,
  styleTitles,
} from "#src/editor/session/style-actions.ts";
import { smallTouchScreenQuery } from "#src/editor/shared/pane-layout.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu } from "#src/editor/widgets/menu.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import styles from "./selection-bar.module.css";

/** Paths on a 24 px grid. A property's name alone is the icon for a mixed or automatic value. */
const iconPaths: Readonly<Record<string, string>> = {
  cardStyle: "M3 3h18v7H3zM9 14h6v4H9zM8 22h8",
  "cardStyle card": "M2 6h20v12H2zM6 11h2v2H6zM12 12h6",
  "cardStyle icon": "M7 3h10v10H7zM5 18h14M8 22h8",
  line: "M3 21 21 3M3 13V3h10",
  "line straight": "M4 20 20 4",
  "line elbow": "M3 19h9V5h9",
  "line curved": "M3 19C16 19 8 5 21 5",
  dash: "M3 8h18M3 16h3m4.5 0h3m4.5 0h3",
  "dash solid": "M3 12h18",
  "dash dashed": "M2 12h4m4 0h4m4 0h4",
  "dash dotted": "M3 12h.5M9 12h.5M15 12h.5M21 12h.5",
  weight: "M4 5h16M4 11h16v1H4zM4 18h16v2H4z",
  "weight thin": "M4 9h16M4 15h16",
  "weight medium": "M4 7.5h16V9H4zM4 15h16v1.5H4z",
  "weight thick": "M4 5.5h16V9H4zM4 7.25h16M4 15h16v3.5H4zM4 16.75h16",
  heads: "M3 8h18l-4-4M21 16H3l4 4",
  "heads none": "M3 12h18M3 9v6M21 9v6",
  "heads end": "M3 12h18M16 7l5 5-5 5",
  "heads both": "M2 12h20M17 7l5 5-5 5M7 7l-5 5 5 5",
  textSize: "M9 5h13M15.5 5v14M2 12h8M6 12v7",
  "textSize small": "M7 9V7h10v2M12 7v10m-2 0h4",
  "textSize medium": "M5 8V5h14v3M12 5v14m-3 0h6",
  "textSize large": "M3 6V2h18v4M12 2v20m-4 0h8",
  align: "M3 6h18M3 12h18M3 18h18",
  "align left": "M3 6h18M3 12h10M3 18h14",
  "align center": "M3 6h18M7 12h10M5 18h14",
  "align right": "M3 6h18M11 12h10M7 18h14",
};

function styleIcon(key: StyleKey, option: StyleOption | undefined): ReactElement {
  if (key === "color") return <span className={styles["swatch"]} data-colour={option} data-swatch />;
  return (
    <svg viewBox="0 0 24 24" className={styles["icon"]} aria-hidden="true">
      <path d={iconPaths[option ? `${key} ${option}` : key]} />
    </svg>
  );
}

interface ColorButtonsProps {
  readonly value: StyleChoice["current"];
  readonly onChange: (color: Color | null) => void;
}

export function ColorButtons({ value, onChange }: ColorButtonsProps): ReactElement {
  return (
    <span className={styles["colors"]}>
      {[null, ...styleValues.color].map((color) => (
        <IconButton
          key={color}
          label={styleOptionTitle("color", color)}
          icon={styleIcon("color", color)}
          size="small"
          tooltipSide="top"
          pressed={color === value}
          onClick={() => onChange(color)}
        />
      ))}
    </span>
  );
}

/** Shows a menu for each style property that applies to any of the selected items. */
export function StyleControls({ selected }: { readonly selected: readonly StyledItem[] }): ReactNode {
  const session = useSessionCommands();
  const isDocked = useMedia(smallTouchScreenQuery);
  return [...styleTitles].map(([key, label]) => {
    // In the dock, this button would cover the name. The command palette has its options.
    if (key === "cardStyle" && isDocked) return null;
    const choice = styleChoiceOf(selected, key);
    if (choice === null) return null;
    const { options, current } = choice;
    const items = options.map((option) => ({
      id: String(option),
      label: styleOptionTitle(key, option),
      icon: styleIcon(key, option),
      checked: option === current,
      onSelect: () => styleSelection(session, key, option),
    }));
    const title = `${label}: ${current === undefined ? "Mixed" : styleOptionTitle(key, current)}`;
    const trigger = <IconButton label={title} icon={styleIcon(key, current)} size="small" tooltipSide="top" />;
    return <Menu key={key} trigger={trigger} items={items} />;
  });
}
