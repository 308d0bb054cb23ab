import { Download } from "lucide-react";
import type { Design } from "#src/core/design/document.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { mainImportFormats } from "#src/editor/shared/import-request.ts";
import { startFromTemplate } from "#src/editor/shared/template-design.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { templates } from "#src/io/templates/templates.ts";
import { FailureDrillSection } from "./failure-drill-section.tsx";
import styles from "./new-design-panel.module.css";
import { QuickAddField } from "./quick-add-field.tsx";
import { TemplateThumbnail } from "./thumbnail.tsx";

interface NewDesignPanelProps {
  readonly onAdd: (design: Design) => void;
  readonly onStartDrill: (design: Design) => void;
  readonly onOpenFile: () => void;
  readonly onProblem: (message: string) => void;
  readonly onShowTemplates: () => void;
}

/** One template from each of the first four groups, to show the variety. */
const featuredTemplates = [...keyBy(templates.toReversed(), (template) => template.group).values()]
  .toReversed()
  .slice(0, 4);

/** Offers quick add, templates, and file import next to the design list. */
export function NewDesignPanel({ onAdd, onStartDrill, onOpenFile, onProblem, onShowTemplates }: NewDesignPanelProps) {
  return (
    <aside className={styles["starting"]} aria-label="Create a design">
      <QuickAddField onAdd={onAdd} />
      <section>
        <div className={styles["heading"]}>
          <h2>Start from a template</h2>
          <Button variant="quiet" size="small" onClick={onShowTemplates}>
            View all {templates.length}
          </Button>
        </div>
        {featuredTemplates.map((template) => (
          <button
            key={template.id}
            type="button"
            className={styles["template"]}
            aria-label={`Start from ${template.title}`}
            onClick={() => void startFromTemplate(template, onAdd, onProblem)}
          >
            <TemplateThumbnail template={template} />
            <span>
              <strong>{template.title}</strong>
              <span>{template.tags.join(", ")}</span>
            </span>
          </button>
        ))}
      </section>
      <FailureDrillSection onStartDrill={onStartDrill} onProblem={onProblem} />
      <button type="button" className={styles["drop"]} onClick={onOpenFile}>
        <Download />
        <strong>Drop a file or folder anywhere</strong>
        <span>Import {mainImportFormats}, or a Plimsoll file</span>
      </button>
    </aside>
  );
}
