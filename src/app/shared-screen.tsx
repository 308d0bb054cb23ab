import { useEffect, useMemo, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { MobileTabBar } from "#src/editor/analysis-pane/mobile-tab-bar.tsx";
import { MetricTiles } from "#src/editor/analysis-pane/overview/metric-tiles.tsx";
import { FitButton } from "#src/editor/canvas/canvas-controls.tsx";
import { exportActions } from "#src/editor/export/export-actions.ts";
import { createActionRegistry, sessionActions } from "#src/editor/session/actions.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { EditorProvider } from "#src/editor/shared/editor-provider.tsx";
import { smallTouchScreenQuery } from "#src/editor/shared/pane-layout.ts";
import { type OpenEditor, useAction, useSession } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { isSketchLink, linkedLoad, linkedProposalId, linkedView, unpackDesign } from "#src/io/share-link/link.ts";
import styles from "./application.module.css";
import { Editor } from "./editor-screen.tsx";
import { type EditorSlots, editorSlots } from "./editor-slots.tsx";
import { ReadOnlyPane } from "./read-only-pane.tsx";
import { openAsNew } from "./services.ts";
import { openMirrorSession } from "./sessions.ts";
import { StatusScreen } from "./status-screen.tsx";

const slots: EditorSlots = {
  ...editorSlots,
  palette: null,
  tools: null,
  touchBar: null,
  quickAdd: null,
  pane: <ReadOnlyPane when="after you save a copy" />,
  bar: <SaveCopyBanner />,
};

const fitButton = (
  <div className={styles["fit"]} data-floating>
    <FitButton />
  </div>
);

/** On a phone, the analysis pane starts closed, so its four tiles go next to the diagram. */
const touchSlots: EditorSlots = {
  ...slots,
  bar: null,
  tools: <SaveCopyButton />,
  summary: <MetricTiles />,
  touchBar: (
    <>
      {fitButton}
      <MobileTabBar />
    </>
  ),
};

/** Without analysis, the diagram has the whole screen. */
const sketchSlots: EditorSlots = { ...slots, loadSlider: null };
const touchSketchSlots: EditorSlots = { ...touchSlots, loadSlider: null, summary: null, touchBar: fitButton };

/** Shows the design in a share link. Nothing is stored unless the user saves a copy. */
export function SharedScreen({ data }: { readonly data: string }) {
  const read = useMemo(() => unpackDesign(data, kindDirectory), [data]);
  if (read.ok) return <SharedDesign design={read.value} data={data} />;
  return <StatusScreen title="Can't open this link">{read.problem}</StatusScreen>;
}

function SharedDesign({ design, data }: { readonly design: Design; readonly data: string }) {
  const [editor, setEditor] = useState<OpenEditor | null>(null);
  useEffect(() => {
    const { session, close } = openMirrorSession("shared", design, "Opened from a link");
    session.openProposal(linkedProposalId(data, design));
    session.openView(linkedView(data, session.getDesign()));
    session.setLoad(linkedLoad(data));
    if (isSketchLink(data, session.getDesign())) session.setMetricsVisibility("hidden");
    const actions = createActionRegistry([
      ...sessionActions(session),

      ...exportActions(session),
      {
        id: "save",
        name: "Save a copy",
        group: "design",
        shortcuts: ["Ctrl+S"],
        run: () => void openAsNew(session.getStored()),
      },
    ]);
    setEditor({ session, actions });
    return close;
  }, [design, data]);
  return editor === null ? null : (
    <EditorProvider editor={editor}>
      <Viewer />
    </EditorProvider>
  );
}

function Viewer() {
  const isSmallTouchScreen = useMedia(smallTouchScreenQuery);
  const hasMetrics = useSession(shouldShowMetrics);
  if (isSmallTouchScreen) return <Editor slots={hasMetrics ? touchSlots : touchSketchSlots} />;
  return <Editor slots={hasMetrics ? slots : sketchSlots} />;
}

function SaveCopyButton() {
  const save = useAction("save");
  return (
    <Button size="small" variant="primary" onClick={save?.action.run}>
      Save a copy
    </Button>
  );
}

function SaveCopyBanner() {
  const download = useAction("export-file");
  return (
    <Banner
      isInline
      actions={
        <>
          <SaveCopyButton />
          <Button size="small" onClick={download?.action.run}>
            Download
          </Button>
        </>
      }
    >
      Save a copy to keep this design.
    </Banner>
  );
}
