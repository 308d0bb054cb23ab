import { ChevronLeft } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import styles from "./pane-page-header.module.css";

interface PanePageHeaderProps {
  readonly title: string;
  readonly onBack: () => void;
  readonly aside?: ReactNode;
}

/** Takes the place of the tabs on a page that fills the pane. */
export function PanePageHeader({ title, onBack, aside }: PanePageHeaderProps): ReactElement {
  return (
    <header className={styles["header"]}>
      <IconButton label="Back" size="small" icon={<ChevronLeft />} onClick={onBack} />
      <h2>{title}</h2>
      {aside}
    </header>
  );
}
