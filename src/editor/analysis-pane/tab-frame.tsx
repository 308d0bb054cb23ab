import type { ReactNode } from "react";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import styles from "./tabs.module.css";

interface TabFrameProps {
  /** One sentence without a final period. */
  readonly title: string;
  readonly detail?: ReactNode;
  readonly isWarning?: boolean;
  readonly children: ReactNode;
}

/** Lays out a tab's main page as a headline above its sections. */
export function TabFrame({ title, detail, isWarning = false, children }: TabFrameProps) {
  return (
    <div className={styles["place"]}>
      <header className={styles["answer"]} data-warning={isWarning}>
        <h2>{isolateRtl(title)}</h2>
        {detail === undefined ? null : <div>{detail}</div>}
      </header>
      {children}
    </div>
  );
}
