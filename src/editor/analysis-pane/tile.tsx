import { TriangleAlert } from "lucide-react";
import { type ComponentProps, type CSSProperties, type ReactElement, Suspense } from "react";
import type { MetricTile } from "#src/analysis/metrics/metric-tile.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { PanePage } from "#src/editor/session/pane-pages.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import styles from "./tile.module.css";

const Formula = lazyComponent(
  async () => (await import("./explanation-panel.tsx")).Formula,
  () => null,
);

export function TileGrid(props: Omit<ComponentProps<"ul">, "className">): ReactElement {
  return <ul className={styles["tiles"]} {...props} />;
}

const statusLabels = { info: "", met: "OK: ", near: "Warning: ", missed: "Failing: " } as const;

interface TileProps {
  readonly tile: MetricTile;
  /** Opens on a click if the value has no formula. */
  readonly page: PanePage;
  /** A quiet tile has no warning color or icon. */
  readonly isQuiet?: boolean;
  /** Replaces the explanation as the result of a click. */
  readonly onClick?: (() => void) | undefined;
}

/** One number, with its likely range as a bar. The tooltip and the explanation have the details. */
export function Tile({ tile, page, isQuiet = false, onClick }: TileProps): ReactElement {
  const session = useSessionCommands();
  const { label, value, unit, likely, spread, status, subject = "", detail, description, metric } = tile;
  const isAlert = !isQuiet && (status === "near" || status === "missed");
  const isPerJourney = useSession(({ design }) => metric?.of === "journey" && design.journeys.size > 1);
  const details = (
    <span className={styles["details"]}>
      <b>{subject + detail}</b> {description} <Suspense>{metric && <Formula metric={metric} />}</Suspense>
    </span>
  );
  return (
    <li>
      <Tooltip content={details}>
        <button
          type="button"
          className={styles["tile"]}
          data-status={status}
          data-alert={isAlert || undefined}
          onClick={onClick ?? (() => (metric ? session.explain(metric) : session.showPage(page)))}
        >
          {label} {isAlert ? <TriangleAlert size={13} /> : null}
          <span className={styles["value"]} translate="no">
            {value}
            {unit === "" ? null : <small> {unit}</small>}
          </span>{" "}
          {isPerJourney && (
            <bdi aria-hidden="true" className={styles["journey"]}>
              {subject}
            </bdi>
          )}
          {tile.exclusion && (
            <bdi className={styles["journey"]} title={tile.exclusion}>
              {tile.exclusion}{" "}
            </bdi>
          )}
          {spread && <span className={styles["range"]} style={bandOf(spread)} />}
          <VisuallyHidden>
            {likely} {statusLabels[status]}
          </VisuallyHidden>
          <VisuallyHidden>{subject + detail}</VisuallyHidden>
        </button>
      </Tooltip>
    </li>
  );
}

/** Every bar spans 0.1× to 10× of its value on a log scale, so a wider band always means less certainty. */
function bandOf(spread: readonly number[]): CSSProperties {
  const [from, to] = spread.map((ratio) => `${50 + 50 * Math.log10(clamp(ratio, 0.1, 10))}%`);
  return { "--from": from, "--to": to } as CSSProperties;
}
