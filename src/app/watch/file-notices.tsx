import { type ReactElement, useEffect, useState } from "react";
import { addDesign } from "#src/app/services.ts";
import type { Design } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { fileStatusSlice } from "#src/editor/ui-store/file-status.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { updateLink } from "./file-links.ts";
import { followBrowserOnly } from "./follow-browser-only.ts";
import { followFile } from "./follow-file.ts";

const copySuffix = " (conflicted copy)";

/** Syncs the design with its file while it's mounted, and shows errors and conflicts. */
export function FileNotices({ fileId }: { readonly fileId: string }): ReactElement {
  const session = useSessionCommands();
  const status = useUi(fileStatusSlice);
  const [copy, setCopy] = useState<{ id: string; name: string } | null>(null);
  useEffect(() => {
    async function saveCopy(design: Design): Promise<void> {
      const name = design.name.slice(0, limits.labelLength - copySuffix.length) + copySuffix;
      setCopy({ id: await addDesign({ ...design, name }), name });
    }
    const controller = new AbortController();
    followFile(session, { saveCopy, signal: controller.signal });
    followBrowserOnly(session, controller.signal);
    return () => controller.abort();
  }, [session]);
  const stopButton = (
    <Button size="small" onClick={() => updateLink(fileId, { token: null })}>
      Stop watching
    </Button>
  );
  return (
    <>
      {status?.problem && (
        <Banner tone="near" title={status.label} actions={stopButton}>
          {status.problem} For now, edits stay in this browser.
        </Banner>
      )}
      {copy && (
        <Banner
          tone="near"
          title="Conflict"
          actions={<a href={`#/design/${copy.id}`}>Open your version</a>}
          onDismiss={() => setCopy(null)}
        >
          The file changed too, so your version is now "{copy.name}" in All designs.
        </Banner>
      )}
    </>
  );
}
