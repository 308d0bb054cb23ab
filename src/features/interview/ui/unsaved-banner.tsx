import { useStore } from "zustand";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { recordingExtension } from "#src/features/backup/model/recording-text.ts";
import { printRecording, type Recording } from "#src/features/interview/model/recording/recording.ts";
import { candidateName } from "./describe-interview.ts";
import { useInterview } from "./interview-context.ts";

/** Returns the base name for exported files, such as "Short links, Noor". */
export const exportTitle = (recording: Recording): string =>
  joinNonEmpty([recording.question.title, candidateName(recording)], ", ");

export function downloadRecording(recording: Recording): void {
  download(fileName(exportTitle(recording), recordingExtension), printRecording(recording));
}

export function UnsavedBanner() {
  const { log, recording } = useInterview();
  const error = useStore(log.store, ({ saveError }) => saveError);
  if (error === null) return null;
  return (
    <Banner
      tone="near"
      title="The recording isn't saved"
      actions={
        <Button size="small" onClick={() => downloadRecording(recording)}>
          Download recording
        </Button>
      }
    >
      {error} You can continue, but the recording is available only while this page is open.
    </Banner>
  );
}
