import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { findGuidePage } from "#src/features/guide/model/contents.ts";
import styles from "./guide.module.css";
import { showGuide } from "./guide-view.ts";

export function PageLink({ to }: { readonly to: string }) {
  const session = useSessionCommands();
  const page = findGuidePage(to);
  return (
    <button
      type="button"
      className={styles["link"]}
      title={page?.title}
      onClick={() => showGuide(session, { page: to })}
    >
      {page?.label}
    </button>
  );
}
