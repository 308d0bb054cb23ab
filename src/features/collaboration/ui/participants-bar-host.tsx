import { Suspense } from "react";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { collaborationSlice } from "./collaboration-slice.ts";

const ParticipantsBar = lazyComponent(
  async () => (await import("./participants-bar.tsx")).ParticipantsBar,
  () => <FailedOverlay />,
);

export function ParticipantsBarHost() {
  const collaboration = useUi(collaborationSlice);
  return <Suspense>{collaboration !== null && <ParticipantsBar collaboration={collaboration} />}</Suspense>;
}
