import { useState } from "react";
import { useStore } from "zustand";
import { limits } from "#src/core/design/limits.ts";
import { errorMessageOf, valueOrNull } from "#src/core/util/result.ts";
import { loadLogos } from "#src/editor/shared/components/use-logo.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { downloadDesignFile } from "#src/editor/shared/download-design-file.ts";
import { showPrintPage } from "#src/editor/shared/print-preview.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { candidate, type Recording, removePrivateEvents } from "#src/features/interview/model/recording/recording.ts";
import { createReplay, lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { isPrivate } from "#src/features/interview/model/round/events.ts";
import { withoutReplacedEvents } from "#src/features/interview/model/rubric/without-replaced-events.ts";
import type { ReportDocument } from "#src/io/report/document.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { candidateName } from "../describe-interview.ts";
import { useReview } from "../interview-context.ts";
import { downloadRecording, exportTitle } from "../unsaved-banner.tsx";
import styles from "./review.module.css";

const reportExporters: Readonly<Record<string, (report: ReportDocument, title: string) => unknown>> = {
  async HTML(report, title) {
    const { writeHtml } = await import("#src/io/report/write-html.ts");
    download(fileName(title, "html"), await writeHtml(report), "text/html");
  },
  Markdown: (report, title) => download(fileName(title, "md"), writeMarkdown(report), "text/markdown"),
  "Print or PDF": (report) => showPrintPage(report),
};

export function ExportDialog({ onClose }: { readonly onClose: () => void }) {
  const session = useSessionCommands();
  const review = useReview();
  const { recording, analysis, failure, hidesRatings } = useStore(review.store);
  const [name, setName] = useState(candidateName(recording));
  const [includesPrivate, setIncludesPrivate] = useState(false);
  const [embedDesign, setEmbedDesign] = useState(false);
  const [isExporting, setExporting] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  const people = recording.people.map((person) =>
    person.id === candidate ? { ...person, name: name.trim() } : person,
  );
  const events = withoutReplacedEvents((includesPrivate ? recording : removePrivateEvents(recording)).events);
  const shownEvents = events.filter((event) => !hidesRatings || event.type !== "checked" || event.by === candidate);
  const exported: Recording = { ...recording, events: shownEvents, people };
  const title = exportTitle(exported);
  const reference = recording.question.reference === undefined ? "" : "the reference, ";
  const isAnalyzed = analysis?.progress === 1;

  async function exportReport(exporter: (typeof reportExporters)[string]): Promise<void> {
    if (analysis === null || isExporting) return;
    setExporting(true);
    try {
      const compared = await review.compareWithReference();
      const comparison = valueOrNull(compared);
      const designAt = createReplay(exported);
      const designs = exported.events.map(({ atMs }) => designAt(atMs));
      const logos = await loadLogos(exported.start, ...designs, ...(comparison ? [comparison.reference] : []));
      const report = await review.engine.call("report", {
        recording: exported,
        analysis,
        comparison,
        logos,
        hidesRatings,
        embedDesign,
      });
      if (!report.ok) throw new Error(report.problem);
      await exporter(report.value, title);
    } catch (error) {
      setProblem(`Couldn't create the report: ${errorMessageOf(error)}.`);
    }
    setExporting(false);
  }

  return (
    <Dialog open title="Export" onClose={onClose}>
      <div className={styles["sheet"]}>
        <TextField label="Candidate name" value={name} maxLength={limits.labelLength} onCommit={setName} />
        {recording.events.some(isPrivate) && (
          <SwitchField
            label="Include private notes"
            hint="For other interviewers. Turn this off if you're sending the file to the candidate."
            checked={includesPrivate}
            onChange={setIncludesPrivate}
          />
        )}
        <section>
          <h3>Recording</h3>
          <p>Includes every edit. Open it in Plimsoll to replay the interview, add notes, and rate answers.</p>
          <Button variant="primary" onClick={() => downloadRecording(exported)}>
            Download recording
          </Button>
        </section>
        <section>
          <h3>Report</h3>
          <p role="status">
            {isExporting
              ? "Rendering diagrams…"
              : isAnalyzed
                ? `Includes the results, next steps, ${reference}the conversation, and the design after each phase.`
                : (failure ?? "Evaluating the design…")}
          </p>
          <SwitchField label="Include editable design" checked={embedDesign} onChange={setEmbedDesign} />
          {Object.entries(reportExporters).map(([label, exporter]) => (
            <Button key={label} disabled={!isAnalyzed} onClick={() => void exportReport(exporter)}>
              {label}
            </Button>
          ))}
        </section>
        <section>
          <h3>Final design</h3>
          <p>A regular design file, without the interview history.</p>
          <Button onClick={() => void downloadDesignFile(session, lastDesign(recording), title)}>
            Download design
          </Button>
        </section>
        {problem !== null && <Banner tone="over">{problem}</Banner>}
      </div>
    </Dialog>
  );
}
