import { Popover as Primitive } from "radix-ui";
import type { ReactNode } from "react";
import { useContext } from "react";
import { definedFields } from "#src/core/util/collections.ts";
import { classNames } from "./class-names.ts";
import styles from "./popover.module.css";
import { PortalContainer } from "./portal-container.tsx";

interface PopoverProps {
  /**
   * A button that opens the popover. Alternatively, pass `anchor` for positioning and control the popover with `open`.
   */
  readonly trigger?: ReactNode;
  readonly anchor?: ReactNode;
  readonly label: string;
  readonly open?: boolean;
  readonly onOpenChange?: (open: boolean) => void;
  readonly side?: "top" | "right" | "bottom" | "left";
  readonly align?: "start" | "center" | "end";
  readonly sideOffset?: number;
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

export function Popover({
  trigger,
  anchor,
  label,
  open,
  onOpenChange,
  side = "bottom",
  align = "start",
  sideOffset = 6,
  className,
  children,
}: PopoverProps) {
  const container = useContext(PortalContainer);
  return (
    <Primitive.Root modal={false} {...definedFields({ open, onOpenChange })}>
      {trigger === undefined ? null : <Primitive.Trigger asChild>{trigger}</Primitive.Trigger>}
      {anchor === undefined ? null : <Primitive.Anchor asChild>{anchor}</Primitive.Anchor>}
      <Primitive.Portal container={container}>
        <Primitive.Content
          className={classNames(styles["popover"], className)}
          aria-label={label}
          side={side}
          align={align}
          sideOffset={sideOffset}
          collisionPadding={8}
        >
          {children}
        </Primitive.Content>
      </Primitive.Portal>
    </Primitive.Root>
  );
}
