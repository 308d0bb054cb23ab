import { useEffect, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { hasWording, type Wording } from "#src/core/design/proposals/wording.ts";
import { missingWordingMessage } from "#src/editor/shared/download-design-file.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { onResolved } from "#src/editor/widgets/schedule.ts";

interface WordingState {
  readonly wording?: Wording;
  readonly isPending?: boolean;
  readonly problem?: string;
}

/** Gets the wording to share a design with from the text worker. */
export function useWording(design: Design): WordingState {
  const session = useSessionCommands();
  const [result, setResult] = useState<WordingState & { readonly design: Design }>();
  useEffect(() => {
    const request = session.currentWording(design).then(
      (wording) => ({ design, wording }),
      () => ({ design, problem: missingWordingMessage }),
    );
    return onResolved(request, setResult);
  }, [session, design]);
  return result?.design === design ? result : { isPending: hasWording(design) };
}
