import { X } from "lucide-react";
import { type ReactNode, useId, useLayoutEffect, useRef, useState } from "react";
import { classNames } from "./class-names.ts";
import styles from "./dialog.module.css";
import { IconButton } from "./icon-button.tsx";
import { PortalContainer } from "./portal-container.tsx";

interface DialogProps {
  readonly open: boolean;
  readonly onClose: () => void;
  readonly title: string;
  readonly description?: ReactNode;
  /** Shown before the title. */
  readonly icon?: ReactNode;
  /** Controls between the title and the close button. */
  readonly actions?: ReactNode;
  readonly footer?: ReactNode;
  /** For a custom layout. The head, body, and foot have a `data-part` attribute. */
  readonly className?: string | undefined;
  readonly width?: "small" | "medium" | "large" | "full";
  readonly role?: "dialog" | "alertdialog";
  readonly children?: ReactNode;
}

/** A native modal dialog. It traps focus, closes on Escape or an outside click, and then restores focus. */
export function Dialog({ open, ...rest }: DialogProps) {
  return open ? <OpenDialog {...rest} /> : null;
}

const OPEN_MENU_BUTTON = "button[aria-haspopup=menu][aria-expanded=true]";
const FOCUSABLE = ":is(input, select, textarea, button, a[href], [tabindex='0']):not(:disabled)";

/**
 * Picks the initial focus: the `data-autofocus` element, the first control in the body or footer, or else the
 * scrollable body. It's never the close button.
 */
function findInitialFocus(dialog: HTMLDialogElement): HTMLElement {
  const body = dialog.querySelector<HTMLElement>(`[data-part="body"]`);
  if (body !== null && body.querySelector(FOCUSABLE) === null) body.tabIndex = 0;
  for (const selector of ["[data-autofocus]", `[data-part="body"] ${FOCUSABLE}`, `[data-part="foot"] ${FOCUSABLE}`]) {
    const found = dialog.querySelector<HTMLElement>(selector);
    if (found !== null) return found;
  }
  return body ?? dialog;
}

function OpenDialog({
  onClose,
  title,
  description,
  icon,
  actions,
  footer,
  className,
  width = "medium",
  role = "dialog",
  children,
}: Omit<DialogProps, "open">) {
  const [element, setElement] = useState<HTMLDialogElement | null>(null);
  // The browser can't return focus to the menu item that opened the dialog, because the item is gone by then.
  const [menuButton] = useState(() => document.querySelector<HTMLElement>(OPEN_MENU_BUTTON));
  const pressedOutside = useRef(false);
  const titleId = useId();
  const descriptionId = useId();
  useLayoutEffect(() => {
    if (element === null) return;
    element.showModal();
    findInitialFocus(element).focus();
    return () => {
      element.close();
      menuButton?.focus();
    };
  }, [element, menuButton]);
  return (
    <dialog
      ref={setElement}
      role={role === "alertdialog" ? role : undefined}
      className={classNames(styles["dialog"], styles[width], className)}
      aria-labelledby={titleId}
      aria-describedby={description === undefined ? undefined : descriptionId}
      onCancel={(event) => {
        if (event.target !== event.currentTarget) return;
        event.preventDefault();
        onClose();
      }}
      onPointerDown={(event) => {
        pressedOutside.current = event.target === event.currentTarget;
      }}
      onClick={(event) => {
        if (pressedOutside.current && event.target === event.currentTarget) onClose();
      }}
      onKeyDown={(event) => event.stopPropagation()}
    >
      <PortalContainer value={element}>
        <div className={styles["head"]} data-part="head">
          {icon}
          <div className={styles["words"]}>
            <h2 id={titleId} className={styles["title"]}>
              {title}
            </h2>
            {description === undefined ? null : (
              <p id={descriptionId} className={styles["description"]}>
                {description}
              </p>
            )}
          </div>
          {actions}
          <IconButton label="Close" icon={<X />} size="small" onClick={onClose} />
        </div>
        <div className={styles["body"]} data-part="body">
          {children}
        </div>
        {footer === undefined ? null : (
          <div className={styles["foot"]} data-part="foot">
            {footer}
          </div>
        )}
      </PortalContainer>
    </dialog>
  );
}
