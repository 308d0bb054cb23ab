import { createElement, type ReactNode, useMemo } from "react";
import { type Block, parseMarkdown, type Span } from "#src/core/design/text/markdown.ts";
import styles from "./markdown-view.module.css";

interface MarkdownViewProps {
  readonly source: string;
  /** The heading element to use, based on the surrounding page's heading level. */
  readonly heading?: "h2" | "h3";
}

/** Renders Markdown as React elements. Source text is never interpreted as HTML. */
export function MarkdownView({ source, heading = "h3" }: MarkdownViewProps) {
  const blocks = useMemo(() => parseMarkdown(source), [source]);
  return createElement("div", { className: styles["markdown"] }, ...blocks.map((block) => blockView(block, heading)));
}

/** Spread children need no keys, and these are never reordered. */
function element(tag: string, children: readonly ReactNode[]): ReactNode {
  return createElement(tag, tag === "th" ? { scope: "col" } : null, ...children);
}

function blockView(block: Block, heading: string): ReactNode {
  if (block.type === "blank") return null;
  if (block.type === "list") {
    const items = block.items.map(({ blocks }) =>
      element(
        "li",
        blocks.map((each) => blockView(each, heading)),
      ),
    );
    return element(block.ordered ? "ol" : "ul", items);
  }
  if (block.type !== "table")
    return element({ heading, paragraph: "p", code: "pre" }[block.type], block.spans.map(spanView));
  const [head, ...rows] = block.rows.map((cells, row) =>
    element(
      "tr",
      cells.map((cell) => element(row === 0 ? "th" : "td", cell.map(spanView))),
    ),
  );
  return (
    <div className={styles["scroll"]}>
      <table>
        <thead>{head}</thead>
        {element("tbody", rows)}
      </table>
    </div>
  );
}

function spanView({ text, isBold, isItalic, isCode, href }: Span): ReactNode {
  let view: ReactNode = isCode ? <code>{text}</code> : text;
  if (isItalic) view = <em>{view}</em>;
  if (isBold) view = <strong>{view}</strong>;
  if (href === undefined) return view;
  return (
    <a href={href} target={href.startsWith("#") ? undefined : "_blank"} rel="noreferrer">
      {view}
    </a>
  );
}
