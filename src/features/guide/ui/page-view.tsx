import { useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatPercent, formatRate, formatUtilization } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { startFromTemplate } from "#src/editor/shared/template-design.ts";
import { useAction, useDesign, useReport, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { guidePages } from "#src/features/guide/model/contents.ts";
import { type GuidePage, sourcesOf } from "#src/features/guide/model/page.ts";
import { sources } from "#src/features/guide/model/sources.ts";
import { templates } from "#src/io/templates/templates.ts";
import { AddComponentButton } from "./apply-buttons.tsx";
import { BlockView, NumberedSources } from "./block-view.tsx";
import { Experiments } from "./experiments.tsx";
import styles from "./guide.module.css";
import { PageLink } from "./page-link.tsx";

interface PageViewProps {
  readonly page: GuidePage;
  readonly onAdd: (design: Design) => void;
}

export function PageView({ page, onAdd }: PageViewProps) {
  const session = useSessionCommands();
  const hasMetrics = useSession(shouldShowMetrics);
  const [showsSources, setShowsSources] = useState(false);
  const { kinds = [], experiment } = page;
  const cited = sourcesOf(page);
  const next = guidePages[guidePages.indexOf(page) + 1];
  const examples = templates
    .filter(({ id }) => page.templates?.includes(id))
    .map((template) => (
      <Button
        key={template.id}
        size="small"
        title="Opens as a new design without changing this one"
        onClick={() => void startFromTemplate(template, onAdd, (problem) => session.notify("problem", problem))}
      >
        Open example: {template.title}
      </Button>
    ));
  const fallback = (
    <>
      {hasMetrics ? <RelatedComponents kinds={kinds} /> : null}
      <div className={styles["buttons"]}>
        {kinds[0] === undefined ? null : <AddComponentButton kind={kinds[0]} />}
        {examples}
      </div>
    </>
  );
  const showsExperiment = hasMetrics && experiment !== undefined;
  return (
    <article className={styles["page"]}>
      <header>
        <h2 tabIndex={-1}>{page.title}</h2>
        <p>{page.lead}</p>
      </header>
      {showsExperiment ? <Experiments optimization={experiment} examples={examples} fallback={fallback} /> : null}
      <NumberedSources value={showsSources ? cited : null}>
        {page.blocks.map((block, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the blocks of a page never change.
          <BlockView key={index} block={block} />
        ))}
      </NumberedSources>
      {page.modelingTips === undefined ? null : (
        <p>
          <b>In Plimsoll.</b> {page.modelingTips}
        </p>
      )}
      {showsExperiment ? null : fallback}
      <footer>
        {cited.length === 0 ? null : (
          <button
            type="button"
            className={styles["link"]}
            aria-expanded={showsSources}
            onClick={() => setShowsSources(!showsSources)}
          >
            {formatQuantity(cited.length, "source")}
          </button>
        )}
        {next === undefined ? null : (
          <span>
            Next: <PageLink to={next.id} />
          </span>
        )}
      </footer>
      {showsSources ? (
        <ol ref={scrollIntoView} className={styles["steps"]} aria-label="Sources">
          {cited.map((id) => (
            <li key={id}>{sources[id]}</li>
          ))}
        </ol>
      ) : null}
    </article>
  );
}

function scrollIntoView(list: HTMLElement | null): void {
  list?.scrollIntoView({ block: "nearest" });
}

const maxNodes = 3;

/** Lists the most utilized components of the given types in the open design, with their metrics. */
function RelatedComponents({ kinds }: { readonly kinds: readonly string[] }) {
  const session = useSessionCommands();
  const design = useDesign();
  const report = useReport();
  const reveal = useAction("go-to-selection");
  const nodes = (report?.nodes ?? [])
    .filter(({ id }) => kinds.includes(design.nodes.get(id)?.kind ?? ""))
    .sort(descending(({ demandUtilization }) => demandUtilization));
  if (nodes.length === 0) return null;
  return (
    <div>
      <h3>In this design{nodes.length > maxNodes ? ` (top ${maxNodes} of ${nodes.length} by utilization)` : ""}</h3>
      <ul className={styles["lines"]}>
        {nodes.slice(0, maxNodes).map((node) => (
          <li key={node.id}>
            <button
              type="button"
              className={styles["link"]}
              translate="no"
              onClick={() => {
                session.select([node.id], []);
                reveal?.action.run();
              }}
            >
              {nodeName(design, node.id)}
            </button>
            {formatNodeMetrics(node)}
          </li>
        ))}
      </ul>
    </div>
  );
}

function formatNodeMetrics({ demandPerSecond, demandUtilization, cache, rateLimit }: NodeReport): string {
  return [
    formatRate(demandPerSecond),
    `${formatUtilization(demandUtilization)} utilization`,
    ...(cache === undefined ? [] : [`${formatPercent(cache.hitRatio)} hit ratio`]),
    ...(rateLimit === null ? [] : [`${formatUtilization(rateLimit.utilization)} of rate limit`]),
  ].join(", ");
}
