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

const PresenceLayer = lazyComponent(
  async () => (await import("./presence-layer.tsx")).PresenceLayer,
  () => <FailedOverlay />,
);

export function PresenceLayerHost({ frame }: { readonly frame: HTMLElement | null }) {
  const collaboration = useUi(collaborationSlice);
  if (collaboration === null || frame === null) return null;
  return (
    <Suspense>
      <PresenceLayer presence={collaboration.presence} frame={frame} />
    </Suspense>
  );
}
