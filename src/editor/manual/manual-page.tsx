import { ArrowLeft } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import { MarkdownView } from "#src/editor/shared/markdown-view.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { PageBar } from "#src/editor/widgets/page-bar.tsx";
import { Skeleton } from "#src/editor/widgets/skeleton.tsx";
import { usePageTitle } from "#src/editor/widgets/use-page-title.ts";
import { anchorOf, loadManualPage, type ManualText } from "./load-manual-page.ts";
import styles from "./manual.module.css";

const notFound: ManualText = { title: "Page not found", content: ["The manual has no page with this name."] };
const notLoaded: ManualText = { title: "This page didn't load", content: ["Reload the page to try again."] };

/** Renders a page from `docs/`, the same documentation that ships in the package and the repository. */
export function ManualPage({ name, onHome }: { readonly name: string; readonly onHome: () => void }) {
  const [page, setPage] = useState<ManualText | null>(null);
  useEffect(() => {
    loadManualPage(name).then(
      (text) => setPage(text ?? notFound),
      () => setPage(notLoaded),
    );
  }, [name]);
  usePageTitle(page?.title ?? "Manual");
  const main = useRef<HTMLElement>(null);
  useEffect(() => {
    const headings = [...(main.current?.querySelectorAll("h2") ?? [])];
    const heading = headings.find(({ textContent }) => anchorOf(textContent ?? "") === page?.anchor);
    if (heading === undefined) return;
    // Focus moves too, so that keyboard and screen reader users continue from the section.
    heading.tabIndex = -1;
    heading.focus();
    heading.scrollIntoView();
  }, [page]);
  return (
    <>
      <PageBar>
        <Button icon={<ArrowLeft size={16} />} onClick={onHome}>
          All designs
        </Button>
      </PageBar>
      <main ref={main} className={styles["page"]}>
        {name !== "" && <a href="#/manual">Manual contents</a>}
        {page === null ? (
          <Skeleton lines={8} />
        ) : (
          <>
            <h1>{page.title}</h1>
            {page.content.map((item) =>
              typeof item === "string" ? (
                <MarkdownView key={item} source={item} heading="h2" />
              ) : (
                // The size of a screenshot reserves its space, so that a linked section stays in view.
                <img key={item.url} src={item.url} alt={item.alt} width={1152} height={720} />
              ),
            )}
          </>
        )}
      </main>
    </>
  );
}
