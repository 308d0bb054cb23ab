import type { ReactElement } from "react";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { type Template, templates } from "#src/io/templates/templates.ts";
import { BlankCanvasThumbnail } from "./blank-canvas-thumbnail.tsx";
import styles from "./designs.module.css";
import { TemplateThumbnail } from "./thumbnail.tsx";

/** Two familiar products, and the most common web, service, database, and streaming architectures. */
const featuredIds = [
  "url-shortener",
  "chat",
  "three-tier-vpc",
  "microservices-platform",
  "primary-replicas",
  "kafka-pipeline",
];
const featured = templates.filter(({ id }) => featuredIds.includes(id));

interface StartingPointsProps {
  readonly onAdd: (design: Design) => void;
  readonly onOpenTemplate: (template: Template) => void;
}

export function StartingPoints({ onAdd, onOpenTemplate }: StartingPointsProps): ReactElement {
  return (
    <ul className={styles["grid"]}>
      <li className={styles["card"]}>
        <button type="button" className={styles["open"]} onClick={() => onAdd(emptyDesign())}>
          <BlankCanvasThumbnail />
          <span className={styles["template"]}>
            <strong>Blank canvas</strong>
            <span>Draw a new design</span>
          </span>
        </button>
      </li>
      {featured.map((template) => (
        <li key={template.id} className={styles["card"]}>
          <button type="button" className={styles["open"]} onClick={() => onOpenTemplate(template)}>
            <TemplateThumbnail template={template} />
            <span className={styles["template"]}>
              <strong>{template.title}</strong>
              <span>{template.tags.join(", ")}</span>
            </span>
          </button>
        </li>
      ))}
      <li className={styles["card"]}>
        <a className={styles["more"]} href="#/templates">
          All {templates.length} templates
        </a>
      </li>
    </ul>
  );
}
