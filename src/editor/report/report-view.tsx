import { type CSSProperties, createElement, Fragment, type ReactNode } from "react";
import { useSvgUrl } from "#src/editor/shared/use-svg-url.ts";
import type { Blocks, ReportImage } from "#src/io/report/document.ts";
import { type HtmlNode, toHtmlNodes } from "#src/io/report/html-nodes.ts";
import { toPrintSvg } from "#src/io/report/report-diagram.ts";
import { points } from "#src/io/report/report-style.ts";

/** Shows the same elements as the HTML report, so that both share one style sheet. */
export function PrintView({ blocks }: { readonly blocks: Blocks }) {
  return createElement(Fragment, null, ...toHtmlNodes(blocks, "paper").map(renderNode));
}

function renderNode(node: HtmlNode): ReactNode {
  if (typeof node === "string") return node;
  if ("image" in node) return <PrintedImage image={node.image} />;
  if ("diagrams" in node) {
    return node.diagrams.map((diagram) => (
      <div key={diagram.name} className="plate">
        {node.diagrams.length > 1 && <h3>{diagram.name}</h3>}
        <PrintedImage image={diagram} />
      </div>
    ));
  }
  const { class: className, ...attributes } = node.attributes;
  return createElement(node.tag, { ...attributes, className, style: node.style }, ...node.children.map(renderNode));
}

function PrintedImage({ image }: { readonly image: ReportImage }) {
  const url = useSvgUrl(toPrintSvg(image));
  const size =
    image.width === undefined ? {} : { className: "sized", style: { "--width": points(image.width) } as CSSProperties };
  return (
    <figure {...size}>
      <img src={url} alt={image.alt} />
    </figure>
  );
}
