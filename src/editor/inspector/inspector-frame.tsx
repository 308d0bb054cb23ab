import { ChevronLeft } from "lucide-react";
import type { JSX, ReactNode } from "react";
import { ActionLabel } from "#src/editor/shared/action-label.tsx";
import { selectedOffer } from "#src/editor/shared/components/database-offer.ts";
import { closeSettings } from "#src/editor/shared/show-settings.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import styles from "./inspector-frame.module.css";

interface InspectorFrameProps {
  readonly tile?: ReactNode;
  readonly title: string;
  readonly subtitle: ReactNode;
  readonly children: ReactNode;
}

export function InspectorFrame({ tile, title, subtitle, children }: InspectorFrameProps): JSX.Element {
  const session = useSessionCommands();
  const offer = useSession((state) => selectedOffer(state)?.label);
  const close = (): void => {
    session.select([], []);
    closeSettings(session);
  };
  return (
    <>
      <div className={styles["header"]}>
        <IconButton label="Close inspector" size="small" icon={<ChevronLeft />} onClick={close} />
        {tile}
        <div className={styles["title"]}>
          <h2 title={title} dir="auto">
            {title}
          </h2>
          <p>{subtitle}</p>
        </div>
        <ActionLabel id="what-if-it-fails" variant="default" />
      </div>
      <div className={styles["content"]} tabIndex={-1}>
        <ActionLabel id="add-to-database" variant="primary" className={styles["offer"]}>
          {offer}
        </ActionLabel>
        {children}
      </div>
    </>
  );
}
