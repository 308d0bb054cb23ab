import { X } from "lucide-react";
import type { ReactNode } from "react";
import { catalog } from "#library/catalog.ts";
import type { Category } from "#src/core/component-api/kind.ts";
import type { Design } from "#src/core/design/document.ts";
import { severityTitles } from "#src/core/findings/format-findings.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { severities } from "#src/core/results/finding.ts";
import { categories, categoryTitles } from "#src/editor/shared/category-titles.ts";
import styles from "./finding-filters.module.css";
import { SeverityIcon } from "./severity-icon.tsx";

/** The selected filters. An empty set doesn't filter anything out. */
export interface FindingFilter {
  readonly severities: ReadonlySet<Risk["severity"]>;
  readonly categories: ReadonlySet<Category>;
}

export const emptyFindingFilter: FindingFilter = { severities: new Set(), categories: new Set() };

/** Returns the palette category of the finding's first component, or null if it has none. */
function categoryOf(design: Design, { nodes }: Risk): Category | null {
  return catalog.get(design.nodes.get(nodes[0] ?? "")?.kind ?? "")?.category ?? null;
}

export function matchesFindingFilter(design: Design, filter: FindingFilter, risk: Risk): boolean {
  const category = categoryOf(design, risk);
  return (
    (filter.severities.size === 0 || filter.severities.has(risk.severity)) &&
    (filter.categories.size === 0 || (category !== null && filter.categories.has(category)))
  );
}

interface FindingFiltersProps {
  readonly design: Design;
  readonly risks: readonly Risk[];
  readonly filter: FindingFilter;
  readonly onChange: (filter: FindingFilter) => void;
  /** The component filter, which is set from the canvas. */
  readonly nodeFilter: { readonly name: string; readonly onClear: () => void } | null;
}

/** Shows filter chips for severity and component category, each with its count of findings. */
export function FindingFilters({ design, risks, filter, onChange, nodeFilter }: FindingFiltersProps) {
  const bySeverity = severities.map((id) => ({ id, count: risks.filter(({ severity }) => severity === id).length }));
  const riskCategories = risks.map((risk) => categoryOf(design, risk));
  const byCategory = categories
    .map((id) => ({ id, count: riskCategories.filter((category) => category === id).length }))
    .filter(({ count }) => count > 0);
  return (
    <div className={styles["filters"]}>
      {nodeFilter === null ? null : (
        <button type="button" className={styles["chip"]} aria-pressed="true" onClick={nodeFilter.onClear}>
          Only {nodeFilter.name}
          <X size={12} aria-hidden="true" />
        </button>
      )}
      <Chips label="Severity" isShown={bySeverity.filter(({ count }) => count > 0).length > 1}>
        {bySeverity.map(({ id, count }) =>
          count === 0 ? null : (
            <Chip
              key={id}
              isPressed={filter.severities.has(id)}
              count={count}
              onClick={() => onChange({ ...filter, severities: toggled(filter.severities, id) })}
            >
              <SeverityIcon severity={id} hasLabel />
              {severityTitles[id]}
            </Chip>
          ),
        )}
      </Chips>
      <Chips label="Component category" isShown={byCategory.length > 1}>
        {byCategory.map(({ id, count }) => (
          <Chip
            key={id}
            isPressed={filter.categories.has(id)}
            count={count}
            onClick={() => onChange({ ...filter, categories: toggled(filter.categories, id) })}
          >
            {id === "zones" ? "Locations" : categoryTitles[id]}
          </Chip>
        ))}
      </Chips>
    </div>
  );
}

function Chips({ label, isShown, children }: { label: string; isShown: boolean; children: ReactNode }) {
  if (!isShown) return null;
  return (
    <fieldset className={styles["chips"]} aria-label={label}>
      {children}
    </fieldset>
  );
}

interface ChipProps {
  readonly isPressed: boolean;
  readonly count: number;
  readonly onClick: () => void;
  readonly children: ReactNode;
}

function Chip({ isPressed, count, onClick, children }: ChipProps) {
  return (
    <button type="button" className={styles["chip"]} aria-pressed={isPressed} onClick={onClick}>
      {children}
      <span className={styles["count"]}>{count}</span>
    </button>
  );
}

function toggled<Item>(items: ReadonlySet<Item>, item: Item): ReadonlySet<Item> {
  const next = new Set(items);
  if (!next.delete(item)) next.add(item);
  return next;
}
