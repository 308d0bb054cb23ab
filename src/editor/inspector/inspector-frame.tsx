import { ChevronLeft } from "lucide-react";
import type { ComponentProps, JSX, ReactNode } from "react";
import { selectedOffer } from "#src/editor/shared/components/database-offer.ts";
import { closeSettings } from "#src/editor/shared/show-settings.ts";
import { useAction, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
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
        <ActionButton id="what-if-it-fails" />
      </div>
      <div className={styles["content"]} tabIndex={-1}>
        <ActionButton id="add-to-database" variant="primary" className={styles["offer"]}>
          {offer}
        </ActionButton>
        {children}
      </div>
    </>
  );
}

/** Runs a command. It's hidden while the command is unavailable. */
export function ActionButton({
  id,
  children,
  ...props
}: ComponentProps<typeof Button> & { readonly id: string }): JSX.Element | null {
  const found = useAction(id);
  if (found === null || found.disabledReason !== null) return null;
  return (
    <Button size="small" {...props} onClick={found.action.run}>
      {children ?? found.action.name}
    </Button>
  );
}
