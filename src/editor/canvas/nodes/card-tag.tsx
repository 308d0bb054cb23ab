import { memo, type ReactElement } from "react";
import type { TagAppearance } from "#src/analysis/appearance/card-appearance.ts";
import { tagIcons } from "#src/analysis/appearance/card-icons.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import type { ScreenSize } from "../detail-levels.ts";
import styles from "./card-tag.module.css";

interface CardTagLabelProps extends TagAppearance {
  readonly size: ScreenSize;
}

export const CardTagLabel = memo(function CardTagLabel({
  icon,
  text,
  state,
  size,
}: CardTagLabelProps): ReactElement | null {
  // A far card shows its state with its fill and border.
  if (size === "far") return null;
  const { outline, mark } = tagIcons[icon];
  return (
    <span className={classNames(styles["tag"], styles[state], styles[size])} data-tag={icon}>
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={outline + mark} />
      </svg>
      {text}
    </span>
  );
});
