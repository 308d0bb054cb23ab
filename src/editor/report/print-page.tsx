import { ArrowLeft, Printer } from "lucide-react";
import {
  type CSSProperties,
  createElement,
  Fragment,
  type ReactNode,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { createPortal } from "react-dom";
import { useStore } from "zustand";
import { colorProperties } from "#src/analysis/appearance/palette.ts";
import { closePrintPage, type PrintPreviewState } from "#src/editor/shared/print-preview.ts";
import { ReportOptions } from "#src/editor/shared/report-options.tsx";
import { useSvgUrl } from "#src/editor/shared/use-svg-url.ts";
import { preferences } from "#src/editor/ui-store/preferences.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import type { Blocks, ReportImage } from "#src/io/report/document.ts";
import { type HtmlNode, toHtmlNodes } from "#src/io/report/html-nodes.ts";
import { toPrintSvg } from "#src/io/report/report-diagram.ts";
import { blockStyle, pageStyle, points } from "#src/io/report/report-style.ts";
import styles from "./print-page.module.css";

/** Builds a constructed style sheet, because the Content Security Policy blocks `<style>` elements. */
function createStyleSheet(rules: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(rules);
  return sheet;
}

/** Shows the print preview. The report renders in a shadow DOM to isolate its styles from the app's. */
export function PrintPage({ document: { title, blocks }, isLoading, rebuild }: PrintPreviewState) {
  const dialog = useRef<HTMLDialogElement>(null);
  const host = useRef<HTMLDivElement>(null);
  const [paper, setPaper] = useState<ShadowRoot | null>(null);
  const paperSize = useStore(preferences, ({ report }) => report.paper);
  const shouldOpenDialog = useRef(true);
  useLayoutEffect(() => {
    const [dialogElement, root] = [
      dialog.current,
      host.current?.shadowRoot ?? host.current?.attachShadow({ mode: "open" }),
    ];
    if (dialogElement === null || root === undefined) return;
    root.adoptedStyleSheets = [
      createStyleSheet(`:host{${colorProperties("light")}}${blockStyle}.scroll{overflow:visible}`),
    ];
    setPaper(root);
    dialogElement.showModal();
    // A modal dialog is out of flow, where browsers ignore the named page that a landscape diagram needs.
    const reopenWith = (method: "show" | "showModal") => (): void => {
      const focused = document.activeElement;
      dialogElement.close();
      dialogElement[method]();
      if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
    };
    const listeners = new AbortController();
    const { signal } = listeners;
    window.addEventListener("beforeprint", reopenWith("show"), { signal });
    window.addEventListener("afterprint", reopenWith("showModal"), { signal });
    window.addEventListener("hashchange", closePrintPage, { signal });
    return () => {
      listeners.abort();
      dialogElement.close();
    };
  }, []);
  const pageRules = pageStyle(title, paperSize);
  useEffect(() => {
    // Browsers use the document title as the PDF file name.
    const [previousTitle, pageSheet] = [document.title, createStyleSheet(pageRules)];
    document.title = title;
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, pageSheet];
    return () => {
      if (document.title === title) document.title = previousTitle;
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((sheet) => sheet !== pageSheet);
    };
  }, [title, pageRules]);
  const [drawnBlocks, setDrawnBlocks] = useState<Blocks | null>(null);
  useEffect(() => {
    if (paper === null || isLoading) return;
    const timer = setInterval(() => {
      if (![...paper.querySelectorAll("img")].every(({ src, complete }) => src !== "" && complete)) return;
      clearInterval(timer);
      setDrawnBlocks(blocks);
      if (!shouldOpenDialog.current) return;
      // After the user changes an option, they choose when to print.
      shouldOpenDialog.current = false;
      window.print();
    }, 200);
    return () => clearInterval(timer);
  }, [paper, isLoading, blocks]);
  const drawingStatus = drawnBlocks === blocks ? "" : "Preparing the pages…";
  return createPortal(
    <dialog
      ref={dialog}
      className={styles["page"]}
      aria-label={`Print ${title}`}
      onCancel={closePrintPage}
      onKeyDown={(event) => event.stopPropagation()}
    >
      <header className={styles["bar"]}>
        <Button variant="quiet" icon={<ArrowLeft />} onClick={closePrintPage}>
          Back
        </Button>
        <p role="status">{isLoading ? "Some metrics are still being computed" : drawingStatus}</p>
        <ReportOptions hasFullReport={rebuild !== undefined} onFullChange={rebuild} />
        <Button variant="primary" icon={<Printer />} onClick={() => window.print()}>
          Print or save as PDF
        </Button>
      </header>
      <div ref={host} className={styles["paper"]} />
      {paper !== null &&
        createPortal(
          <main>
            <PrintView blocks={blocks} />
          </main>,
          paper,
        )}
    </dialog>,
    document.body,
  );
}

/** Shows the same elements as the HTML report, so that both share one style sheet. */
function PrintView({ blocks }: { readonly blocks: Blocks }) {
  return createElement(Fragment, null, ...toHtmlNodes(blocks, "paper").map(renderNode));
}

function renderNode(node: HtmlNode): ReactNode {
  if (typeof node === "string") return node;
  if ("image" in node) return <PrintedImage image={node.image} />;
  if ("alternatives" in node)
    return createElement(Fragment, null, ...node.alternatives.map((each) => renderNode(each.node)));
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
