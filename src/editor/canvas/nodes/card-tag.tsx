import { memo, type ReactElement } from "react";
import type { CardTag } from "#src/core/appearance/card-appearance.ts";
import { tagIcons } from "#src/core/appearance/card-icons.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import styles from "./card-tag.module.css";

interface CardTagLabelProps {
  readonly tag: CardTag;
  /** Whether the component is above the utilization target. */
  readonly isNear: boolean;
  /** For far cards, which have no text. */
  readonly isIconOnly: boolean;
}

export const CardTagLabel = memo(function CardTagLabel({ tag, isNear, isIconOnly }: CardTagLabelProps): ReactElement {
  const { outline, mark } = tagIcons[tag];
  return (
    <span
      className={classNames(
        styles["tag"],
        isNear && styles["near"],
        tag !== "Bottleneck" && styles["over"],
        isIconOnly && styles["iconOnly"],
      )}
      title={isIconOnly ? tag : undefined}
    >
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d={outline + mark} />
      </svg>
      {isIconOnly ? null : tag}
    </span>
  );
});
