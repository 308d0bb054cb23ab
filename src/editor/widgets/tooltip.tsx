import { Tooltip as Primitive, Slot } from "radix-ui";
import { type PointerEvent, type ReactNode, useContext, useId, useRef, useState } from "react";
import { Kbd } from "./kbd.tsx";
import { PortalContainer } from "./portal-container.tsx";
import styles from "./tooltip.module.css";

interface TooltipProps {
  readonly content: ReactNode;
  readonly shortcut?: string | undefined;
  readonly side?: "top" | "right" | "bottom" | "left";
  /** The tooltip's trigger. Must be a single focusable element. */
  readonly children: ReactNode;
}

/** A tooltip opens after 500 ms, or immediately if another tooltip has just closed. */
const openDelayMs = 500;
const skipDelayMs = 300;
let lastLeaveMs = Number.NEGATIVE_INFINITY;

/** A screen has dozens of tooltips, so a closed tooltip is limited to a few event listeners. */
export function Tooltip({ children, ...tip }: TooltipProps) {
  const id = useId();
  const [box, setBox] = useState<DOMRect | null>(null);
  const openTimer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const show = (element: Element) => {
    if (element.isConnected) setBox(element.getBoundingClientRect());
  };
  const hide = () => {
    clearTimeout(openTimer.current);
    setBox(null);
  };
  const handlePointerEnter = ({ currentTarget, pointerType, buttons, timeStamp }: PointerEvent) => {
    if (pointerType === "touch" || buttons !== 0) return;
    clearTimeout(openTimer.current);
    openTimer.current = setTimeout(() => show(currentTarget), timeStamp - lastLeaveMs < skipDelayMs ? 0 : openDelayMs);
  };
  return (
    <>
      <Slot.Root
        aria-describedby={box === null ? undefined : id}
        onPointerEnter={handlePointerEnter}
        onPointerLeave={({ timeStamp }) => {
          if (box !== null) lastLeaveMs = timeStamp;
          hide();
        }}
        onFocus={({ currentTarget }) => currentTarget.matches(":focus-visible") && show(currentTarget)}
        onBlur={hide}
        onPointerDown={hide}
        onClick={hide}
      >
        {children}
      </Slot.Root>
      {box === null ? null : <Tip {...tip} id={id} box={box} onClose={hide} />}
    </>
  );
}

interface TipProps extends Omit<TooltipProps, "children"> {
  readonly id: string;
  /** The trigger's bounds in client pixels. */
  readonly box: DOMRect;
  readonly onClose: () => void;
}

function Tip({ content, shortcut, side = "bottom", id, box: { left, top, width, height }, onClose }: TipProps) {
  const container = useContext(PortalContainer);
  return (
    <Primitive.Provider disableHoverableContent>
      <Primitive.Root open onOpenChange={(isOpen) => isOpen || onClose()}>
        <Primitive.Portal container={container}>
          <Primitive.Trigger asChild>
            <span className={styles["place"]} style={{ left, top, width, height }} aria-hidden="true" />
          </Primitive.Trigger>
        </Primitive.Portal>
        <Primitive.Portal container={container}>
          <Primitive.Content id={id} className={styles["tip"]} side={side} sideOffset={6} collisionPadding={8}>
            <span>{content}</span>
            {shortcut === undefined ? null : <Kbd keys={shortcut} className={styles["keys"]} />}
          </Primitive.Content>
        </Primitive.Portal>
      </Primitive.Root>
    </Primitive.Provider>
  );
}
