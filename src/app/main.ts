import "./check-browser.ts";
import "#src/editor/widgets/base.css";

/** The recovery page doesn't import editor code, so it works even if the editor fails to load. */
async function start(): Promise<void> {
  const root = document.getElementById("root");
  if (root === null) throw new Error("The page has no root element");
  if (location.hash === "#/recover") {
    const { showRecovery } = await import("./recovery-page.ts");
    await showRecovery(root);
    return;
  }
  if (location.hostname === "127.0.0.1") {
    const { redirectToLocalhost } = await import("./loopback-redirect.ts");
    if (!(await redirectToLocalhost(root))) return;
  }
  try {
    const { showApplication } = await import("./application.tsx");
    showApplication(root);
  } catch (error) {
    const { showStartFailure } = await import("./recovery-page.ts");
    showStartFailure(root, error);
  }
}

// The app's router handles all navigation except to and from the recovery page, which requires a reload.
window.addEventListener("hashchange", (event) => {
  const isRecovery = (url: string) => new URL(url).hash === "#/recover";
  if (isRecovery(event.newURL) !== isRecovery(event.oldURL)) location.reload();
});

void start();
