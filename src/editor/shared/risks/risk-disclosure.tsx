import { ChevronRight } from "lucide-react";
import { type ReactNode, useState } from "react";
import styles from "./risk-disclosure.module.css";

/** Secondary content that starts collapsed. It mounts only while it's expanded. */
export function RiskDisclosure({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [isExpanded, setExpanded] = useState(false);
  return (
    <div className={styles["disclosure"]}>
      <button type="button" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
        <ChevronRight size={13} />
        {title}
      </button>
      {isExpanded ? children : null}
    </div>
  );
}
