import type { ReactNode } from "react";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { findClient, promptForRateSlice } from "./journey-actions.ts";

/** The next step for a design without traffic. It adds a client if there is none, and prompts for the request rate. */
export function AddTrafficButton(): ReactNode {
  const prompt = useUi(promptForRateSlice);
  const hasClient = useSession(({ design }) => findClient(design) !== null);
  if (useIsReadOnly() || prompt === null) return null;
  return (
    <Button variant="primary" onClick={prompt}>
      {hasClient ? "Set request rate" : "Add client"}
    </Button>
  );
}
