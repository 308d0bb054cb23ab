import { useEffect, useState } from "react";
import { useStore } from "zustand";
import { setMetadata } from "#src/core/design/commands/design-commands.ts";
import type { DesignMetadata } from "#src/core/design/design-metadata.ts";
import { ReportOptions } from "#src/editor/shared/report-options.tsx";
import { RiskDisclosure } from "#src/editor/shared/risks/risk-disclosure.tsx";
import { preferences } from "#src/editor/ui-store/preferences.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { copySummary } from "../copy-exports.ts";
import { downloadHtmlReport, downloadMarkdownReport, printReport } from "../export-report.ts";
import { describeReportStatus, startReportAnalyses } from "../report-context.ts";
import { requireReport } from "../require-report.ts";
import { describeEmbedding, EmbedSwitch, useIncludes } from "./extra-switch.tsx";
import { DiagramPreview } from "./previews.tsx";
import styles from "./share.module.css";
import { ShareButtons } from "./share-buttons.tsx";

interface AboutField {
  readonly name: keyof DesignMetadata;
  readonly label: string;
  readonly placeholder: string;
  /** The separator, if the field is a list. */
  readonly separator?: ", " | "\n";
}

const fields: readonly AboutField[] = [
  { name: "status", label: "Status", placeholder: "Draft, in review, accepted" },
  { name: "authors", label: "Authors", placeholder: "Comma-separated", separator: ", " },
  { name: "reviewers", label: "Reviewers", placeholder: "Comma-separated", separator: ", " },
  { name: "summary", label: "Summary", placeholder: "The design's purpose, in a few sentences" },
  { name: "goals", label: "Goals", placeholder: "One per line", separator: "\n" },
  { name: "nonGoals", label: "Non-goals", placeholder: "One per line", separator: "\n" },
  { name: "openQuestions", label: "Open questions", placeholder: "One per line", separator: "\n" },
];

export function ReportTab() {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  // Snapshot the design so that the diagram doesn't rerender on every keystroke. This tab's fields don't affect the
  // diagram.
  const [design] = useState(session.getDesign());
  const [stored] = useState(session.getStored());
  const embedsDesign = useIncludes("design");
  const about = useSession((state) => state.design.about);
  const blocker = useSession(requireReport);
  const isFull = useStore(preferences, ({ report }) => report.isFull);
  const statusNote = useSession((state) => describeReportStatus(state, isFull));
  useEffect(() => startReportAnalyses(session, isFull), [session, isFull]);
  return (
    <>
      <DiagramPreview design={design} stored={stored} withVerdict />
      <RiskDisclosure title="Status, authors, and goals">
        <div className={styles["about"]}>
          {fields.map(({ name, separator, ...labels }) => (
            <TextField
              key={name}
              {...labels}
              multiline={name === "summary" || separator === "\n"}
              disabled={isReadOnly}
              value={[about?.[name] ?? []].flat().join(separator)}
              onCommit={(text) =>
                session.run(`Edit ${labels.label.toLowerCase()}`, setMetadata, {
                  [name]:
                    separator === undefined
                      ? text
                      : text.split(separator.charAt(0)).flatMap((entry) => entry.trim() || []),
                })
              }
            />
          ))}
        </div>
      </RiskDisclosure>
      <ReportOptions hasFullReport />
      <div className={styles["options"]}>
        <EmbedSwitch />
        {embedsDesign && <p className={styles["included"]}>{describeEmbedding("The HTML file")}</p>}
      </div>
      <ShareButtons
        note={blocker ?? statusNote}
        disabled={blocker !== null}
        handlers={{
          "Copy summary": () => copySummary(session),
          Markdown: () => downloadMarkdownReport(session),
          "Print or save as PDF": () => printReport(session),
          "Download HTML": () => downloadHtmlReport(session),
        }}
      />
    </>
  );
}
