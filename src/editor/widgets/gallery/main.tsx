import { StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";
import "../base.css";
import { SegmentedControl } from "../fields/segmented-control.tsx";
import { PlimsollMark } from "../plimsoll-mark.tsx";
import { PortalContainer } from "../portal-container.tsx";
import { applyTheme, type ThemeChoice } from "../theme.ts";
import { ToastProvider } from "../toast.tsx";
import { Charts } from "./charts.tsx";
import { Controls } from "./controls.tsx";
import { Feedback } from "./feedback.tsx";
import styles from "./gallery.module.css";

/** A development-only page that shows every widget, for visual and accessibility checks. */
function Gallery() {
  const [main, setMain] = useState<HTMLElement | null>(null);
  const [theme, setTheme] = useState<ThemeChoice>("system");
  return (
    <ToastProvider>
      <main ref={setMain} className={styles["page"]}>
        <header className={styles["top"]}>
          <PlimsollMark size={22} />
          <h1>Plimsoll widget gallery</h1>
          <SegmentedControl
            label="Theme"
            value={theme}
            options={[
              { value: "system", label: "System" },
              { value: "light", label: "Light" },
              { value: "dark", label: "Dark" },
            ]}
            onChange={(choice) => {
              setTheme(choice);
              applyTheme(choice);
            }}
          />
        </header>
        <PortalContainer value={main}>
          <div className={styles["columns"]}>
            <Charts />
            <Controls />
            <Feedback />
          </div>
        </PortalContainer>
      </main>
    </ToastProvider>
  );
}

const root = document.getElementById("root");
if (root === null) throw new Error("The gallery page has no root element.");
createRoot(root).render(
  <StrictMode>
    <Gallery />
  </StrictMode>,
);
