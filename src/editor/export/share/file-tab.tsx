import { useMemo, useState } from "react";
import { withStoredProducts } from "#src/analysis/inference/current-products.ts";
import { designName } from "#src/core/design/names.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { writeDesignText } from "#src/io/live-text/proposals/write-proposals.ts";
import { printOutgoingDesign } from "#src/io/outgoing-design.ts";
import { describeOmissions } from "#src/io/text-syntax/write-text-syntax.ts";
import { TextPreview } from "./previews.tsx";
import styles from "./share.module.css";
import { copyHandler, ShareButtons, type ShareHandler } from "./share-buttons.tsx";
import { useWording } from "./use-wording.ts";

const fileFormats = labeledOptions({ "plimsoll.json": "JSON", "line.txt": "Text syntax" });

export function FileTab() {
  const design = useSession((state) => state.stored);
  const [extension, setExtension] = useState("plimsoll.json");
  const isText = extension === "line.txt";
  const { wording, isPending, problem } = useWording(design);
  const text = useMemo(() => {
    if (isText) return writeDesignText(design);
    return isPending ? null : printOutgoingDesign(withStoredProducts(design), wording);
  }, [design, isText, isPending, wording]);
  const note = isText
    ? `Reopens with the same results, but without positions. ${describeOmissions(design) ?? ""}`.trim()
    : (problem ?? "Commit this file to Git to check its SLOs in CI.");
  return (
    <>
      <div className={styles["options"]}>
        <SegmentedControl label="Format" value={extension} options={fileFormats} onChange={setExtension} />
      </div>
      <TextExport text={text} extension={extension} note={note} name={designName(design)} />
    </>
  );
}

/** Previews a text file with copy and download buttons, which are disabled if `text` is null. */
export function TextExport({
  text,
  extension,
  note,
  name,
  extraHandlers = {},
}: {
  readonly text: string | null;
  readonly extension: string;
  readonly note: string;
  /** The file's name, without its extension. */
  readonly name: string;
  readonly extraHandlers?: Readonly<Record<string, ShareHandler>>;
}) {
  return (
    <>
      <TextPreview text={text ?? ""} />
      <ShareButtons
        note={note}
        disabled={text === null}
        handlers={{
          Copy: copyHandler(text ?? "", "the text"),
          ...extraHandlers,
          [`Download .${extension}`]: () => {
            download(fileName(name, extension), text ?? "", "application/octet-stream");
            return "";
          },
        }}
      />
    </>
  );
}
