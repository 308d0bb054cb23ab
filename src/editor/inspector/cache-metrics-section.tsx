import type { DesignNode } from "#src/core/design/document.ts";
import { availableCacheMetrics } from "#src/core/metrics/definitions/cache-metrics.ts";
import { MetricEntry } from "#src/editor/shared/metric-entry.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector.module.css";

export function CacheMetricsSection({ node }: { readonly node: DesignNode }) {
  const { id, name = id } = node;
  const cache = useSession((state) => state.report?.nodes.find((report) => report.id === id)?.cache);
  if (cache === undefined) return null;
  return (
    <section className={styles["section"]}>
      <h4>Cached content</h4>
      <dl className={styles["metrics"]}>
        {availableCacheMetrics(cache).map(([key, metric]) => (
          <MetricEntry
            key={key}
            reference={{ of: "cache", id, figure: key }}
            definition={metric}
            row={cache}
            subject={name}
          />
        ))}
      </dl>
    </section>
  );
}
