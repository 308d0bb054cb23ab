import type { ReactNode } from "react";
import styles from "./inspector-pane.module.css";

interface InspectorHeaderProps {
  readonly icon: ReactNode;
  readonly name: string;
  /** The item's type, such as "Search index". */
  readonly kind: string;
}

export function InspectorHeader({ icon, name, kind }: InspectorHeaderProps) {
  return (
    <header className={styles["head"]} data-line="name">
      <span className={styles["tile"]}>{icon}</span>
      <div>
        <h2 title={name}>{name}</h2>
        <p>{kind}</p>
      </div>
    </header>
  );
}

interface InspectorSummaryProps extends InspectorHeaderProps {
  /** Up to four metrics, each with a label below it. */
  readonly metrics: readonly { readonly label: string; readonly value: ReactNode }[];
  /** Two rows, each with a label and a control. */
  readonly rows: readonly { readonly title: string; readonly control: ReactNode }[];
  readonly links: ReactNode;
}

/** The summary at the top of the inspector. Its rows stay at the same positions for every selection. */
export function InspectorSummary({ icon, name, kind, metrics, rows, links }: InspectorSummaryProps) {
  return (
    <>
      <InspectorHeader icon={icon} name={name} kind={kind} />
      <div className={styles["top"]}>
        <dl className={styles["figures"]} data-line="figures">
          {metrics.map(({ label, value }) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
        {rows.map(({ title, control }, index) => (
          <div key={title} className={styles["row"]} data-line={`row ${index + 1}`}>
            <span>{title}</span>
            {control}
          </div>
        ))}
        <nav className={styles["ways"]} data-line="ways" aria-label={`More about ${name}`}>
          {links}
        </nav>
      </div>
    </>
  );
}
