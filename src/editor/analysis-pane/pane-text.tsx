import type { ComponentProps, ReactNode } from "react";
import styles from "./pane-text.module.css";

/** A button that looks like a link, such as "All 5 risks". */
export function PaneLink(props: Omit<ComponentProps<"button">, "className" | "type">) {
  return <button type="button" className={styles["link"]} {...props} />;
}

/** Secondary text, such as a hint or the reason that a section is empty. */
export function PaneNote({ children }: { readonly children: ReactNode }) {
  return <p className={styles["note"]}>{children}</p>;
}
