import { Component, type ReactNode } from "react";
import { errorMessageOf } from "#src/core/util/result.ts";
import { download } from "#src/editor/shared/download.ts";
import { readRawRecords } from "#src/editor/storage/raw-records.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./application.module.css";

interface FailureScreenState {
  readonly error: unknown;
  readonly hasFailed: boolean;
}

/** The top-level error boundary. Lets users download their designs after a rendering error. */
export class FailureScreen extends Component<{ readonly children: ReactNode }, FailureScreenState> {
  override readonly state: FailureScreenState = { error: null, hasFailed: false };

  static getDerivedStateFromError(error: unknown): FailureScreenState {
    return { error, hasFailed: true };
  }

  override render(): ReactNode {
    const { error, hasFailed } = this.state;
    if (!hasFailed) return this.props.children;
    return (
      <main className={styles["failure"]}>
        <h1>Something went wrong</h1>
        <p>
          Your designs are still in this browser. Reload the page. If the error persists, download your designs. To
          restore them, drop the file on Plimsoll's home page. {errorMessageOf(error)}
        </p>
        <div className={styles["row"]}>
          <Button variant="primary" onClick={() => location.reload()}>
            Reload
          </Button>
          <Button onClick={() => void downloadDesigns()}>Download my designs</Button>
          <a href="#/recover">Open the recovery page</a>
        </div>
      </main>
    );
  }
}

async function downloadDesigns(): Promise<void> {
  const records = await readRawRecords(indexedDB);
  download("plimsoll-designs.json", JSON.stringify(records, null, 2));
}
