import { type ReactElement, useEffect, useState } from "react";
import styles from "#src/app/application.module.css";
import { hashOf } from "#src/app/route.ts";
import { addDesign, storage } from "#src/app/services.ts";
import { StatusScreen } from "#src/app/status-screen.tsx";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { currentVersion } from "#src/core/design/file/format-version.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { findById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import { showTextPane } from "#src/editor/ui-store/text-pane-state.ts";
import type { WatchedFile } from "#src/io/files/watched-file.ts";
import { printContent, readContent, withFileTitle } from "./file-content.ts";
import { readLinks, updateLink } from "./file-links.ts";
import { requestFile } from "./request-file.ts";

/** Opens the link from `plimsoll open --watch`, and replaces it with the design's URL, which has no token. */
export function WatchScreen({ token }: { readonly token: string }): ReactElement {
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    linkDesign(token).then(
      (id) => location.replace(hashOf({ screen: "design", id })),
      (error: unknown) => setProblem(errorMessageOf(error)),
    );
  }, [token]);
  if (problem === null) return <main className={styles["opening"]}>Loading file…</main>;
  return <StatusScreen title="The file didn't open">{problem}</StatusScreen>;
}

/** Returns the ID of the file's design. It's created on the first visit, and again if the user deleted it. */
async function linkDesign(token: string): Promise<string> {
  const file: WatchedFile = JSON.parse(required(await requestFile({ token, version: "" }), "the file"));
  const { text: _text, ...fields } = file;
  if (file.isText) showTextPane();
  const link = findById(readLinks(), file.id);
  const stored = link?.isText === file.isText ? await storage.load(link.designId) : null;
  if (link && stored?.ok && stored.value.summary.trashedAtMs === null) {
    updateLink(file.id, { token });
    return link.designId;
  }
  const read = await readContent(emptyDesign(), file);
  const design = withFileTitle(read, file);
  const printed = checksum(await printContent(design, file.isText));
  const designId = await addDesign(design);
  updateLink(file.id, { ...fields, designId, token, printed, printedFormat: currentVersion });
  return designId;
}
