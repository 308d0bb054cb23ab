import type { ReactNode } from "react";
import { definedFields } from "#src/core/util/collections.ts";
import { Button, type ButtonProps } from "./button.tsx";
import { Tooltip } from "./tooltip.tsx";

interface IconButtonProps extends Omit<ButtonProps, "children" | "aria-label"> {
  /** The accessible name and tooltip text. */
  readonly label: string;
  readonly icon: ReactNode;
  readonly shortcut?: string | undefined;
  readonly tooltipSide?: "top" | "right" | "bottom" | "left";
}

export function IconButton({ label, icon, shortcut, tooltipSide, variant = "quiet", ...rest }: IconButtonProps) {
  return (
    <Tooltip content={label} shortcut={shortcut} {...definedFields({ side: tooltipSide })}>
      <Button
        aria-label={label}
        aria-keyshortcuts={shortcut?.replace("Ctrl", "Control")}
        icon={icon}
        variant={variant}
        {...rest}
      />
    </Tooltip>
  );
}
