import { X } from "lucide-react";
import { useLayoutEffect, useMemo, useRef, useState } from "react";
import { formatCount } from "#src/core/util/format.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import type { SourceLocation } from "#src/io/import/imported-graph.ts";
import type { ImportEngine, SourceLines, SourceSummary } from "./import-engine.ts";
import { fileNameOf } from "./import-text.ts";
import styles from "./source-lines.module.css";
import { useEngineResult } from "./use-engine-result.ts";
import type { Corner } from "./viewport.ts";

/** The snippet's outer size in pixels, with its margin. Keep it in sync with the CSS. */
export const snippetSize = { width: 312, height: 222 } as const;
const snippetLines = 9;
const linesPerPage = 500;

interface SourceProps {
  readonly engine: ImportEngine;
  readonly summary: SourceSummary;
}

interface SourceSnippetProps extends SourceProps {
  readonly heading: string;
  readonly at: SourceLocation;
  readonly corner: Corner;
  readonly onClose: () => void;
}

/** The few lines behind the selected item, floating over the diagram. */
export function SourceSnippet({ engine, summary, heading, at, corner, onClose }: SourceSnippetProps) {
  const { file, line, endLine = line } = at;
  const first = Math.max(1, line - Math.max(0, Math.floor((snippetLines - (endLine - line + 1)) / 2)));
  const lines = useSourceLines({ engine, summary }, file, first, snippetLines);
  if (lines === null || lines.lines.length === 0) return null;
  const indent = Math.min(...lines.lines.map((text) => text.search(/\S/)).filter((index) => index >= 0));
  return (
    <section className={styles["snippet"]} data-corner={corner} aria-label="Source lines">
      <div className={styles["heading"]}>
        <strong>{heading}</strong>
        {summary.paths.length > 1 && <span>{fileNameOf(file)}</span>}
        <IconButton label="Hide source lines" icon={<X />} size="small" onClick={onClose} />
      </div>
      <NumberedLines lines={{ ...lines, lines: lines.lines.map((text) => text.slice(indent)) }} at={at} />
    </section>
  );
}

/** A whole file, in pages. The caller remounts it for each selection, which then scrolls into view. */
export function SourceView({ at, ...source }: SourceProps & { readonly at: SourceLocation | undefined }) {
  const { paths } = source.summary;
  const [shown, setShown] = useState({
    path: at?.file ?? paths[0] ?? "",
    first: 1 + linesPerPage * Math.floor(((at?.line ?? 1) - 1) / linesPerPage),
  });
  const { path, first } = shown;
  const lines = useSourceLines(source, path, first, linesPerPage);
  const scroller = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = scroller.current;
    if (lines === null || element === null) return;
    element.scrollTop = (element.querySelector("mark")?.offsetTop ?? 0) - element.clientHeight / 3;
  }, [lines]);
  const total = lines?.total ?? 0;
  const last = Math.min(total, first + linesPerPage - 1);
  const turnPage = (step: 1 | -1) => () => {
    const next = first + step * linesPerPage;
    if (next >= 1 && next <= total) setShown({ path, first: next });
  };
  return (
    <div className={styles["view"]}>
      <div className={styles["bar"]}>
        {paths.length > 1 ? (
          <SelectField
            label="File"
            hideLabel
            value={path}
            options={paths.map((value) => ({ value, label: value.includes("/") ? value : fileNameOf(value) }))}
            onChange={(value) => setShown({ path: value, first: 1 })}
          />
        ) : (
          <strong>{fileNameOf(path)}</strong>
        )}
        <span className={styles["note"]}>Passwords and keys are hidden</span>
        {total > linesPerPage && (
          <>
            <span>
              Lines {formatCount(first, { digits: 9 })}–{formatCount(last, { digits: 9 })} of{" "}
              {formatCount(total, { digits: 9 })}
            </span>
            <Button size="small" aria-disabled={first === 1} onClick={turnPage(-1)}>
              Previous
            </Button>
            <Button size="small" aria-disabled={last === total} onClick={turnPage(1)}>
              Next
            </Button>
          </>
        )}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll it. */}
      <section ref={scroller} className={styles["file"]} aria-label={`Text of ${fileNameOf(path)}`} tabIndex={0}>
        {lines !== null && <NumberedLines lines={lines} at={at?.file === path ? at : undefined} />}
      </section>
    </div>
  );
}

/** Returns null until the requested lines arrive, so that no line appears under the wrong heading. */
function useSourceLines({ engine, summary }: SourceProps, path: string, first: number, count: number) {
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new summary can have another file at the same path.
  const request = useMemo(() => ({ path, first, count }), [summary, path, first, count]);
  const answered = useEngineResult(engine, "readLines", request);
  return answered?.request === request ? answered.value : null;
}

function NumberedLines({ lines, at }: { readonly lines: SourceLines; readonly at: SourceLocation | undefined }) {
  const digits = String(lines.first + lines.lines.length - 1).length;
  return (
    <pre className={styles["lines"]} translate="no">
      {lines.lines.map((text, index) => {
        const number = lines.first + index;
        const Line = at !== undefined && number >= at.line && number <= (at.endLine ?? at.line) ? "mark" : "span";
        return (
          <Line key={number}>
            <span className={styles["number"]}>{String(number).padStart(digits)}</span>
            {text}
          </Line>
        );
      })}
    </pre>
  );
}
