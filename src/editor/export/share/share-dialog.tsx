import { File, FileText, Image, Link, type LucideIcon, Presentation, Workflow } from "lucide-react";
import { Tabs } from "radix-ui";
import type { ComponentType, ReactNode } from "react";
import { AnalysisFailureBanner } from "#src/editor/shared/failed-analysis/analysis-failure-banner.tsx";
import { type ShareTabId, showShareDialog } from "#src/editor/ui-store/pane-slices.ts";
import { useAction, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { FileTab } from "./file-tab.tsx";
import { ImageTab } from "./image-tab.tsx";
import { LinkTab } from "./link-tab.tsx";
import { ProposalOptions } from "./proposal-options.tsx";
import { ReportTab } from "./report-tab.tsx";
import styles from "./share.module.css";
import { ToolsTab } from "./tools-tab.tsx";
import { useViewChoiceScope } from "./use-view-choice.tsx";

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
  useViewChoiceScope();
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
