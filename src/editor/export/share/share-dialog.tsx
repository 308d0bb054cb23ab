import { File, FileText, Image, Link, type LucideIcon, Presentation, Workflow } from "lucide-react";
import { Tabs } from "radix-ui";
import { type ComponentType, type ReactNode, useEffect, useMemo, useState } from "react";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import { withDesignName } from "#src/core/design/names.ts";
import { capitalize } from "#src/core/util/format.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { loadLogos } from "#src/editor/shared/components/use-logo.ts";
import { AnalysisFailureBanner } from "#src/editor/shared/failed-analysis/analysis-failure-banner.tsx";
import { type ShareTabId, showShareDialog } from "#src/editor/ui-store/pane-slices.ts";
import {
  useAction,
  useDesign,
  useIsRedacted,
  useSession,
  useSessionCommands,
} from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { optionsOf } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { onResolved } from "#src/editor/widgets/schedule.ts";
import { type ExportInput, type Format, formats, type TableName, tableNames } from "#src/io/formats/formats.ts";
import { toFencedBlock } from "#src/io/formats/mermaid/write.ts";
import { describeExportError } from "../describe-export-error.ts";
import { shownDesignName } from "../shown-design-name.ts";
import { describeEmbedding, EmbedSwitch, useIncludes } from "./extra-switch.tsx";
import { FileTab, TextExport } from "./file-tab.tsx";
import { ImageTab } from "./image-tab.tsx";
import { LinkTab } from "./link-tab.tsx";
import { ProposalOptions } from "./proposal-options.tsx";
import { ReportTab } from "./report-tab.tsx";
import styles from "./share.module.css";
import { copyHandler, type ShareHandler } from "./share-buttons.tsx";
import { useFinishedReport, useUnfinishedNote } from "./use-finished-report.ts";
import { allViews, useViewChoice } from "./use-view-choice.tsx";

const tools = formats.map(({ extension, title }) => ({ value: extension, label: title }));
const tables = optionsOf(tableNames, capitalize);

const gitHubHandlers = (flowchart: string): Readonly<Record<string, ShareHandler>> => ({
  "Copy for GitHub": copyHandler(toFencedBlock(flowchart), "a Mermaid block for a README, an issue, or a pull request"),
});

async function writeWithNote(format: Format, input: ExportInput): Promise<{ text: string | null; note: string }> {
  const text = await format.write({ ...input, logos: await loadLogos(input.design) });
  if (text === null) return { text, note: `This format requires ${format.needs}.` };
  const losses = (await format.describeLosses?.(input)) ?? [];
  return { text, note: [`Not exported: ${format.loses}`, ...losses].join(" ") };
}

function ToolsTab() {
  const open = useDesign();
  const stored = useSession((state) => state.stored);
  const [chosen, viewField] = useViewChoice(allViews);
  const design = useMemo(() => withDesignName(open, stored), [open, stored]);
  const diagrams = useMemo(() => chosen.map(({ shown }) => diagramOf(design, shown?.view)), [design, chosen]);
  const report = useFinishedReport();
  const omitsAutoSizes = useIsRedacted();
  const isSketch = !useSession(shouldShowMetrics);
  const [extension, setExtension] = useState(formats[0].extension);
  const [table, setTable] = useState<TableName>("parts");
  const [output, setOutput] = useState({ text: null as string | null, extension, note: "" });
  const format = formats.find((candidate) => candidate.extension === extension) ?? formats[0];
  const unfinishedNote = useUnfinishedNote(!isSketch || extension === "csv");
  const embedDesign = useIncludes("design") && format.canEmbedDesign;
  const [firstPage = open, ...otherPages] = extension === "drawio" ? chosen : [];
  const name = shownDesignName(stored, { diagram: otherPages.length === 0 ? firstPage : open });
  useEffect(() => {
    // The last text can have more than the user now wants to share.
    setOutput({ text: null, extension: format.extension, note: unfinishedNote ?? "" });
    if (unfinishedNote !== null) return;
    const input = { design, diagrams, report, table, omitsAutoSizes, isSketch, embedDesign };
    const written = writeWithNote(format, input).catch((error: unknown) => ({
      text: null,
      note: describeExportError(error),
    }));
    return onResolved(written, (result) => setOutput({ ...result, extension: format.extension }));
  }, [format, design, diagrams, report, table, omitsAutoSizes, isSketch, embedDesign, unfinishedNote]);
  return (
    <>
      <div className={styles["options"]}>
        <SegmentedControl label="Tool" value={extension} options={tools} onChange={setExtension} />
        {extension === "drawio" && viewField}
        {extension === "csv" && <SegmentedControl label="Table" value={table} options={tables} onChange={setTable} />}
      </div>
      <p>{format.preserves}</p>
      {format.canEmbedDesign && (
        <div className={styles["options"]}>
          <EmbedSwitch />
          {embedDesign && <p className={styles["included"]}>{describeEmbedding("The file")}</p>}
        </div>
      )}
      <TextExport
        {...output}
        name={name}
        extraHandlers={output.extension === "mmd" ? gitHubHandlers(output.text ?? "") : {}}
      />
    </>
  );
}

export interface ShareTab {
  readonly id: ShareTabId;
  readonly title: string;
  readonly description: string;
  readonly Icon: LucideIcon;
  readonly Page: ComponentType;
}

interface ShareDialogProps {
  readonly initialTab: ShareTabId;
  /** Tabs from features, listed after the built-in ones. */
  readonly extraTabs: readonly ShareTab[];
}

const builtInTabs: readonly ShareTab[] = [
  { id: "link", title: "Link", description: "An interactive view of the design", Icon: Link, Page: LinkTab },
  {
    id: "picture",
    title: "Image",
    description: "A diagram for a chat or a slide",
    Icon: Image,
    Page: ImageTab,
  },
  { id: "report", title: "Report", description: "A few pages to forward", Icon: FileText, Page: ReportTab },
  { id: "file", title: "Design file", description: "Editable JSON or text syntax", Icon: File, Page: FileTab },
  {
    id: "tools",
    title: "Other tools",
    description: "Mermaid, draw.io, CSV, and more",
    Icon: Workflow,
    Page: ToolsTab,
  },
];

/** Shows one tab for each sharing format. */
export function ShareDialog({ initialTab, extraTabs }: ShareDialogProps) {
  const session = useSessionCommands();
  const tabs = [...builtInTabs, ...extraTabs];
  const proposalId = useSession((state) => state.proposalId);
  return (
    <Dialog open onClose={() => showShareDialog(session, null)} title="Share" width="full" actions={<PresentButton />}>
      <Tabs.Root className={styles["ways"]} orientation="vertical" defaultValue={initialTab}>
        <Tabs.List className={styles["list"]} aria-label="Sharing options">
          {tabs.map(({ id, title, description, Icon }) => (
            <Tabs.Trigger key={id} value={id} className={styles["way"]} data-autofocus={id === initialTab || undefined}>
              <Icon aria-hidden="true" />
              <strong>{title}</strong>
              <span>{description}</span>
            </Tabs.Trigger>
          ))}
        </Tabs.List>
        {tabs.map(({ id, Page }) => (
          <Tabs.Content key={id} value={id} className={styles["page"]} tabIndex={-1}>
            <AnalysisFailureBanner />
            <ProposalOptions tab={id} />
            <Page key={proposalId} />
          </Tabs.Content>
        ))}
      </Tabs.Root>
    </Dialog>
  );
}

function PresentButton(): ReactNode {
  const session = useSessionCommands();
  const present = useAction("present");
  function start(): void {
    showShareDialog(session, null);
    present?.action.run();
  }
  return (
    <Button
      icon={<Presentation />}
      disabled={present?.disabledReason !== null}
      aria-keyshortcuts="Alt+Z"
      onClick={start}
    >
      Present
    </Button>
  );
}
