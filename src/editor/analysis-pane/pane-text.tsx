import { ChevronRight } from "lucide-react";
import { type ComponentProps, type ReactNode, useState } from "react";
import styles from "./pane-text.module.css";

/** A button that looks like a link, such as "All 5 risks". */
export function PaneLink(props: Omit<ComponentProps<"button">, "className" | "type">) {
  return <button type="button" className={styles["link"]} {...props} />;
}

/** Secondary text, such as a hint or the reason that a section is empty. */
export function PaneNote({ children }: { readonly children: ReactNode }) {
  return <p className={styles["note"]}>{children}</p>;
}

interface PaneDetailsProps {
  readonly summary: string;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}

/** Rarely needed content, which mounts only while it's expanded. */
export function PaneDetails({ summary, startsOpen = false, children }: PaneDetailsProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details className={styles["details"]} open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>
        <ChevronRight size={13} />
        {summary}
      </summary>
      {isOpen ? <div>{children}</div> : null}
    </details>
  );
}
