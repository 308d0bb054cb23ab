import { FileCode2, FilePlus2 } from "lucide-react";
import { useId } from "react";
import { useStore } from "zustand";
import { catalog } from "#library/catalog.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { describeUnread } from "#src/analysis/metrics/text/describe-unread.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { designName } from "#src/core/design/names.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { useLogoUrl } from "#src/editor/shared/components/use-logo.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import type { ImportPreview } from "#src/io/import/import-preview.ts";
import styles from "./import-dialog.module.css";
import type { ImportDraft } from "./import-draft.ts";
import type { SourceSummary } from "./import-engine.ts";
import { fileNameOf } from "./import-text.ts";
import { PreviewDiagram } from "./preview-diagram.tsx";
import { PreviewLists } from "./preview-lists.tsx";
import { PreviewQuestions } from "./preview-questions.tsx";
import { TrafficForm } from "./traffic-form.tsx";

/** The design that's open behind the dialog. `refusal` explains why the import can't update it. */
export type UpdateOffer = { readonly design: Design; readonly isShared: boolean } | { readonly refusal: string };

interface ImportDialogProps {
  readonly draft: ImportDraft;
  readonly offer: UpdateOffer | null;
  readonly onChooseFiles: () => void;
  readonly onConfirm: () => void;
  readonly onCancel: () => void;
}

/** Solving the answers for a larger design would delay the import, so the editor asks instead. */
const maxQuestionNodes = 100;

const targets = labeledOptions({ update: "Update this design", "new": "New design" });

export function ImportDialog({ draft, offer, onChooseFiles, onConfirm, onCancel }: ImportDialogProps) {
  const { summary, choices, given, isUpdate, built, isBusy, error, notice } = useStore(draft.store);
  const scope = useId();
  if (built === null) return null;
  const { design } = built;
  const unread = describeUnread(design);
  // An answer replaces the row about the guessed entry.
  const hasEntry = given.some(({ question }) => question.id.startsWith("entry:"));
  const preview = { ...built.preview, guessed: built.preview.guessed.filter(({ id }) => !hasEntry || id !== "client") };
  const { collapseOffer } = preview;
  const { paths, pages, folderName } = summary;
  const keepsTraffic = isUpdate && offer !== null && "design" in offer && hasTraffic(offer.design);
  const hasQuestions =
    hasTraffic(design) && !keepsTraffic && !preview.isMeasured && design.nodes.size <= maxQuestionNodes;
  const otherFiles = paths.length > 1 ? ` and ${formatQuantity(paths.length - 1, "more file")}` : "";
  const onlyPage = pages?.names.length === 1 ? ` (${pages.names[0]})` : "";
  return (
    <Dialog
      open
      onClose={onCancel}
      className={styles["dialog"]}
      icon={<FormatIcon folder={summary.formats[0]?.folder ?? ""} />}
      title={folderName ? `Import ${folderName}${onlyPage}` : `Import ${fileNameOf(paths[0] ?? "")}${otherFiles}`}
      description={describeImport(summary, preview)}
      actions={
        pages !== undefined &&
        pages.names.length > 1 && (
          <div className={styles["pages"]}>
            <SelectField
              label="Page"
              value={String(pages.selected)}
              options={pages.names.map((label, index) => ({ value: String(index), label }))}
              onChange={(index) => draft.selectPage(Number(index))}
            />
          </div>
        )
      }
      footer={
        <FieldScope value={scope}>
          <TrafficForm
            traffic={preview.isMeasured ? "measured" : keepsTraffic ? "kept" : "unknown"}
            choices={choices}
            built={built}
            onChange={draft.setAmount}
            onSubmit={onConfirm}
          >
            <Button onClick={onCancel}>Cancel</Button>
            <Button type="submit" variant="primary" aria-disabled={error !== null}>
              {isUpdate ? "Update design" : `Import ${formatQuantity(preview.componentCount, "component")}`}
            </Button>
          </TrafficForm>
        </FieldScope>
      }
    >
      <div className={styles["main"]} aria-busy={isBusy}>
        <div className={styles["progress"]}>
          {isBusy && <ProgressBar label="Updating the preview" value={null} delayMs={400} />}
        </div>
        <PreviewDiagram
          engine={draft.engine}
          design={design}
          label={`Diagram of ${formatQuantity(preview.componentCount, "component")} and ${formatQuantity(design.edges.size, "connection")}`}
        />
        <p className={styles["merge"]}>
          <FilePlus2 size={14} />
          <span>
            Drop or{" "}
            <button type="button" onClick={onChooseFiles}>
              choose more files
            </button>{" "}
            to merge them{mergeExamples[summary.formats[0]?.folder ?? ""]}
          </span>
        </p>
      </div>
      <div className={styles["side"]}>
        {error !== null && <Banner tone="over">{error}</Banner>}
        {unread !== null && (
          <Banner tone="near" title={unread.title}>
            {unread.detail}
          </Banner>
        )}
        {notice !== null && <Banner tone="near">{notice}</Banner>}
        {offer !== null && (
          <div className={styles["target"]}>
            {"design" in offer && (
              <SegmentedControl
                label="Import into"
                value={isUpdate ? "update" : "new"}
                options={targets}
                onChange={(target) => draft.setUpdate(target === "update")}
              />
            )}
            <p>{describeTarget(offer, isUpdate)}</p>
          </div>
        )}
        {collapseOffer !== undefined && (
          <div className={styles["target"]}>
            <SwitchField
              label={collapseOffer.title}
              hint={collapseOffer.reason}
              checked={(choices.answers?.[collapseOffer.id] ?? collapseOffer.isOn) === true}
              onChange={(isOn) => draft.answer(collapseOffer.id, isOn)}
            />
          </div>
        )}
        {hasQuestions && <PreviewQuestions key={pages?.selected} draft={draft} design={design} />}
        <PreviewLists
          built={{ design, preview }}
          answers={choices.answers}
          mainPath={paths[0]}
          onAnswer={draft.answer}
        />
      </div>
    </Dialog>
  );
}

const mergeExamples: Readonly<Record<string, string>> = {
  compose: ": Compose overrides, .env, or includes",
  kubernetes: ": other manifests or ConfigMaps",
  traces: ". More traces give better estimates.",
};

function describeImport({ formats }: SourceSummary, preview: ImportPreview): string {
  const { found, guessed } = preview;
  const skipped = preview.skipped.length + preview.skippedLimits.length;
  const counts = [
    `${formatQuantity(found.filter(({ isGuess }) => !isGuess).length, "component")} found`,
    guessed.length > 0 && formatQuantity(guessed.length, "guess", "guesses"),
    skipped > 0 && `${formatCount(skipped)} skipped`,
  ];
  return `${formatNameList(formats.map(({ title }) => title))}: ${joinNonEmpty(counts, ", ")}. Nothing is saved until you import.`;
}

function describeTarget(offer: UpdateOffer, isUpdate: boolean): string {
  if ("refusal" in offer) return `${offer.refusal}, so this import creates a new design.`;
  if (!isUpdate) return `“${designName(offer.design)}” doesn't change.`;
  return `Applies the changes below to “${designName(offer.design)}”${offer.isShared ? " for everyone in the room" : ""}.`;
}

const logoNodes: ReadonlyMap<string, DesignNode> = new Map([
  ["compose", { id: "format", kind: "service", name: "Docker" }],
  ["kubernetes", { id: "format", kind: "service", name: "Kubernetes" }],
]);

function FormatIcon({ folder }: { readonly folder: string }) {
  const url = useLogoUrl(logoNodes.get(folder), catalog.get("service"));
  return (
    <span className={styles["icon"]}>
      {url === null ? <FileCode2 size={22} /> : <img src={url} alt="" width={27} height={27} />}
    </span>
  );
}
