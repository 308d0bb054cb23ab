import type { ReactNode } from "react";
import { Button } from "#src/editor/widgets/button.tsx";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import styles from "./application.module.css";
import { goHome } from "./route.ts";

/** Says why a page can't open, or what it's waiting for, and links to the home page. */
export function StatusScreen({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <main className={styles["opening"]} aria-live="polite">
      <EmptyState title={title} actions={<Button onClick={goHome}>All designs</Button>}>
        {children}
      </EmptyState>
    </main>
  );
}
